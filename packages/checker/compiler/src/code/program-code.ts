import { InputError } from '@synod/tla';
import { Facts } from '../formula/facts.js';
import { changingStep, type Formula } from '../formula/formula.js';
import type { Lowered, LoweredOperator, Named, Property } from '../formula/lower-specification.js';
import { bodyOf } from '../formula/place.js';
import { unsupportedAt } from '../parse/syntax.js';
import type { Engine, Temporal } from '../run/engine.js';
import { type Plan, type PlanLabel, partsOf, subplans } from '../steps/step-plan.js';
import { growingSets, readsOf } from '../steps/step-reads.js';
import { textOrder } from '../values/store.js';
import { writeParts } from './collections.js';
import { useOfValues } from './definition-code.js';
import { assignedIn, type PlanWriter, writeLeaves, writePlan } from './plan-code.js';
import { readsText, termsText, writeTests } from './remembered.js';
import { newWriter } from './value-code.js';
import { type Code, type CodeData, codeOf, declaring, listOf, objectOf, type Writer } from './writer.js';

/** A specification as JavaScript, and its data. Both can be sent to a worker thread. */
export interface Program {
  /** Where a program was made for several ways to hold states, which it is for. */
  readonly tier: 'values' | 'packed';
  /** The generated JavaScript, for people too. */
  readonly code: string;
  readonly data: unknown;
}

/** The data of a program, beside its code. */
export interface ProgramData extends CodeData, Pick<Lowered, 'texts'> {
  readonly engine: Pick<Engine, 'name' | 'variables' | 'actions' | 'uncounted' | 'checkDeadlock'>;
  /** Whether the code has the read sets of its actions and checks. */
  readonly isMemoized: boolean;
  /** The variables that are growing sets. */
  readonly sets: readonly number[];
  /** The variables that invariants apply as functions. */
  readonly functions: readonly number[];
  /** The operators that can be asked for by their names. They are written when one is, or when the program is copied to a thread. */
  readonly operators: Code;
}

export interface EmitOptions {
  /** Whether steps are labelled with their action and its parameters. */
  readonly labels: boolean;
  /** Whether results are memoized by read set. The default is true. */
  readonly memo?: boolean | undefined;
}

/**
 * A specification as JavaScript: plans become nested loops, definitions functions.
 *
 * @throws InputError if it needs what is not supported
 */
export function emitProgram(lowered: Lowered, { labels, memo = true }: EmitOptions): Program {
  const { name, variables, texts, init, next, lowering, actions, uncounted, checkDeadlock } = lowered;
  const effects = hasEffects(lowered);
  // Of others, states that count as one are kept as they are met, and nothing is remembered of parts of states.
  const isRemembered = memo && !effects && lowered.view === undefined && lowered.symmetry === undefined;
  const sets = isRemembered && next !== undefined ? growingSets([init, next]) : new Set<number>();
  const reader = { lowering, variables, sets, order: textOrder(texts) };
  const applied = (isRemembered ? lowered.invariants : []).flatMap(
    ({ body }) => readsOf(body, reader, new Set()).applied,
  );
  const write = (textOf: (w: Writer) => string): Code => {
    const own = newWriter({ lowering, variables, sets, texts, memo });
    const text = textOf(own);
    // While states are explored, this would only fill the memory.
    lowering.facts = new Facts();
    return codeOf(own, [`return ${text};`], { read: variables.length, write: variables.length });
  };
  const { code, data } = write((w) => mainText(w, lowered, labels, isRemembered, effects));
  const engine = { name, variables, actions, uncounted, checkDeadlock };
  const names = variables.map((variable, index) => `x${index} ${variable}`).join(', ');
  let operators: Code | undefined;
  return {
    tier: 'values',
    code: `// ${name}: its variables are ${names}; p0 is x0', and so is y0 while it is found.\n${code}`,
    data: {
      ...data,
      engine,
      texts,
      isMemoized: isRemembered,
      sets: [...sets],
      functions: applied.map(({ variable }) => variable),
      get operators() {
        return (operators ??= write((w) =>
          listOf([...lowered.operators.values()].flatMap((one) => operatorText(w, one, isRemembered))),
        ));
      },
    } satisfies ProgramData,
  };
}

