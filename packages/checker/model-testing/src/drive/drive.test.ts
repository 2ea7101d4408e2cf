import type { StateGraph } from '@synod/spec';
import { modelSpace } from '@synod/state-space/internal';
import { describe, expect, it } from 'vitest';
import { rejectionOf } from '../../../trace-validation/test/traces.js';
import { drive, model, randomBehaviours, system } from '../../test/drive-mailbox.js';
import { mailbox, seededRandom } from '../../test/mailbox.js';
import { systemAdapter } from '../../test/system-adapter.js';
import { randomBehaviour } from '../behaviour/random.js';
import { generateBehaviours } from '../generate/generate.js';
import { driveBehaviours } from './drive.js';

describe('a conforming implementation', () => {
  it('passes, and rejects every disabled step in every state', async () => {
    const reached = new Set<number>();
    const report = await drive({}, { onStep: (from, { to }) => void reached.add(from).add(to) });
    expect(report).toEqual({
      spec: 'Mailbox',
      against: 'the graph',
      verdict: 'conforms',
      behaviours: 100,
      steps: 4000,
      left: 0,
      refusals: report.refusals,
      warnings: [],
      unchecked: [
        expect.objectContaining({ name: 'the assumptions, invariants and properties' }),
        expect.objectContaining({ name: 'the transitions that were not covered' }),
        expect.objectContaining({ name: 'the steps that no state enables' }),
      ],
    });
    const graph: StateGraph = model.graph();
    const possible = (state: number): number =>
      new Set(graph.stepLabels.slice(graph.offsets[state], graph.offsets[state + 1])).size;
    const disabledCounts = [...reached].map((state) => graph.labels.length - possible(state));
    expect(report.refusals).toBe(disabledCounts.reduce((sum, count) => sum + count, 0));
    expect((await drive({}, { refusals: false })).refusals).toBe(0);
  });

  it('takes every transition of the graph in a covering suite', async () => {
    const graph = model.graph();
    const { behaviours } = generateBehaviours(graph, { cover: 'steps' });
    const taken = new Set<string>();
    const report = await driveBehaviours(model, systemAdapter(system), behaviours, {
      onStep: (from, { label, to }) => void taken.add(`${from} ${label.key} ${to}`),
    });
    expect(report).toMatchObject({ verdict: 'conforms', left: 0, behaviours: behaviours.length });
    expect(taken.size).toBe(graph.targets.length);
  });

  it('also passes against the TypeScript specification', async () => {
    const inTypeScript = {
      ...model,
      name: 'Mailbox in TypeScript',
      space: modelSpace(mailbox(3, ['a', 'b'])),
    };
    const behaviours = [1, 2, 3].map((seed) => randomBehaviour(inTypeScript.space, 30, seededRandom(seed)));
    const report = await driveBehaviours(inTypeScript, systemAdapter(system), behaviours);
    expect(report).toMatchObject({ verdict: 'conforms', steps: 90 });
    expect(report.refusals).toBeGreaterThan(10);
  });

  it('may choose another transition with the same label, which can cut a behaviour short', async () => {
    const report = await drive({ followsExpected: false });
    expect(report.verdict).toBe('conforms');
    expect(report.left).toBeGreaterThan(5);
    expect(report.steps).toBeLessThan(4000);
    expect(report.steps).toBeGreaterThan(1000);
  });

  it('need not expose a hidden variable', async () => {
    const partial: Parameters<typeof drive>[0] = {
      followsExpected: false,
      observe: (_, { sent }) => ({ sent: sent ?? 0 }),
    };
    expect((await drive(partial, { hiddenVariables: ['last'] })).verdict).toBe('conforms');
    expect((await drive(partial)).verdict).toBe('diverges');
  });

  it('covers only the transitions that it is known to have taken', async () => {
    const taken = async (hiddenVariables: readonly string[]): Promise<number> => {
      let count = 0;
      const observe = hiddenVariables.length === 0 ? {} : { observe: (_, { sent }) => ({ sent }) };
      const { steps } = await drive(observe, { hiddenVariables, onStep: () => void count++ });
      return count / steps;
    };
    expect(await taken([])).toBe(1);
    expect(await taken(['last'])).toBeLessThan(1);
  });

  it('may list a set in a different order after rejecting a step', async () => {
    let times = 0;
    const shuffled = await drive({
      observe: ({ sent }, all) => ({
        ...all,
        sent: { '#set': times++ % 2 === 0 ? sent.elements : sent.elements.toReversed() },
      }),
    });
    expect(shuffled.verdict).toBe('conforms');
  });
});

describe('driveBehaviours throws a one-line error', () => {
  it('if there is nothing to run', async () => {
    expect(await rejectionOf(() => driveBehaviours(model, systemAdapter(system), []))).toBe(
      'there are no behaviours to run, so nothing would be checked.',
    );
  });

  it('if observe() returns an invalid value', async () => {
    const errorFor = (observation: unknown): Promise<string> =>
      rejectionOf(() =>
        driveBehaviours(
          model,
          { ...systemAdapter(system), observe: () => observation as never },
          randomBehaviours,
        ),
      );
    const cyclic: unknown[] = [];
    cyclic.push(cyclic);
    expect(await errorFor(undefined)).toMatch(/^observe\(\) is undefined: the adapter must return JSON/);
    expect(await errorFor({ sent: new Date(0) })).toMatch(/^observe\(\)\.sent is a Date: /);
    expect(await errorFor({ sent: new Map([['a', undefined]]) })).toMatch(
      /^observe\(\)\.sent\.a is undefined: /,
    );
    expect(await errorFor([1])).toMatch(/^observe\(\) must return an object/);
    expect(await errorFor({ sent: cyclic })).toContain('observe().sent[0] is circular');
    expect(await errorFor({ sant: 1 })).toMatch(
      /^observe\(\)\.sant: Mailbox has no variable sant \(did you mean sent\?\)/,
    );
    expect(await errorFor({ sent: { '#bag': [] } })).toContain('observe().sent');
  });
});
