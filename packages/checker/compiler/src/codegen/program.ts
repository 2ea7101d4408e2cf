import { InputError } from '@synod/tla';
import { operations } from '../builtins/table.js';
import { temporalFormulasCode } from '../codegen/temporal.js';
import type { Engine } from '../engine.js';
import { contains, isNondeterministic, StaticAnalysis } from '../ir/analysis.js';
import type { Definition, Formula } from '../ir/formula.js';
import type { Lowered, LoweredOperator, Named, Property } from '../ir/model.js';
import { actionPath, type Plan, type PlanLabel } from '../ir/plan.js';
import { labelsIn, subformulas, subplans } from '../ir/traverse.js';
import { withConstantRanges } from '../memo/constant-ranges.js';
import { computeReadSet, growingSets } from '../memo/read-set.js';
import { queryOperations } from '../plan/query/operators.js';
import { isStressTest } from '../platform.js';
import { unknownSpan } from '../values/errors.js';
import { stringOrder } from '../values/intern-table.js';
import { callWithArrayArguments } from './definitions.js';
import { createWriter } from './formula.js';
import { leafMemoCode, readSetCode, termsCode, writeChecks } from './memo.js';
import { assignedPrefix, type PlanContext, writeLeaves, writePlan } from './plan.js';
import {
  arrayCode,
  assemble,
  type Code,
  type CodeData,
  type CodeWriter,
  declarationCode,
  objectCode,
} from './writer.js';

/** A specification compiled to JavaScript, with the data that the code refers to. It can be sent to a worker thread. */
export interface Program {
  /** The generated JavaScript, indented for reading. */
  readonly code: string;
  readonly data: unknown;
}

/** The contents of `Program.data`. */
export interface ProgramData extends CodeData, Pick<Lowered, 'texts'> {
  readonly engine: Pick<
    Engine,
    'name' | 'variables' | 'actions' | 'actionPaths' | 'uncounted' | 'checkDeadlock'
  >;
  /** Whether the code includes read sets, which are used to memoize actions, invariants and properties. */
  readonly isMemoized: boolean;
  /** Whether lazy sets may cache their membership tests. */
  readonly cachesMembership: boolean;
  /** Whether large sets and functions are stored as trees. */
  readonly isIncremental: boolean;
  /** Whether Init, and the constants that it uses, have no side effects, so that parts of it can be evaluated again. */
  readonly isInitPure: boolean;
  /** The indices of the variables that hold growing sets: sets that actions extend with `\cup`. */
  readonly sets: readonly number[];
  /** The indices of the variables that invariants use as functions, as in `f[x]`. */
  readonly functions: readonly number[];
  /** If the VIEW is a tuple of variables, their indices. */
  readonly viewVariables: readonly number[] | undefined;
  /**
   * The operators that can be looked up by name. Their code is generated on the first lookup, or when the program is
   * copied to a thread.
   */
  readonly operators: Code;
}

export interface EmitOptions {
  /** Whether steps are labelled with their action and its parameters. */
  readonly labels: boolean;
  /** Without `labels`: whether steps are labelled with their index in `Engine.actionPaths`. */
  readonly countSteps?: boolean | undefined;
  /** Whether results are memoized by read set. The default is true. */
  readonly memo?: boolean | undefined;
  /** The operators that can be looked up by name. The default is all of them. */
  readonly operatorNames?: ReadonlySet<string> | undefined;
  /** The growing sets of another program, on whose states this one will run. */
  readonly sets?: readonly number[];
}

/**
 * Compiles a specification to JavaScript: the evaluation plans of Init and Next become nested loops, and definitions
 * become functions.
 *
 * @throws InputError `tla-unsupported` if it uses an unsupported construct
 */
