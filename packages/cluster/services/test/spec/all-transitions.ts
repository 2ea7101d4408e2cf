import { type Adapter, driveBehaviours, generateBehaviours, openSpecification } from '@synod/conformance';
import { expect } from 'vitest';
import type { StateMachine } from '../../src/state/application.js';
import { createStateMachine, type SessionStateMachine } from '../../src/state/machine.js';

/**
 * Drives an implementation through every transition that TLC found for a model. In every state it also tries all
 * disabled actions, which the implementation must reject.
 */
export async function expectAllTransitions(name: string, adapter: Adapter): Promise<void> {
  const model = await openSpecification({
    graph: new URL(`../../../../../traces/tlc/${name}`, import.meta.url),
  });
  const { behaviours, uncovered } = generateBehaviours(model.graph(), { cover: 'steps' });
  expect(uncovered).toEqual([]);
  const { failure, refusals, warnings } = await driveBehaviours(model, adapter, behaviours);
  // The last of these steps is the one that diverged.
  if (failure !== undefined) expect.fail(`${failure.labels.join(', ')}: ${failure.message}`);
  expect(warnings).toEqual([]);
  expect(refusals).toBeGreaterThan(0);
}

/** Copies a state machine by taking a snapshot and restoring it. */
export async function restoredCopy(
  state: SessionStateMachine,
  application: StateMachine,
): Promise<SessionStateMachine> {
  const other = createStateMachine(application);
  async function* bytes(): AsyncGenerator<Uint8Array, void, undefined> {
    for await (const chunk of state.snapshot()) yield Buffer.from(chunk as Uint8Array);
  }
  await other.restore(bytes());
  return other;
}
