import { unassignedRemedy } from '../diagnose/unassigned.js';
import { completionTest, leadingTest } from '../incremental/plan-tests.js';
import { builtin, type Formula, type FormulaBound, type Local, splitBounds } from '../ir/formula.js';
import type { Plan, PlanLabel } from '../ir/plan.js';
import { isSymbolicSet } from '../plan/generated-count.js';
import { buildPlan } from '../plan/planner.js';
import { splitDisjuncts } from '../plan/split.js';
import { infiniteSets, writeChoiceLoop, writeInitLoop, writeLoops } from './collections.js';
import { declareLocal, lazyArgumentCode, withDefinitions } from './definitions.js';
import { type Selection } from './incremental.js';
import { writeProcedureStep } from './procedure.js';
import { prunedBound } from './subsets.js';
import { arrayCode, type CodeWriter, declarationCode, type Render } from './writer.js';

/** The context in which the code of a plan is generated. */
export interface PlanContext {
  /** The plan assigns the writer's next state or, if it has none, its current state. */
  readonly w: CodeWriter;
  /** Writes the code that handles a completed state. That code may return true to stop the enumeration. */
  readonly onState: (w: CodeWriter, label: PlanLabel | undefined) => void;
  /** Replaces the code for the elements of an `\E`. Its value need only be like an array. */
  readonly choices?: Render | undefined;
  /** For Init: the variable that holds its `InitLoops`. */
  readonly loops?: string;
  /** Inside `A \cdot B`: the enclosing context. */
  readonly outer?: PlanContext;
  /**
   * If present, an action may leave variables unassigned. Unassigned variables in this set keep their current values.
   */
  readonly keptVariables?: ReadonlySet<number>;
}

/** The variable-name prefix of the state that a plan assigns, such as `y` for `y0`, `y1` and so on. */
export function assignedPrefix({ states }: CodeWriter): string {
  return states.next ?? states.now;
}

export function writePlan(context: PlanContext, plan: Plan): void {
  const { w, onState } = context;
  const assigned = assignedPrefix(w);
  switch (plan.step) {
    case 'when':
      return w.block(`if (${w.boolean(plan.condition)})`, () => writePlan(context, plan.next));
    case 'assign':
      w.push(`${assigned}${plan.variable} = ${w.concrete(plan.value)};`);
      return writePlan(context, plan.next);
    case 'each':
      if (context.loops !== undefined)
        return writeInitLoop(w, context.loops, plan.bound, () => writePlan(context, plan.next));
      if (context.choices !== undefined)
        return writeChoiceLoop(w, context.choices, plan.bound, () => writePlan(context, plan.next));
      return writeLoops(
        w,
        [prunedBound(w, plan)],
        () => writePlan(context, plan.next),
        () => enabledElements(w, plan),
      );
    case 'every':
      return writeEvery(context, plan);
    case 'either':
      for (const branch of plan.branches) w.block('', () => writePlan(context, branch));
      return;
    case 'branch':
      w.block(`if (${w.boolean(plan.condition)})`, () => writePlan(context, plan.consequent));
      return w.block('else', () => writePlan(context, plan.alternative));
    case 'bind':
      return withDefinitions(
        w,
        plan.definitions,
        (inner) => writePlan({ ...context, w: inner }, plan.next),
        assigned,
      );
    case 'join': {
      const name = w.fresh('rest');
      const parameters = plan.parameters.map((local) => declareLocal(w, local, true));
      w.block(`function ${name}(${parameters.join(', ')})`, () => writePlan(context, plan.rest));
      w.emitted.set(`goto ${plan.id}`, name);
      return writePlan(context, plan.body);
    }
    case 'goto': {
      const operands = plan.arguments.map((operand) => lazyArgumentCode(w, operand));
      return w.push(`if (${w.emitted.get(`goto ${plan.id}`)}(${operands.join(', ')})) return true;`);
    }
    case 'procedure':
    case 'call':
    case 'return':
      return writeProcedureStep(w, plan, (inner) => writePlan(context, inner));
    case 'between':
      return writeComposeStep(context, plan);
    case 'successor':
      return onState(w, plan.label);
    case 'incomplete':
      return writeIncomplete(context, plan);
  }
}

function enabledElements(w: CodeWriter, { next, span }: Plan<'each'>): Selection | undefined {
  const test = leadingTest(next, w.analysis);
  return test.op === 'constant' ? undefined : { test, stopsAtFirst: false, span };
}

/** An element that satisfies `\A` in several ways repeats each successor. TLC counts the repetitions; a trace does not. */
function blockingElements(w: CodeWriter, plan: Plan<'every'>): Selection | undefined {
  const { span } = plan;
  const test = w.followsTraces ? completionTest(plan) : undefined;
  return test && { test: builtin('~', [test], span), stopsAtFirst: true, span };
}