export function emitProgram(
  lowered: Lowered,
  { labels, countSteps = false, memo = true, operatorNames, sets: givenSets }: EmitOptions,
): Program {
  const { name, variables, texts, init, next, lowering, actions, uncounted, checkDeadlock } = lowered;
  const formulas = searchFormulas(lowered);
  const hasEffects = formulas.some((formula) => lowering.facts.hasEffects(formula));
  // Side effects make the result depend on the order of evaluation, so they rule out memoization. So does a nondeterministic
  // constant, such as `JavaTime`: the memoizing engine and each worker would evaluate it again.
  const isMemoized =
    memo &&
    !hasEffects &&
    !isNondeterministic({ op: 'and', items: [...formulas, ...lowered.fairness], span: unknownSpan });
  // The states of a trace may be large, but change little from step to step.
  const followsTraces = formulas.some(isQuery);
  const isIncremental = memo && (followsTraces || isStressTest);
  // The query operators only select steps, so no set depends on them.
  const hasOwnEffects = hasEffects && formulas.some((formula) => hasOwnEffect(formula, lowering.facts));
  const sets = new Set(givenSets ?? (isMemoized && next !== undefined ? growingSets([init, next]) : []));
  const readSetContext = { lowering, variables, sets, order: stringOrder(texts) };
  const applied = (isMemoized ? lowered.invariants : []).flatMap(
    ({ body }) => computeReadSet(body, readSetContext, new Set()).applied,
  );
  const write = (generate: (w: CodeWriter) => string): Code => {
    const writer = createWriter({ lowering, variables, sets, texts, memo, isIncremental, followsTraces });
    const text = generate(writer);
    // Drop the cached analysis, which would only take up memory during the search.
    lowering.facts = new StaticAnalysis();
    return assemble(writer, [`return ${text};`], { read: variables.length, write: variables.length });
  };
  const paths = countSteps && !labels && next !== undefined ? labelsIn(next).map(actionPath) : [];
  const actionPaths = [...new Map(paths.map((path) => [path.join(), path])).values()];
  const pathIndices = new Map(actionPaths.map((path, index) => [path.join(), index]));
  const { code, data } = write((w) => engineCode(w, lowered, labels, pathIndices, isMemoized, hasEffects));
  const engine = { name, variables, actions, uncounted, checkDeadlock, ...(countSteps && { actionPaths }) };
  const names = variables.map((variable, index) => `x${index} ${variable}`).join(', ');
  const named = [...lowered.operators.values()].filter((item) => operatorNames?.has(item.name) ?? true);
  let operators: Code | undefined;
  return {
    code: `// ${name}. Variables: ${names}. p0 is x0'; y0 is x0' while it is being computed.\n${code}`,
    data: {
      ...data,
      engine,
      texts,
      isMemoized,
      cachesMembership: memo && !hasOwnEffects,
      isIncremental,
      isInitPure: !formulasIn(init).some((formula) => contains(formula, hasSideEffect)),
      sets: [...sets],
      functions: applied.map(({ variable }) => variable),
      viewVariables:
        isMemoized && lowered.view ? tupleVariables(lowered.view.body, lowering.facts) : undefined,
      get operators() {
        return (operators ??= write((w) =>
          arrayCode(named.flatMap((item) => operatorCode(w, item, isMemoized, named))),
        ));
      },
    } satisfies ProgramData,
  };
}

/** The variables of a possibly nested tuple. Undefined if it has any other component. */
function tupleVariables(formula: Formula, analysis: StaticAnalysis): readonly number[] | undefined {
  if (formula.op === 'variable') return [formula.index];
  if (formula.op === 'call' && formula.arguments.length === 0 && !analysis.isRecursive(formula.definition))
    return tupleVariables(formula.definition.body, analysis);
  if (formula.op !== 'tuple') return undefined;
  const parts = subformulas(formula).map((part) => tupleVariables(part, analysis));
  return parts.every((part) => part !== undefined) ? parts.flat() : undefined;
}

/** The generic traversal of plans works on any object that contains formulas. */
function formulasIn(root: object): readonly Formula[] {
  return [...subformulas(root as Plan), ...subplans(root as Plan).flatMap(formulasIn)];
}

function hasSideEffect(formula: Formula): boolean {
  return formula.op === 'builtin' && operations.get(formula.name)?.hasEffects === true;
}

function isQuery(formula: Formula): boolean {
  return formula.op === 'builtin' && queryOperations.some(([name]) => name === formula.name);
}

function hasOwnEffect(formula: Formula, analysis: StaticAnalysis): boolean {
  return isQuery(formula)
    ? subformulas(formula).some((operand) => hasOwnEffect(operand, analysis))
    : analysis.hasEffects(formula);
}

/** The formulas that the search evaluates. */
function searchFormulas(lowered: Lowered): readonly Formula[] {
  const { init, next, invariants, constraints, actionConstraints, properties, view } = lowered;
  return [init, next ?? [], invariants, constraints, actionConstraints, properties, view ?? []]
    .flat()
    .flatMap(formulasIn);
}

/** The code of the object that the engine is built from. */
function engineCode(
  w: CodeWriter,
  lowered: Lowered,
  labels: boolean,
  pathIndices: ReadonlyMap<string, number>,
  isMemoized: boolean,
  hasEffects: boolean,
): string {
  const { init, next, invariants, properties, view, symmetry } = lowered;
  const probes = lowered.probes?.filter(({ temporal }) => temporal.length === 0);
  const actionIndices = new Map(lowered.actions.map(({ name }, index) => [name, index]));
  const onState: PlanContext['onState'] = (out, label) => {
    const labelCode = ({ action, parameters }: PlanLabel): string => {
      const tuple = [String(actionIndices.get(action)), ...parameters.map((item) => out.concrete(item))];
      return out.call('wordOf', out.call('tupleOf', arrayCode(tuple)));
    };
    const path = (label && pathIndices.get(actionPath(label).join())) ?? -1;
    const text = labels && label !== undefined ? labelCode(label) : String(-2 - path);
    out.push(
      ...w.variables.map((_, index) => `write${index}(${assignedPrefix(out)}${index});`),
      `emit(${text});`,
    );
  };
  const initCode = w.function(['emit', 'loops'], (inner) => {
    inner.push(...declarationCode(w.state('x')));
    const out = inner.with({ states: { now: 'x', next: undefined }, out: inner.out });
    writePlan({ w: out, onState, loops: 'loops' }, init);
    return undefined;
  });
  const withChecks = (item: Named): string =>
    named(item, isMemoized ? { tests: checksCode(w, item.body) } : {});
  const named = ({ name, body }: Named, extraFields = {}): string =>
    objectCode({ name: JSON.stringify(name), holds: w.predicate(body), ...extraFields });
  const all = (list: readonly Named[]): string => arrayCode(list.map((item) => named(item)));
  return objectCode({
    init: initCode,
    leaves:
      next &&
      w.function(['add'], (inner) => {
        if (isMemoized) writeLeaves(inner, withConstantRanges(next, init, inner), { onState }, leafMemoCode);
        else writeLeaves(inner, next, { onState }, undefined);
      }),
    invariants: arrayCode(invariants.map(withChecks)),
    constraints: arrayCode(lowered.constraints.map(withChecks)),
    actionConstraints: all(lowered.actionConstraints),
    assumptions: all(lowered.assumptions),
    properties: arrayCode(properties.map((item) => propertyCode(w, item, isMemoized))),
    possibilities: possibilitiesCode(w, lowered),
    probes:
      probes &&
      w.function([], (inner) => arrayCode(probes.map((item) => propertyCode(inner, item, isMemoized)))),
    view: view && w.stateFunction((inner) => inner.concrete(view.body)),
    symmetry: symmetry && w.thunk(symmetry.body),
    behaviour: temporalFormulasCode(w, lowered),
    hasEffects,
  });
}

