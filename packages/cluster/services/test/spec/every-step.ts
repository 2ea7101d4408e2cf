import { type Adapter, driveBehaviours, generateBehaviours, openSpecification } from '@synod/conformance';
import { expect } from 'vitest';
import type { Application } from '../../src/state/application.js';
import { type Machine, machine } from '../../src/state/machine.js';

/**
 * Leads an implementation through every step that TLC found for a model, and asks it in every state for all others, which
 * it must refuse.
 */
export async function expectEveryStep(name: string, adapter: Adapter): Promise<void> {
  const model = await openSpecification({
    graph: new URL(`../../../../../traces/tlc/${name}`, import.meta.url),
  });
  const { behaviours, uncovered } = generateBehaviours(model.graph(), { cover: 'steps' });
  expect(uncovered).toEqual([]);
  const { failure, refusals, warnings } = await driveBehaviours(model, adapter, behaviours);
  // The last of these steps is wrong.
  if (failure !== undefined) expect.fail(`${failure.labels.join(', ')}: ${failure.message}`);
  expect(warnings).toEqual([]);
  expect(refusals).toBeGreaterThan(0);
}

/** The machine as another member has it, who got a snapshot in the place of the log. */
export async function restored(state: Machine, application: Application): Promise<Machine> {
  const other = machine(application);
  async function* bytes(): AsyncGenerator<Uint8Array, void, undefined> {
    for await (const piece of state.snapshot()) yield Buffer.from(piece as Uint8Array);
  }
  await other.restore(bytes());
  return other;
}
