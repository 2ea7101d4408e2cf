import { existsSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { openEngine, stateValues, stepGraphOf } from '@synod/conformance/internal';
import type { Label, StateGraph } from '@synod/spec';
import { key, set, TlaSet, type TlaValue } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import { studyPrograms } from './programs.js';
import { findStudyFailure, type StudyFailure } from './run.js';
import {
  enabledMoves,
  initialStudyState,
  type StudyMove,
  type StudySystem,
  type StudyWorld,
  studyMovesOf,
  successor,
} from './world.js';

// specs/study has TLA+ models of candidate consensus algorithms. A program is a model's TypeScript implementation.
const dir = resolve(import.meta.dirname, '../../../../../specs/study');

interface Algorithm {
  readonly model: string;
  readonly fails: { readonly [property: string]: number | 'endless' };
}

const { algorithms } = JSON.parse(readFileSync(`${dir}/study.json`, 'utf8')) as {
  readonly algorithms: readonly Algorithm[];
};

const keysOf = (value: TlaValue | undefined): readonly string[] =>
  value instanceof TlaSet ? value.keys : [];

async function openModel(
  model: string,
): Promise<{ readonly graph: StateGraph; readonly system: StudySystem }> {
  const { engine, spec } = await openEngine({ spec: `${dir}/${model}.tla` });
  const { constants = {}, text } = spec;
  const inOrder = (name: string): readonly string[] => {
    const all = constants[name] as TlaSet;
    const first = (values: TlaSet): TlaValue => text?.evaluate('First', undefined, [values]) as TlaValue;
    const sorted: string[] = [];
    for (let left = all; left.size > 0;) {
      const next = first(left);
      sorted.push(key(next));
      left = set([...left].filter((item) => item !== next));
    }
    return sorted;
  };
  const cluster = { nodes: inOrder('Node'), values: inOrder('Value'), leaders: keysOf(constants['Ballot']) };
  const program = studyPrograms[model] as StudySystem['program'];
  return { graph: stepGraphOf(engine).graph, system: { program, cluster, faults: 1 } };
}

const textOf = ({ type, to, of: values }: StudyMove): string => `${type} ${to} ${values ?? ''}`;

/** The non-stuttering transitions from a state, as a map from move to target state. */
function stepsOf(graph: StateGraph, state: number): ReadonlyMap<string, number> {
  const targets = new Map<string, number>();
  for (let step = graph.offsets[state] as number; step < (graph.offsets[state + 1] as number); step++) {
    const { action, parameters } = graph.labels[graph.stepLabels[step] as number] as Label;
    const [move] = studyMovesOf(action, parameters.map(key));
    const to = graph.targets[step] as number;
    if (to !== state && move !== undefined) targets.set(textOf(move), to);
  }
  return targets;
}

/**
 * Explores the specification and the program in lockstep, from each initial state.
 *
 * @returns the first state in which their enabled moves differ
 */
function firstDifference(graph: StateGraph, system: StudySystem): unknown {
  const seen = new Map<number, StudyWorld>();
  for (const initial of graph.initial) {
    const proposed = keysOf(stateValues(graph, initial)['proposed']);
    seen.set(initial, initialStudyState(system, proposed));
  }
  for (const [state, world] of seen) {
    const expected = stepsOf(graph, state);
    const moves = enabledMoves(system, world);
    const [actual, specified] = [moves.map(textOf).toSorted(), [...expected.keys()].toSorted()];
    if (actual.join() !== specified.join())
      return { state: stateValues(graph, state), program: actual, specification: specified };
    for (const move of moves) {
      const to = expected.get(textOf(move)) as number;
      if (!seen.has(to)) seen.set(to, successor(system, world, move) as StudyWorld);
    }
  }
  return undefined;
}

/** Each of these models either has no program, or is too large and shares its program with a tested model. */
const skippedModels = new Set([
  'MajorityThreeValues',
  'MajorityOfFour',
  'ViewServerDoubled',
  'MCEndlessPaxos',
  'PaxosTwoBallots',
]);

describe.each(algorithms.filter(({ model }) => !skippedModels.has(model)))('$model', ({ model, fails }) => {
  it('the program matches the specification, and random simulation finds the same shortest failures as model checking', async () => {
    const { graph, system } = await openModel(model);
    expect(firstDifference(graph, system)).toBeUndefined();
    const failures: { readonly [property: string]: StudyFailure } = {
      Agreement: 'two answers',
      Validity: 'not proposed',
      AlwaysPossible: 'no answer',
    };
    for (const [property, failure] of Object.entries(failures)) {
      const finding = findStudyFailure(system, failure, fails[property] === undefined ? 60 : 300);
      expect([property, finding?.moves.length]).toEqual([property, fails[property]]);
    }
  });
});

it('every failing algorithm has a program, and every program has a model', () => {
  const failing = algorithms.filter(({ fails }) => Object.keys(fails).length > 0).map(({ model }) => model);
  expect(failing.filter((model) => studyPrograms[model] === undefined)).toEqual([]);
  expect(Object.keys(studyPrograms).filter((model) => !existsSync(`${dir}/${model}.tla`))).toEqual([]);
});