/** They are evaluated after the search, when a side effect would have the wrong value. */
function possibilitiesCode(w: CodeWriter, { possibilities }: Lowered): string | undefined {
  const items = possibilities
    ?.filter(({ body }) => !w.analysis.hasEffects(body))
    .map(({ name, body, isAction }) =>
      objectCode({ name: JSON.stringify(name), holds: w.predicate(body), isAction }),
    );
  return items && arrayCode(items);
}

function checksCode(w: CodeWriter, formula: Formula): string {
  return w.function(['add', 'each'], (inner) => {
    writeChecks(inner, formula);
  });
}

function propertyCode(w: CodeWriter, property: Property, isMemoized: boolean): string {
  const { name, initial, always, steps, span } = property;
  const all = (items: readonly Formula[]): Formula => ({ op: 'and', items, span });
  const boxed = steps.map((step): Formula => ({ op: 'or', items: [step.action, step.unchanged], span }));
  // A subscript with every variable excuses only stuttering, and would make each step a key of its own.
  const coversState = ({ unchanged }: Property['steps'][number]): boolean =>
    unchanged.op === 'unchanged' &&
    new Set(tupleVariables(unchanged.of, w.analysis)).size === w.variables.length;
  const unlessStuttering = steps.every(coversState) ? steps.map(({ action }) => action) : boxed;
  return objectCode({
    name: JSON.stringify(name),
    initial: w.predicate(all(initial)),
    always: always.length === 0 ? undefined : w.predicate(all(always)),
    step: steps.length === 0 ? undefined : w.predicate(all(boxed)),
    ...(isMemoized ? { tests: checksCode(w, all(always)), terms: termsCode(w, all(unlessStuttering)) } : {}),
  });
}

/** For a definition such as `Inv == TypeOK /\ Agreement`, the names of its conjuncts, if all of them are in `operators`. */
function namedConjuncts(
  { analysis }: CodeWriter,
  { parameters, body }: Definition,
  operators: readonly LoweredOperator[],
): readonly string[] | undefined {
  if (parameters.length > 0 || body.op !== 'and') return undefined;
  const names = body.items.map((item) => {
    if (item.op !== 'call' || item.arguments.length > 0 || item.enters !== undefined) return undefined;
    const { definition } = item;
    if (!analysis.isBoolean(item) || analysis.isRecursive(definition)) return undefined;
    return operators.find(
      ({ name, definition: getDefinition }) => name === definition.name && getDefinition() === definition,
    )?.name;
  });
  return names.every((name) => name !== undefined) ? names : undefined;
}

/** The code of an operator that can be looked up by name. Empty if the operator is not supported. */
function operatorCode(
  w: CodeWriter,
  { name, formals, definition: getDefinition }: LoweredOperator,
  isMemoized: boolean,
  all: readonly LoweredOperator[],
): readonly string[] {
  try {
    const formula = callWithArrayArguments(w, getDefinition());
    const value = w.stateFunction((inner) => inner.value(formula), ['from', 'at', 'v']);
    const parameters = new Set(
      formula.arguments.flatMap((item) => (item.op === 'local' ? [item.local] : [])),
    );
    const conjuncts = isMemoized ? namedConjuncts(w, formula.definition, all) : undefined;
    const reads =
      isMemoized && !conjuncts && w.function(['v'], (inner) => readSetCode(inner, formula, parameters));
    return [
      objectCode({
        name: JSON.stringify(name),
        formals: JSON.stringify(formals),
        value,
        ...(reads && { reads }),
        ...(conjuncts && { conjuncts: JSON.stringify(conjuncts) }),
      }),
    ];
  } catch (error) {
    if (error instanceof InputError) return [];
    throw error;
  }
}
