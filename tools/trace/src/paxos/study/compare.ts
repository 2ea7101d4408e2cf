import { stateValues } from '@synod/conformance/internal';
import type { ModelEntry } from '@synod/models/internal';
import {
  answersIn,
  hasFailed,
  replayStudy,
  type StudyFailure,
  type StudySystem,
  studyMovesOf,
  studyPrograms,
} from '@synod/simulator';
import type { Label, StateGraph } from '@synod/spec';
import { key, parseValue, set, TlaSet, type TlaValue } from '@synod/tla';
import { type Failure, type JudgedAlgorithm, type Question, questions } from './check-algorithm.js';

/** An algorithm with the results that differ from the expected ones. */
export interface StudyRow {
  readonly judged: JudgedAlgorithm;
  /** A sentence each. */
  readonly differs: readonly string[];
}

/** All that `synod study` has found. */
export interface StudyResult {
  readonly rows: readonly StudyRow[];
  readonly exitCode: 0 | 1;
  readonly seconds: number;
}

/** Compares what was found with the committed figures, and with what the program does. */
export function compareWithKnown(judged: JudgedAlgorithm, entry: ModelEntry | undefined): StudyRow {
  const { algorithm, graph, depth, failures } = judged;
  const { model, fails } = algorithm;
  const found = `${graph.size} states, ${graph.generated} generated and depth ${depth}`;
  const known = entry && `${entry.distinct} states, ${entry.generated} generated and depth ${entry.depth}`;
  const differs = [
    ...(found === known
      ? []
      : [`${model}: specs/models.json says ${known ?? 'nothing of it'}, found are ${found}`]),
    ...questions.flatMap((question) => {
      const failure = failures[question];
      const after = failure && (failure.type === 'endless' ? 'endless' : failure.steps.length);
      if (after !== fails[question]) {
        const expected = fails[question] ?? 'that it holds';
        return [
          `${model}: of ${question}, study.json says ${expected}, found is ${after ?? 'that it holds'}`,
        ];
      }
      const isAlike = failure === undefined || failsAlike(judged, question, failure);
      return isAlike ? [] : [`${model}: the program does not fail ${question} as the specification does`];
    }),
  ];
  return { judged, differs };
}

/** So often a loop is repeated: what goes on so long does not end by itself. */
const rounds = 5;

/** The algorithm as a program, with the constants of its model; undefined if there is none. */
function programOf({ algorithm, opened }: JudgedAlgorithm): StudySystem | undefined {
  const program = studyPrograms[algorithm.model];
  const { constants = {}, text } = opened.spec;
  if (program === undefined || text === undefined) return undefined;
  // The program's fixed rule is that of the specification.
  const inOrder = (name: string): readonly string[] => {
    const left = namesIn(constants[name]).map((one) => parseValue(one));
    const sorted: string[] = [];
    while (left.length > 0) {
      const first = key(text.evaluate('First', undefined, [set(left)]));
      sorted.push(first);
      left.splice(left.map(key).indexOf(first), 1);
    }
    return sorted;
  };
  const leaders = namesIn(constants['Ballot'] ?? constants['Proposer']);
  const cluster = { nodes: inOrder('Node'), values: inOrder('Value'), leaders };
  return { program, cluster, faults: 1 };
}

/** Whether the program takes the steps that a search in the specification has found, and fails as the specification does. */
function failsAlike(judged: JudgedAlgorithm, question: Question, failure: Failure): boolean {
  const system = programOf(judged);
  if (system === undefined) return false;
  const { graph } = judged;
  const round = labelsOf(graph, failure.cycle);
  const labels = [...labelsOf(graph, failure.steps), ...Array.from({ length: rounds }, () => round).flat()];
  const moves = labels.flatMap(({ action, parameters }) => studyMovesOf(action, parameters.map(key)));
  const proposed = namesIn(stateValues(graph, failure.start)['proposed']);
  const run = replayStudy(system, proposed, moves);
  if (run.moves.length < moves.length) return false;
  if (failure.type !== 'endless') return hasFailed(system, run, expectedFailure(question));
  // An answer may be there for a while, but not when somebody asks: so it is gone again each time.
  return round.some((_, step) => {
    const { world } = replayStudy(system, proposed, moves.slice(0, moves.length - step));
    return world.answers.length === 0 && answersIn(system, world).length === 0;
  });
}

function expectedFailure(question: Question): StudyFailure {
  if (question === 'Agreement') return 'two answers';
  return question === 'Validity' ? 'not proposed' : 'no answer';
}

/** The labels of steps. */
export function labelsOf(graph: StateGraph, steps: readonly number[]): readonly Label[] {
  return steps.map((step) => graph.labels[graph.stepLabels[step] as number] as Label);
}

function namesIn(value: TlaValue | undefined): readonly string[] {
  return value instanceof TlaSet ? value.keys : [];
}