/** Whether it matters how often something is evaluated while exploring: it prints, or gives another value each time. */
function hasEffects(lowered: Lowered): boolean {
  const { facts } = lowered.lowering;
  const { init, next, invariants, constraints, actionConstraints, properties, view } = lowered;
  // What has formulas in it is looked through as a plan is.
  const formulasIn = (whole: object): readonly Formula[] => [
    ...partsOf(whole as Plan),
    ...subplans(whole as Plan).flatMap(formulasIn),
  ];
  return [init, next ?? [], invariants, constraints, actionConstraints, properties, view ?? []]
    .flat()
    .some((whole) => formulasIn(whole).some((formula) => facts.hasEffects(formula)));
}

/** The parts of the engine: the functions that it calls, with their names. */
function mainText(
  w: Writer,
  lowered: Lowered,
  labels: boolean,
  isRemembered: boolean,
  effects: boolean,
): string {
  const { init, next, invariants, properties, view, symmetry } = lowered;
  const numbers = new Map(lowered.actions.map(({ name }, index) => [name, index]));
  const found: PlanWriter['found'] = (own, label) => {
    const labelText = ({ action, parameters }: PlanLabel): string => {
      const tuple = [String(numbers.get(action)), ...parameters.map((one) => own.stored(one))];
      return own.run('wordOf', own.run('tupleOf', listOf(tuple)));
    };
    const text = labels && label !== undefined ? labelText(label) : '-1';
    own.push(
      ...w.variables.map((_, index) => `write${index}(${assignedIn(own)}${index});`),
      `emit(${text});`,
    );
  };
  const start = w.function(['emit'], (inner) => {
    inner.push(...declaring(w.state('x')));
    const own = inner.with({ at: { now: 'x', next: undefined }, out: inner.out });
    writePlan({ w: own, found }, init);
    return undefined;
  });
  const named = ({ name, body }: Named, more = {}): string =>
    objectOf({ name: JSON.stringify(name), holds: w.predicate(body), ...more });
  const all = (list: readonly Named[]): string => listOf(list.map((one) => named(one)));
  const viewed = view && w.ofStates((inner) => inner.run('toTla', inner.value(view.body)));
  return objectOf({
    init: w.run('within', start),
    leaves:
      next &&
      w.function(['add'], (inner) => {
        writeLeaves(inner, next, found, isRemembered ? readsText : () => 'undefined');
      }),
    invariants: listOf(
      invariants.map((one) => named(one, isRemembered ? { tests: testsText(w, one.body) } : {})),
    ),
    constraints: all(lowered.constraints),
    actionConstraints: all(lowered.actionConstraints),
    assumptions: all(lowered.assumptions),
    properties: listOf(properties.map((one) => propertyText(w, one, isRemembered))),
    view: viewed && w.run('within', viewed),
    symmetry: symmetry && w.later(symmetry.body),
    behaviour: behaviourText(w, lowered),
    hasEffects: effects,
  });
}

function testsText(w: Writer, formula: Formula): string {
  return w.function(['add', 'each'], (inner) => {
    writeTests(inner, formula);
  });
}

function propertyText(w: Writer, property: Property, isRemembered: boolean): string {
  const { name, initial, always, steps, span } = property;
  const all = (items: readonly Formula[]): Formula => ({ op: 'and', items, span });
  const ways = steps.map((step): Formula => ({ op: 'or', items: [step.action, step.unchanged], span }));
  return objectOf({
    name: JSON.stringify(name),
    initial: w.predicate(all(initial)),
    always: always.length === 0 ? undefined : w.predicate(all(always)),
    step: steps.length === 0 ? undefined : w.predicate(all(ways)),
    ...(isRemembered ? { tests: testsText(w, all(always)), terms: termsText(w, steps) } : {}),
  });
}

/** An operator that can be asked for by its name; nothing if it is not supported. */
function operatorText(
  w: Writer,
  { name, formals, definition: lower }: LoweredOperator,
  isRemembered: boolean,
): readonly string[] {
  try {
    const formula = useOfValues(w, lower());
    const value = w.ofStates((inner) => inner.value(formula), ['from', 'at', 'v']);
    const given = new Set(formula.arguments.flatMap((one) => (one.op === 'local' ? [one.local] : [])));
    const reads = isRemembered && w.function(['v'], (inner) => readsText(inner, formula, given));
    return [
      objectOf({
        name: JSON.stringify(name),
        formals: JSON.stringify(formals),
        value,
        ...(reads && { reads }),
      }),
    ];
  } catch (error) {
    if (error instanceof InputError) return [];
    throw error;
  }
}

/**
 * The text of the formulas about behaviours: the specification's fairness, and what properties say beyond single steps. They are made
 * when they are asked for. `atom` numbers the tests of states and steps in them.
 */
