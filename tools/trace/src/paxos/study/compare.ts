import { stateValues } from '@synod/conformance/internal';
import {
  type AlgorithmFailure,
  type AlgorithmProperty,
  algorithmProperties,
  type CheckedAlgorithm,
  type ModelEntry,
} from '@synod/models/internal';
import { replayStudy, type StudyFailure, type StudySystem, studyPrograms } from '@synod/simulator';
import { hasFailed, queryResults, studyMovesOf } from '@synod/simulator/internal';
import type { Label, StateGraph } from '@synod/spec';
import { key, parseValue, set, TlaSet, type TlaValue } from '@synod/tla';

/** A model-checked consensus algorithm, and how its results differ from the expected ones. */
export interface AlgorithmComparison {
  readonly checked: CheckedAlgorithm;
  /** One message per difference. */
  readonly differences: readonly string[];
}

/** The result of `synod study`, which model-checks a series of consensus algorithms. */
export interface StudyResult {
  readonly rows: readonly AlgorithmComparison[];
  readonly exitCode: 0 | 1;
  readonly seconds: number;
}

/** Compares the results with the expected state counts and verdicts, and with the behaviour of the algorithm's implementation. */
export function compareWithExpected(
  checked: CheckedAlgorithm,
  entry: ModelEntry | undefined,
): AlgorithmComparison {
  const { algorithm, graph, depth, failures } = checked;
  const { model, fails } = algorithm;
  const actualCounts = `${graph.size} states, ${graph.generated} generated and depth ${depth}`;
  const expectedCounts =
    entry && `${entry.distinct} states, ${entry.generated} generated and depth ${entry.depth}`;
  const differences = [
    ...(actualCounts === expectedCounts
      ? []
      : [`${model}: expected ${expectedCounts ?? 'an entry'} in specs/models.json, got ${actualCounts}`]),
    ...algorithmProperties.flatMap((property) => {
      const failure = failures[property];
      const actual = failure && (failure.type === 'endless' ? 'endless' : failure.steps.length);
      if (actual !== fails[property]) {
        const expected = verdictText(fails[property]);
        return [`${model}: ${property}: expected ${expected} (study.json), got ${verdictText(actual)}`];
      }
      const isReproduced = failure === undefined || implementationFails(checked, property, failure);
      return isReproduced
        ? []
        : [`${model}: the implementation does not reproduce the specification's violation of ${property}`];
    }),
  ];
  return { checked, differences };
}

function verdictText(verdict: number | 'endless' | undefined): string {
  if (verdict === undefined) return 'no violation';
  return verdict === 'endless' ? 'a livelock' : `a counterexample of length ${verdict}`;
}

/** How many times to repeat a cycle before concluding that the implementation loops too. */
const cycleRepetitions = 5;

/** The algorithm's implementation, configured with the model's constants, or undefined if there is none. */
function implementationOf({ algorithm, openedEngine }: CheckedAlgorithm): StudySystem | undefined {
  const program = studyPrograms[algorithm.model];
  const { constants = {}, text } = openedEngine.spec;
  if (program === undefined || text === undefined) return undefined;
  // Sort with the specification's tie-breaking operator `First`, so that the implementation makes the same choices.
  const inOrder = (name: string): readonly string[] => {
    const remaining = setKeys(constants[name]).map((element) => parseValue(element));
    const sorted: string[] = [];
    while (remaining.length > 0) {
      const first = key(text.evaluate('First', undefined, [set(remaining)]));
      sorted.push(first);
      remaining.splice(remaining.map(key).indexOf(first), 1);
    }
    return sorted;
  };
  const leaders = setKeys(constants['Ballot'] ?? constants['Proposer']);
  const cluster = { nodes: inOrder('Node'), values: inOrder('Value'), leaders };
  return { program, cluster, faults: 1 };
}

/** Whether the implementation can replay the specification's counterexample, and fails in the same way. */
function implementationFails(
  checked: CheckedAlgorithm,
  property: AlgorithmProperty,
  failure: AlgorithmFailure,
): boolean {
  const system = implementationOf(checked);
  if (system === undefined) return false;
  const { graph } = checked;
  const cycle = stepLabels(graph, failure.cycle);
  const labels = [
    ...stepLabels(graph, failure.steps),
    ...Array.from({ length: cycleRepetitions }, () => cycle).flat(),
  ];
  const moves = labels.flatMap(({ action, parameters }) => studyMovesOf(action, parameters.map(key)));
  const proposed = setKeys(stateValues(graph, failure.start)['proposed']);
  const run = replayStudy(system, proposed, moves);
  if (run.moves.length < moves.length) return false;
  if (failure.type !== 'endless') return hasFailed(system, run, expectedFailure(property));
  // A decision may be visible briefly and still be missed by every client query. It is therefore enough that one state
  // of the cycle has no visible decision.
  return cycle.some((_, step) => {
    const { world } = replayStudy(system, proposed, moves.slice(0, moves.length - step));
    return world.answers.length === 0 && queryResults(system, world).length === 0;
  });
}

function expectedFailure(property: AlgorithmProperty): StudyFailure {
  if (property === 'Agreement') return 'two answers';
  return property === 'Validity' ? 'not proposed' : 'no answer';
}

export function stepLabels(graph: StateGraph, steps: readonly number[]): readonly Label[] {
  return steps.map((step) => graph.labels[graph.stepLabels[step] as number] as Label);
}

function setKeys(value: TlaValue | undefined): readonly string[] {
  return value instanceof TlaSet ? value.keys : [];
}