function writeIncomplete(context: PlanContext, plan: Plan<'incomplete'>): void {
  const { w, onState, keptVariables } = context;
  const { variables, label, message, span } = plan;
  if (message === undefined && keptVariables !== undefined) {
    const unchanged = variables.filter((index) => keptVariables.has(index));
    copyVariables(w, unchanged, w.states.now);
    return onState(w, label);
  }
  const names = variables.map((index) => w.variables[index] as string);
  const missing = names.join(', ');
  const isInit = w.states.next === undefined;
  const stateName = isInit ? 'an initial state' : 'the next state';
  const text = message ?? `${missing} ${variables.length === 1 ? 'is' : 'are'} not assigned in ${stateName}`;
  const action = label === undefined ? '' : ` (${label.action})`;
  const remedy = message === undefined ? `: ${unassignedRemedy(names, isInit)}` : (plan.remedy ?? '');
  w.push(`${w.call('fail', span, JSON.stringify(text + action + remedy))};`);
}

/** Assigns variables the values that they have in another state. */
function copyVariables(w: CodeWriter, variables: readonly number[], from: string): void {
  w.push(...variables.map((index) => `${assignedPrefix(w)}${index} = ${from}${index};`));
}

/**
 * `\A` as a conjunction over all elements: a recursive function runs the body for one element, and continues with the
 * next.
 */
function writeEvery(context: PlanContext, plan: Plan<'every'>): void {
  const { w } = context;
  const [name, index, combinations] = [w.fresh('every'), w.fresh('i'), w.fresh('all')];
  const locals = plan.bounds.flatMap((bound) => bound.locals);
  w.push(`const ${combinations} = [];`);
  writeLoops(
    w,
    plan.bounds,
    () => {
      w.push(`${combinations}.push(${arrayCode(locals.map((local) => w.locals.get(local)?.name))});`);
    },
    () => blockingElements(w, plan),
  );
  w.block(`function ${name}(${index})`, () => {
    w.block(`if (${index} === ${combinations}.length)`, () => {
      writePlan(context, plan.next);
      w.push('return false;');
    });
    w.push(`const ${arrayCode(locals.map((local) => declareLocal(w, local)))} = ${combinations}[${index}];`);
    w.emitted.set(`goto ${plan.id}`, `(() => ${name}(${index} + 1))`);
    writePlan(context, plan.body);
  });
  w.push(`if (${name}(0)) return true;`);
}

/** `A \cdot B`: A leads from the current state to an intermediate one, and B from there to the next state. */
function writeComposeStep(context: PlanContext, { next, part, kept = [] }: Plan<'between'>): void {
  const { w, outer = context } = context;
  if (part === 'first') {
    const states = { now: w.states.now, next: declareIntermediateState(w) };
    return writePlan({ ...context, w: w.with({ states, out: w.out }), outer: context }, next);
  }
  if (part === 'last') return writePlan({ ...outer, w: outer.w.with({ out: w.out }) }, next);
  copyVariables(w, kept, outer.w.states.now);
  const states = { now: assignedPrefix(w), next: outer.w.states.next };
  writePlan({ ...outer, w: w.with({ states, out: w.out }), outer }, next);
}

/** Declares the variables of an intermediate state, and returns their prefix. */
function declareIntermediateState(w: CodeWriter): string {
  const intermediate = `${w.fresh('between')}_`;
  // They are declared at the top level, because an enclosing LET definition may be evaluated in this state.
  w.topLevel.push(...declarationCode(w.state(intermediate)));
  return intermediate;
}

/** An expression that is true if the plan reaches a state for which `onState` returns true. */
function reachesCode(
  w: CodeWriter,
  plan: Plan,
  target: Pick<PlanContext, 'onState' | 'keptVariables'>,
  variables: readonly string[] = [],
): string {
  const text = w.function([], (inner) => {
    inner.push(...declarationCode(variables));
    writePlan({ w: inner, ...target }, plan);
    return 'false';
  });
  return `(${text})()`;
}

/** `ENABLED A`: whether A has a successor state. */
export function writeEnabled(w: CodeWriter, { action }: Formula<'enabled'>): string {
  const prefix = `${w.fresh('e')}_`;
  const plan = buildPlan(action, w, 'ENABLED', true);
  const stepWriter = w.with({ states: { now: w.states.now, next: prefix } });
  return reachesCode(
    stepWriter,
    plan,
    { onState: (body) => body.push('return true;'), keptVariables: new Set() },
    w.state(prefix),
  );
}

