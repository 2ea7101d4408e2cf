// Decides whether a condition can be replaced with TRUE or FALSE. If every explored state keeps its successors, a search
// of the changed specification finds the same states and steps, by induction. So no second search is needed.
import { InputError } from '@synod/tla';
import { isOutOfMemory } from '@synod/tla/internal';
import { operations } from '../builtins/table.js';
import { emitProgram, type Program, type ProgramData } from '../codegen/program.js';
import type { CompiledModel } from '../compile.js';
import { contains } from '../ir/analysis.js';
import { constant, type Formula } from '../ir/formula.js';
import { replaceThroughCalls } from '../ir/substitute.js';
import { LayoutOverflow } from '../memo/state-layout.js';
import { buildPlan } from '../plan/planner.js';
import type { ExploredGraph } from '../search/state-graph.js';
import { createComparison, type Replacement } from './compare.js';
import { disjunctsOf } from './disjuncts.js';
import { isSamePlace } from './find.js';

/** The values that can replace a condition, of which a tested one has none, or the reason why they are unknown. */
export type Judgement = readonly boolean[] | string;

/** Most replacements change a step in a sample of this size. */
const sampleStates = 256;
const batchStates = 64;

/** Returns a function that judges a condition of `next`, and yields after each batch of states. */
export function createJudge(
  next: Formula,
  model: CompiledModel,
  graph: ExploredGraph,
): (condition: Formula) => Generator<undefined, Judgement> {
  const { lowering } = model.lowered;
  const isRepeatable = !contains(next, hasLastingEffect);
  const disjuncts = disjunctsOf(next, lowering);
  const keepsSteps = stateTest(model, graph);
  function* keepsAllSteps(replacement: Replacement): Generator<undefined, boolean> {
    for (const stride of new Set([Math.ceil(graph.size / sampleStates), 1])) {
      for (let state = 0, count = 0; state < graph.size; state += stride) {
        if (count++ % batchStates === 0) yield;
        if (!keepsSteps(replacement, state)) return false;
      }
    }
    return true;
  }
  return function* ({ span }) {
    if (!isRepeatable) return 'the actions have side effects, such as TLCGet or RandomElement';
    // An operator argument has the same place as the body of its LAMBDA.
    const isTarget = (part: Formula): boolean => part.op !== 'lambda' && isSamePlace(part.span, span);
    const original = disjuncts.filter((action) => contains(action, isTarget));
    const others = disjuncts.filter((action) => !original.includes(action));
    const values: boolean[] = [];
    try {
      for (const value of [true, false]) {
        const replace = (part: Formula) => (isTarget(part) ? constant(value, span) : undefined);
        const replaced = original.map((action) => replaceThroughCalls(action, replace, lowering, 'all'));
        if (yield* keepsAllSteps({ original, replaced, others })) values.push(value);
      }
    } catch (error) {
      // For example, a replacement can make a set too large to enumerate.
      if (!(error instanceof InputError || error instanceof LayoutOverflow || isOutOfMemory(error)))
        throw error;
      return `replacing the condition on line ${span.line} exceeds a limit`;
    }
    return values;
  };
}

/** Printing changes no value, and its output is discarded outside the search. */
const hasLastingEffect = (part: Formula): boolean =>
  part.op === 'builtin' && !part.name.startsWith('Print') && operations.get(part.name)?.hasEffects === true;

function stateTest({ lowered, programs, engine: plain }: CompiledModel, graph: ExploredGraph) {
  const { sets, isMemoized: memo } = programs.values.data as ProgramData;
  // No replacement is larger than the model, but together they would exceed its size limit.
  const lowering = { ...lowered.lowering, count: () => undefined };
  const checks = { invariants: [], properties: [], probes: [], assumptions: [], fairness: [] };
  const compile = (action: Formula): Program => {
    const next = buildPlan(action, { lowering, variables: lowered.variables }, 'Next');
    return emitProgram({ ...lowered, ...checks, lowering, next }, { labels: false, memo, sets });
  };
  graph.engine.catchUp?.();
  const compare = createComparison(graph.engine, compile);
  const compareUnpacked = createComparison(plain, compile);
  return (replacement: Replacement, state: number): boolean => {
    try {
      return compare(replacement, graph.words(state), graph.at(state));
    } catch (error) {
      if (!(error instanceof LayoutOverflow)) throw error;
      // The encoding of the search has room only for the values that the search met.
      if (!plain.encode(graph.engine.decode(graph.words(state), graph.at(state)))) throw error;
      return compareUnpacked(replacement, plain.successor.slice(), 0);
    }
  };
}