function behaviourText(w: Writer, { fairness, properties }: Lowered): string {
  return w.function(['atom'], (inner) => {
    const liveness = properties.flatMap(({ name, temporal }) => {
      const [first, second] = temporal;
      if (first === undefined) return [];
      const formula: Formula = second ? { op: 'and', items: temporal, span: first.span } : first;
      return [objectOf({ name: JSON.stringify(name), formula: temporalText(inner, formula) })];
    });
    const given = fairness.map((one) => temporalText(inner, one));
    return objectOf({ fairness: listOf(given), liveness: listOf(liveness) });
  });
}

/** Puts the definitions of the LETs around it to a formula. */
type Close = (inner: Formula) => Formula;

function temporalText(w: Writer, formula: Formula, close: Close = (inner) => inner): string {
  const { span } = formula;
  const inner = (part: Formula): string => temporalText(w, part, close);
  const node = (type: Temporal['type'], fields: Readonly<Record<string, string>>): string =>
    objectOf({ type: JSON.stringify(type), ...fields, span: w.span(span) });
  const not = (of: string): string => node('not', { of });
  const all = (type: 'and' | 'or', items: readonly string[]): string => node(type, { items: listOf(items) });
  const choice = (condition: string, yes: string, no: string): string => {
    const name = w.named(condition);
    return all('or', [all('and', [name, yes]), all('and', [not(name), no])]);
  };
  if (!w.facts.isTemporal(formula)) {
    const isStep = w.facts.reads(close(formula)).next.size > 0;
    const isAngle = formula.op === 'and' && isChangingStep(formula);
    const atom = `atom(${w.predicate(close(isAngle ? subscriptFirst(formula) : formula))})`;
    return node(isStep ? 'step' : 'state', { atom });
  }
  switch (formula.op) {
    case 'always':
    case 'eventually':
      return node(formula.op, { of: inner(formula.of) });
    case 'fair': {
      // Steps of the action that change the subscript, and whether one is possible.
      const step = changingStep(formula.action, formula.subscript, span);
      const taken = close(subscriptFirst(step));
      const tests = [w.predicate(taken), w.predicate({ op: 'enabled', action: close(step), span })];
      return node('fair', { kind: JSON.stringify(formula.kind), atom: `atom(${tests.join(', ')})` });
    }
    case 'and':
    case 'or':
      return all(formula.op, formula.items.map(inner));
    case 'builtin': {
      const [left, right] = formula.arguments as [Formula, Formula];
      if (formula.name === '~') return not(inner(left));
      if (formula.name === '=>') return all('or', [not(inner(left)), inner(right)]);
      if (formula.name !== '<=>') break;
      const [first, second] = [inner(left), w.named(inner(right))];
      return choice(first, second, not(second));
    }
    case 'forall':
    case 'exists':
      return all(formula.op === 'forall' ? 'and' : 'or', [`...${instances(w, formula, close)}`]);
    case 'let': {
      const { definitions, body } = formula;
      return temporalText(w, body, (part) => close({ op: 'let', definitions, body: part, span: part.span }));
    }
    case 'call':
      return inner(bodyOf(formula.definition, formula.arguments, w.lowering));
    case 'if':
      return choice(inner(formula.condition), inner(formula.consequent), inner(formula.alternative));
    default:
  }
  throw unsupportedAt(`\`${span.text}\` within a formula about behaviours`, span);
}

/** A list with a formula for each element: the sets are constant. */
function instances(w: Writer, { bounds, body, span }: Formula<'forall' | 'exists'>, close: Close): string {
  const sets = bounds.map((bound) => {
    const set = close(bound.set);
    const { now, next } = w.facts.reads(set);
    if (now.size + next.size === 0) return { ...bound, locals: bound.locals.toReversed(), set };
    const what = `\`${set.span.text}\`, a set that changes, in a formula about behaviours`;
    throw unsupportedAt(what, span);
  });
  // The last name varies fastest here.
  return writeParts(w, { op: 'map', bounds: sets.toReversed(), body, span }, (inner, part) =>
    temporalText(inner, part, close),
  );
}

/** Whether a conjunction has the form of `<<A>>_v`. */
function isChangingStep({ items }: Formula<'and' | 'or'>): boolean {
  const [, last] = items;
  return (
    items.length === 2 && last?.op === 'builtin' && last.name === '~' && last.arguments[0]?.op === 'unchanged'
  );
}

/** Tests the subscript of `<<A>>_v` before the action, as TLC does: the action may be undefined on a stuttering step. */
function subscriptFirst(step: Formula<'and' | 'or'>): Formula {
  return { ...step, items: step.items.toReversed() };
}