/** `A \cdot B` as a predicate on a given step: whether A leads to a state from which B leads to the next state. */
export function writeCompose(w: CodeWriter, { left, right }: Formula<'compose'>): string {
  const plan = buildPlan(left, w, '\\cdot');
  const intermediate = declareIntermediateState(w);
  const states = { now: intermediate, next: w.states.next };
  const onState: PlanContext['onState'] = ({ out }) => {
    const rightWriter = w.with({ states, out });
    rightWriter.push(`if (${rightWriter.boolean(right)}) return true;`);
  };
  const stepWriter = w.with({ states: { now: w.states.now, next: intermediate } });
  return reachesCode(stepWriter, plan, { onState, keptVariables: w.analysis.reads(right).now });
}

/** A symbolic set, such as `[a : S, b : T]`, is expanded up to this size, multiplied by those of the sets around or within it. */
export const maxSymbolicElements = 256;

/** The names that are bound to constants. */
export type Constants = ReadonlySet<Local>;

/**
 * Splits a next-state relation into leaves (sub-actions) by expanding disjunctions, and existential quantifiers over
 * constant sets. `\E a \in Acceptor : Phase1b(a) \/ Phase2b(a)` has two leaves per acceptor. The generated code passes
 * each leaf's successor function to `add`, followed by the arguments that `memoCode` generates, and a name that the
 * instances of one action share.
 *
 * @param memoCode undefined if the leaves are not memoized
 * @param expanded the enclosing quantifiers
 */
export function writeLeaves(
  w: CodeWriter,
  plan: Plan,
  target: Pick<PlanContext, 'onState' | 'choices'>,
  memoCode: ((inner: CodeWriter, plan: Plan, constants: Constants) => string) | undefined,
  constants: Constants = new Set(),
  expanded: readonly FormulaBound[] = [],
): void {
  const isConstant = (formula: Formula): boolean => w.analysis.isConstant(formula, constants);
  if (plan.step === 'either') {
    for (const branch of plan.branches) writeLeaves(w, branch, target, memoCode, constants, expanded);
  } else if (plan.step === 'each' && isConstant(plan.bound.set)) {
    const bound = new Set([...constants, ...plan.bound.locals]);
    const bounds = [...expanded, plan.bound];
    const expand = (): void =>
      writeLoops(w, [plan.bound], () => writeLeaves(w, plan.next, target, memoCode, bound, bounds));
    if (bounds.every(({ set }) => isExplicitSet(set))) return expand();
    // Only memoization gains from more leaves, and a trace asks for one step at a time.
    if (memoCode === undefined || w.followsTraces) return writeLeaf(w, plan, target, memoCode, constants);
    const sizes = splitBounds(bounds).map(({ set }) => w.call('sizeOf', w.value(set)));
    w.block(`if (${sizes.join(' * ')} <= ${maxSymbolicElements})`, expand);
    w.block('else', () => writeLeaf(w, plan, target, memoCode, constants));
  } else if (plan.step === 'when' && isConstant(plan.condition)) {
    w.block(`if (${w.boolean(plan.condition)})`, () =>
      writeLeaves(w, plan.next, target, memoCode, constants, expanded),
    );
  } else if (plan.step === 'bind' && plan.definitions.every(({ body }) => isConstant(body))) {
    withDefinitions(w, plan.definitions, (inner) =>
      writeLeaves(inner, plan.next, target, memoCode, constants, expanded),
    );
  } else writeLeaf(w, plan, target, memoCode, constants);
}

function writeLeaf(
  w: CodeWriter,
  plan: Plan,
  target: Pick<PlanContext, 'onState' | 'choices'>,
  memoCode: Parameters<typeof writeLeaves>[3],
  constants: Constants,
): void {
  for (const part of memoCode === undefined ? [plan] : splitDisjuncts(plan)) {
    const write = (inner: CodeWriter): undefined => {
      inner.push(...declarationCode(w.state('y')));
      const stepWriter = inner.with({ states: { now: 'x', next: 'y' }, out: inner.out });
      writePlan({ w: stepWriter, ...target }, part);
    };
    const run = w.stateFunction(write, ['from', 'at', 'emit']);
    const memo = memoCode?.(w, part, constants) ?? 'undefined, undefined';
    w.push(`add(${run}, ${memo}, ${JSON.stringify(w.fresh('action'))});`);
  }
}

/** False for the kinds of sets that are not enumerated when they are built, and so may be huge or infinite. */
function isExplicitSet(set: Formula): boolean {
  if (set.op === 'call') return isExplicitSet(set.definition.body);
  return !isSymbolicSet(set) && (set.op !== 'builtin' || !infiniteSets.has(set.name));
}
