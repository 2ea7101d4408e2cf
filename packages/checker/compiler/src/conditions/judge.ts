// Decides whether a condition can be replaced with TRUE or FALSE. If every explored state keeps its successors, a search
// of the changed specification finds the same states and steps, by induction. So no second search is needed.
import { InputError } from '@synod/tla';
import { isOutOfMemory } from '@synod/tla/internal';
import { operations } from '../builtins/table.js';
import { emitProgram, type Program, type ProgramData } from '../codegen/program.js';
import type { CompiledModel } from '../compile.js';
import { contains } from '../ir/analysis.js';
import { type Formula } from '../ir/formula.js';
import { LayoutOverflow } from '../memo/state-layout.js';
import { buildPlan } from '../plan/planner.js';
import type { ExploredGraph } from '../search/state-graph.js';
import { createSteps, keepsSuccessors, type Replacement } from './compare.js';
import { disjunctsOf } from './disjuncts.js';
import { createScreen } from './screen.js';
import { type Trial, trialsOf } from './trials.js';

/** The values that can replace a condition, of which a tested one has none, or the reason why they are unknown. */
export type Judgement = readonly boolean[] | string;

/** Most replacements change a step in a sample of this size. */
const sampleStates = 256;
const batchStates = 64;

/**
 * Judges the conditions of `next` in one pass over the states, and yields after each batch of them.
 *
 * @param judgements receives the judgement of each condition as soon as it is known
 */
export function* judgeAll(
  conditions: readonly Formula[],
  next: Formula,
  model: CompiledModel,
  graph: ExploredGraph,
  judgements: (Judgement | undefined)[],
): Generator<undefined, true> {
  if (contains(next, hasLastingEffect)) {
    judgements.push(
      ...conditions.map(() => 'the actions have side effects, such as TLCGet or RandomElement'),
    );
    return true;
  }
  const { lowering } = model.lowered;
  const disjuncts = disjunctsOf(next, lowering);
  const { steps, keepsSteps } = stateTest(model, graph);
  const trials: Trial[] = [];
  const rivalsOf = ({ index }: Trial): readonly Trial[] => trials.slice(2 * index, 2 * index + 2);
  const test = (trial: Trial, state: number): void => {
    try {
      if (!trial.isOpen || keepsSteps(trial, state)) return;
      trial.isOpen = false;
      if (rivalsOf(trial).every(({ isOpen }) => !isOpen)) judgements[trial.index] = [];
    } catch (error) {
      // For example, a replacement can make a set too large to enumerate.
      if (!(error instanceof InputError || error instanceof LayoutOverflow || isOutOfMemory(error)))
        throw error;
      for (const rival of rivalsOf(trial)) rival.isOpen = false;
      judgements[trial.index] = `replacing the condition on line ${trial.span.line} exceeds a limit`;
    }
  };
  for (const [index, { span }] of conditions.entries()) {
    trials.push(...trialsOf(index, span, disjuncts, lowering));
    yield;
  }
  const stride = Math.ceil(graph.size / sampleStates);
  for (let state = 0; state < graph.size; state += stride) {
    for (const trial of trials.filter(({ isOpen }) => isOpen)) yield void test(trial, state);
  }
  const screens = (stride === 1 ? [] : disjuncts).flatMap(
    (disjunct) => createScreen(disjunct, trials, { engine: graph.engine, steps, lowering }) ?? [],
  );
  for (let state = 0; state < graph.size && screens.length > 0; state++) {
    if (state % batchStates === 0) {
      if (!trials.some(({ isOpen }) => isOpen)) break;
      yield;
    }
    const states = graph.words(state);
    const at = graph.at(state);
    for (const suspectsIn of screens) for (const { trial } of suspectsIn(states, at)) test(trial, state);
  }
  const untested = Map.groupBy(
    trials.filter(({ isOpen }) => isOpen),
    ({ index }) => index,
  );
  for (const [index, open] of untested) judgements[index] = open.map(({ value }) => value);
  return true;
}

/** Printing changes no value, and its output is discarded outside the search. */
const hasLastingEffect = (part: Formula): boolean =>
  part.op === 'builtin' && !part.name.startsWith('Print') && operations.get(part.name)?.hasEffects === true;

function stateTest({ lowered, programs, engine: plain }: CompiledModel, graph: ExploredGraph) {
  const { sets, isMemoized: memo } = programs.values.data as ProgramData;
  // No replacement is larger than the model, but together they would exceed its size limit.
  const lowering = { ...lowered.lowering, count: () => undefined };
  const unused = { constraints: [], actionConstraints: [], view: undefined, symmetry: undefined };
  const checks = { invariants: [], properties: [], probes: [], assumptions: [], fairness: [] };
  const compile = (action: Formula): Program => {
    const next = buildPlan(action, { lowering, variables: lowered.variables }, 'Next');
    return emitProgram({ ...lowered, ...checks, ...unused, lowering, next }, { labels: false, memo, sets });
  };
  graph.engine.catchUp?.();
  const steps = createSteps(graph.engine, compile);
  const unpackedSteps = createSteps(plain, compile);
  const keepsSteps = (replacement: Replacement, state: number): boolean => {
    try {
      return keepsSuccessors(steps, replacement, graph.words(state), graph.at(state));
    } catch (error) {
      if (!(error instanceof LayoutOverflow)) throw error;
      // The encoding of the search has room only for the values that the search met.
      if (!plain.encode(graph.engine.decode(graph.words(state), graph.at(state)))) throw error;
      return keepsSuccessors(unpackedSteps, replacement, plain.successor.slice(), 0);
    }
  };
  return { steps, keepsSteps };
}
