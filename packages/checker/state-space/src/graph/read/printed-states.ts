import { GraphBuilder } from '@synod/spec';
import {
  InputError,
  type Place,
  readDump,
  readTransitions,
  type StateReader,
  stateReader,
  type ValueEntry,
} from '@synod/tla';
import type { ExportedGraph, GraphSource } from '../exported-graph.js';
import { addNewState } from './dot.js';
import { variablesIn } from './error-traces.js';

/**
 * Reads the lines that a specification printed with `PrintT`: `<<"S", <<variables>>, …>>` for each state,
 * `<<"T", <<variables>>, actions, <<variables'>>>>` for each transition, or both. The lines do not name the variables,
 * so they default to `v1`, `v2`, ….
 */
export async function readTransitionsGraph(source: GraphSource): Promise<ExportedGraph> {
  const { file, counts, variables } = source;
  let lazyBuilder: GraphBuilder | undefined;
  const internState = (state: readonly ValueEntry[], place: Place): number => {
    const names = variables ?? state.map((_, index) => `v${index + 1}`);
    if (names.length !== state.length) {
      const message = `The states have ${state.length} variables, but ${names.length} names were given: ${names.join(', ')}.`;
      throw new InputError('variables', message, { ...place, file });
    }
    lazyBuilder ??= new GraphBuilder(source.module ?? '', names);
    return lazyBuilder.state(state.map(({ value }) => value));
  };
  /** The number of states printed before the first transition. These include the initial states. */
  let statesBeforeFirstStep: number | undefined;
  const lineCounts = await readTransitions(
    source.chunks,
    {
      state: (state, _, place) => void internState(state, place),
      step(from, actions, to, place) {
        statesBeforeFirstStep ??= lazyBuilder?.size ?? 0;
        const [sourceState, target] = [internState(from, place), internState(to, place)];
        const builder = lazyBuilder as GraphBuilder;
        if (actions.length === 0) builder.step(sourceState, builder.label('', []), target);
        for (const { name, parameters } of actions) {
          builder.step(sourceState, builder.label(name, parameters), target);
        }
      },
    },
    { file },
  );
  const builder = lazyBuilder;
  if (builder === undefined)
    throw new InputError('empty', 'The file has no states or transitions.', { file });
  checkCount('states', builder.size, counts?.distinct, file);
  const { initial, generated } = counts ?? {};
  const hasSteps = lineCounts.steps > 0;
  if (hasSteps && initial !== undefined && generated !== undefined) {
    checkCount('transitions', lineCounts.steps, generated - initial, file);
  }
  const isInitialKnown = initial !== undefined && initial <= (statesBeforeFirstStep ?? builder.size);
  if (isInitialKnown) for (let state = 0; state < initial; state++) builder.initial(state);
  return {
    kind: 'transitions',
    graph: builder.build(),
    known: {
      initial: isInitialKnown,
      steps: hasSteps,
      parameters: true,
      values: true,
      complete: generated !== undefined,
    },
    formals: new Map(),
    behaviours: [],
    warnings: [
      ...(hasSteps ? [] : ['the file has states, but no transitions (<<"T", …>> lines)']),
      ...(isInitialKnown ? [] : ["the file does not identify the initial states; TLC's console output does"]),
      ...(source.variables ? [] : ['the file does not name the variables; using v1, v2 and so on']),
    ],
  };
}

/**
 * Checks the number of states or transitions against the count that TLC reported.
 *
 * @throws InputError if they differ
 */
function checkCount(
  noun: string,
  actual: number,
  expected: number | undefined,
  file: string | undefined,
): void {
  if (expected === undefined || actual === expected) return;
  const message = `The file has ${actual} ${noun}, but TLC counted ${expected}: it is incomplete, or from a different run.`;
  throw new InputError('counts', message, { file });
}

/**
 * Reads the output of TLC's `-dump FILE`, which has states but no transitions. The initial states come first, but their
 * number is known only from the run's counts.
 */
export async function readDumpGraph(source: GraphSource): Promise<ExportedGraph> {
  const { file, counts } = source;
  let read: StateReader | undefined = source.variables && stateReader(source.variables);
  let lazyBuilder: GraphBuilder | undefined;
  const stateCount = await readDump(
    source.chunks,
    {
      state(text, _, place) {
        read ??= stateReader(variablesIn(text, place));
        const values = read(text, place);
        lazyBuilder ??= new GraphBuilder(source.module ?? '', read.variables());
        addNewState(lazyBuilder, values, place);
      },
    },
    { file },
  );
  const builder = lazyBuilder;
  if (builder === undefined)
    throw new InputError('dump', 'The dump is empty: TLC found no initial state.', { file });
  checkCount('states', stateCount, counts?.distinct, file);
  const initial = counts?.initial;
  for (let state = 0; state < Math.min(initial ?? 0, stateCount); state++) builder.initial(state);
  return {
    kind: 'dump',
    graph: builder.build(),
    known: {
      initial: initial !== undefined,
      steps: false,
      parameters: false,
      values: true,
      complete: counts !== undefined,
    },
    formals: new Map(),
    behaviours: [],
    warnings: [
      'a plain dump has no transitions; run TLC with -dump dot,actionlabels FILE',
      ...(initial === undefined
        ? ["the file does not identify the initial states; TLC's console output does"]
        : []),
    ],
  };
}
