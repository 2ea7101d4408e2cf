import { join } from 'node:path';
import {
  openEngine,
  readTrace,
  type StateSpace,
  specSpace,
  validateTrace,
} from '@synod/conformance/internal';
import { newWindow } from '@synod/multipaxos';
import { InputError } from '@synod/tla';
import { beforeAll, describe, expect, it } from 'vitest';
import { checkGuards } from '../../../multipaxos/src/window/guards.js';
import { initialState } from '../../../multipaxos/src/window/state.js';
import { apply } from '../../../multipaxos/src/window/validator.js';
import { EventMerger } from '../../src/replicated-log/merge.js';
import type { RecordedEvent } from '../../src/replicated-log/read.js';
import { root } from '../root.js';
import { compareWithGraph, graphOf } from './compare.js';
import { corruptRun, runOf, seededRandom } from './corrupt.js';
import { allEvents, eventOf, textOf } from './events.js';
import { generatedRun, header, lineOf } from './generate.js';

const { Acceptor: acceptors, Quorum: quorums } = header.constants;
const constants = { acceptors, quorums };
const anyStep = { action: undefined, parameters: [] };

/** The number of matching events; undefined if an acceptor has concurrent steps. */
function countMatched(run: readonly RecordedEvent[]): number | undefined {
  const window = newWindow(constants);
  const merger = new EventMerger(
    (event) => window.take(event),
    () => false,
  );
  for (const event of run) merger.add(event);
  try {
    merger.applyEnabled(Infinity);
    return merger.appliedCount;
  } catch (error) {
    if (error instanceof InputError && error.code === 'window') return undefined;
    throw error;
  }
}

describe('the slot window, compared with the compiled ReplicatedLog.tla for three acceptors', () => {
  let space: StateSpace;

  beforeAll(async () => {
    const opened = await openEngine({
      spec: join(root, 'specs/ReplicatedLog.tla'),
      cfg: join(root, 'packages/monitors/test/replicated-log/ReplicatedLogThree.cfg'),
    });
    space = specSpace(opened);
  });

  it('allows the same events along random behaviours', () => {
    const events = allEvents({
      constants,
      ballots: [0, 1, 2],
      slots: [1, 2, 3],
      commands: ['0.1', '0.2', '1.3', 'noop'],
    });
    const pick = seededRandom(7);
    const mismatches: string[] = [];
    for (let run = 0; run < 40; run += 1) {
      const state = initialState(constants, { spare: run % 2 === 0 ? 0 : 3, most: 100 });
      let current = space.initial[0] as number;
      for (let length = 0; length < 35; length += 1) {
        const steps = new Map(
          Array.from(space.steps(current, anyStep), ({ label, to }) => [
            textOf(eventOf(label)),
            { label, to },
          ]),
        );
        for (const event of events) {
          const problem = checkGuards(state, event);
          if (problem?.type !== 'unjudged' && (problem === undefined) !== steps.has(textOf(event)))
            mismatches.push(`run ${run}, step ${length}: ${textOf(event)}: ${JSON.stringify(problem)}`);
        }
        const nonStuttering = [...steps.values()].filter(({ to }) => to !== current);
        const actions = [...new Set(nonStuttering.map(({ label }) => label.action))];
        const action = actions[pick(actions.length)];
        const matching = nonStuttering.filter(({ label }) => label.action === action);
        const next = matching[pick(matching.length)];
        if (next === undefined) break;
        apply(state, eventOf(next.label));
        current = next.to;
      }
    }
    expect(mismatches.slice(0, 3)).toEqual([]);
  });

  it('agrees on corrupted runs with the validator that searches all event orders', async () => {
    const mismatches: string[] = [];
    let diverging = 0;
    for (let seed = 0; seed < 60; seed += 1) {
      const validRun = runOf({ slots: 3, seed: seed + 1, slotsPerLeader: 2, slotsPerSnapshot: 2 });
      const run = seed % 4 === 0 ? validRun : corruptRun(validRun, seededRandom(seed));
      const text = [JSON.stringify({ ...header, constants: undefined }), ...run.map(lineOf), ''].join('\n');
      const { outcome } = validateTrace(await readTrace({ chunks: [text], file: 'run' }), space);
      const actual = countMatched(run);
      if (!outcome.conforms) diverging += 1;
      if (actual !== undefined && actual !== outcome.matched)
        mismatches.push(`seed ${seed}: expected ${outcome.matched} matching events, got ${actual}`);
    }
    expect(mismatches).toEqual([]);
    expect(diverging).toBeGreaterThan(20);
  });
});

it('the slot window allows the same events as MCReplicatedLog in all states', () => {
  const twoAcceptors = { acceptors: ['a1', 'a2'], quorums: [['a1', 'a2']] };
  const bounds = { constants: twoAcceptors, ballots: [0, 1], slots: [1, 2], commands: ['v1', 'noop'] };
  const graph = graphOf(bounds);
  const [withSpare, withoutSpare] = [compareWithGraph(bounds, graph, 10), compareWithGraph(bounds, graph, 0)];
  expect([withSpare.states, withSpare.mismatches.slice(0, 3), withSpare.inconclusive]).toEqual([6099, [], 0]);
  // The leader of an old ballot proposes again for a slot that all members have compacted.
  expect([withoutSpare.states, withoutSpare.mismatches.slice(0, 3), withoutSpare.inconclusive]).toEqual([
    6099,
    [],
    250,
  ]);
});

it('validates a run of 100,000 slots with a window of a few thousand slots', async () => {
  const window = newWindow(constants, { spare: 100 });
  let maxSize = 0;
  let count = 0;
  const problems: string[] = [];
  for (const { event } of generatedRun({ slots: 100_000 })) {
    const problem = window.take(event);
    if (problem !== undefined) problems.push(`${textOf(event)}: ${JSON.stringify(problem)}`);
    maxSize = Math.max(maxSize, window.size);
    count += 1;
  }
  expect(problems.slice(0, 3)).toEqual([]);
  expect(count).toBeGreaterThan(700_000);
  expect(maxSize).toBeLessThan(2200);
});
