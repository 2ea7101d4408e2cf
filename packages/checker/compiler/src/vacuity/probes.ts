// Vacuity detection by mutation: a check passes vacuously if it still holds with a part of it replaced by FALSE. Such a
// mutant is a *probe*, and a violation of a probe is a *witness* that the part matters.
import { lazily } from '../cache.js';
import { contains } from '../ir/analysis.js';
import { evidentTruth } from '../ir/evident-truth.js';
import { builtin, constant, type Formula, newLocal } from '../ir/formula.js';
import type { Lowered, Property } from '../ir/model.js';
import { reachableFormulas } from '../ir/used-formulas.js';
import type { Lowering } from '../lower/environment.js';
import { splitProperty, withUsedDefinitions } from '../lower/specification.js';
import { asFormula, type Condition, conditionsOf, isBuiltin, isWrittenBoolean } from './conditions.js';
import { misplacedInvariant, withoutAbstractInit } from './state-predicates.js';
import { changedBy } from './switched-off.js';
import { misspellings } from './unknown-strings.js';

/** A property that the model should violate. */
export interface Probe extends Property {
  readonly check: { readonly kind: 'invariant' | 'property'; readonly name: string };
  readonly role: Condition['role'] | 'abstract step' | 'subscript' | 'state predicate';
  /** The condition, the abstract next-state relation, the subscript or the state predicate. */
  readonly subject: Formula;
  /** The value that a witness gives the condition. */
  readonly needed?: boolean;
  /** Whether the check cannot fail at all without a witness. Otherwise the lack of one is only suspicious. */
  readonly isDecisive?: boolean;
  /** Whether the condition is a state predicate outside any `[]`, and so is about the first state. */
  readonly isInitial?: boolean;
  /** The probe of the enclosing conditions. If that has no witness, this one cannot have any. */
  readonly parent: string | undefined;
  readonly misspelling?: () => string | undefined;
}

/** A conjunct of a check. */
interface Part {
  readonly check: Probe['check'];
  readonly root: Formula;
  readonly isWhole: boolean;
  readonly isRefinement?: boolean;
}

/** The signs that a condition can occur in no model of the specification, and not merely in no correct one. */
interface Signs {
  readonly misspellingIn: ReturnType<typeof misspellings>;
  /** Whether a formula reads variables, but none that any action changes. */
  readonly isFrozen: (formula: Formula) => boolean;
}

/** Each one is compiled. */
const maxConditionsPerPart = 100;

/** The probes of a model. Those that share a name need only one witness between them. */
export function vacuityProbes(lowered: Lowered): readonly Probe[] {
  const { properties, lowering } = lowered;
  const parts = partsOfChecks(lowered);
  const changed = lazily(() => new Set(lowered.next && changedBy(lowered.next)));
  const signs: Signs = {
    misspellingIn: misspellings(
      lowered,
      parts.map(({ root }) => root),
    ),
    isFrozen(formula) {
      const { now, next } = lowering.facts.reads(formula);
      return now.size > 0 && [...now, ...next].every((variable) => !changed().has(variable));
    },
  };
  return [
    ...properties.flatMap((property) => stepProbes(property, lowering, signs)),
    ...properties.flatMap((property) => predicateProbes(property, lowered)),
    ...parts.flatMap((part) => conditionProbes(part, lowering, signs)),
    // A second evaluation would repeat a side effect.
  ].filter((probe) => conjunctsOf(probe).every((part) => !lowering.facts.hasEffects(part)));
}

/** The checks that hold by their form alone, as `TRUE` and `P => TRUE` do. */
export function tautologies(lowered: Lowered): readonly Pick<Part, 'check' | 'root'>[] {
  // A constant that switches a check off is no mistake.
  const hasSwitch = (formula: Formula): boolean =>
    formula.op === 'call'
      ? hasSwitch(formula.definition.body)
      : contains(formula, (part) => {
          const isNamed = part.op === 'call' || (part.op === 'constant' && !isWrittenBoolean(part));
          return isNamed && evidentTruth(part) !== undefined && lowered.lowering.facts.isConstant(part);
        });
  // `PrintT(x) \/ TRUE` is listed for its effect, and an Assert can fail.
  const hasEffects = (formula: Formula): boolean =>
    lowered.lowering.facts.hasEffects(formula) || contains(formula, (part) => isBuiltin(part, 'Assert'));
  return partsOfChecks(lowered).filter(
    ({ root, isWhole, isRefinement }) =>
      isWhole &&
      isRefinement !== true &&
      evidentTruth(root) === true &&
      !hasSwitch(root) &&
      !hasEffects(root),
  );
}

function conjunctsOf({ initial, always, steps, temporal }: Omit<Property, 'name'>): readonly Formula[] {
  return [...initial, ...always, ...steps.map(({ action }) => action), ...temporal];
}

function partsOfChecks({ invariants, properties }: Lowered): readonly Part[] {
  return [
    ...invariants.map(
      ({ name, body }): Part => ({ check: { kind: 'invariant', name }, root: body, isWhole: true }),
    ),
    ...properties.flatMap((property) =>
      conjunctsOf({ ...property, initial: [] }).map(
        (root): Part => ({
          check: { kind: 'property', name: property.name },
          root,
          isWhole: conjunctsOf(property).length === 1,
          isRefinement: property.steps.some((step) => refines(property, step)),
        }),
      ),
    ),
  ];
}

/** The parts of a property that has this one conjunct. */
function partsOf(body: Formula, isTemporal: boolean, { facts }: Lowering): Omit<Property, 'name'> {
  const { span } = body;
  const none = { span, initial: [], always: [], steps: [], temporal: [] };
  if (isTemporal) return { ...none, temporal: [body] };
  if (facts.reads(body).next.size === 0) return { ...none, always: [body] };
  return { ...none, steps: [{ action: body, unchanged: constant(false, span), span, within: undefined }] };
}

/** `[]P` for a property P that is a state predicate. Unlike the others, the model should not violate it. */
function predicateProbes(property: Property, lowered: Lowered): readonly Probe[] {
  const subject = misplacedInvariant(property, lowered);
  if (subject === undefined) return [];
  const always = property.initial.flatMap((part) => withoutAbstractInit(part, lowered.lowering));
  const check = { kind: 'property', name: property.name } as const;
  const name = `[]${property.name}`;
  return [
    { ...property, initial: [], always, name, check, role: 'state predicate', subject, parent: undefined },
  ];
}

type Step = Property['steps'][number];

const sidesOf = ({ action, unchanged }: Step): readonly [Formula, Formula] =>
  unchanged.op === 'constant' ? splitBox(action) : [action, unchanged];

function refines({ initial }: Property, step: Step): boolean {
  const [action] = sidesOf(step);
  return (
    initial.length > 0 ||
    step.within?.includes('!') === true ||
    (action.op === 'call' && action.enters !== undefined)
  );
}

/** `[][FALSE]_v` for each `[][A]_v`, unless A itself may say that v never changes. */
function stepProbes(property: Property, lowering: Lowering, { isFrozen }: Signs): readonly Probe[] {
  const { name, steps } = property;
  return steps.flatMap((step, index): readonly Probe[] => {
    const [action, body] = sidesOf(step);
    const check = { kind: 'property', name } as const;
    const probe = { ...partsOf(body, false, lowering), name: `${name} ${index}`, check, parent: undefined };
    if (refines(property, step))
      return forbidsSteps(action) ? [] : [{ ...probe, role: 'abstract step', subject: action }];
    const { next: subscript } = lowering.facts.reads(body);
    const { next: constrained } = lowering.facts.reads(action);
    if (
      constrained.size === 0
        ? forbidsSteps(action)
        : [...constrained].some((variable) => subscript.has(variable))
    )
      return [];
    const isDecisive = constrained.size > 0 && isFrozen(body) && conjunctsOf(property).length === 1;
    return [{ ...probe, role: 'subscript', subject: body, isDecisive }];
  });
}

/** Splits `\A x \in S : [A]_v` into A and `\A x \in S : UNCHANGED v`. */
function splitBox(formula: Formula): readonly [Formula, Formula] {
  if (formula.op !== 'forall' && formula.op !== 'let')
    return (formula as Formula<'and' | 'or'>).items as [Formula, Formula];
  const [action, body] = splitBox(formula.body);
  return [action, formula.op === 'let' ? withUsedDefinitions(formula, body) : { ...formula, body }];
}

/** Whether an action has the form `FALSE`, `UNCHANGED v` or `v' = v`. */
function forbidsSteps(action: Formula): boolean {
  return (
    action.op === 'unchanged' || evidentTruth(action) === false || /^(\w+)'\s*=\s*\1$/.test(action.span.text)
  );
}

/** The formula that says that a condition never occurs. */
function denial(condition: Condition, lowering: Lowering): Formula {
  const { formula, role, position } = condition;
  const { span } = formula;
  const never = constant(false, span);
  if (role !== 'range') return position.wrap(builtin('=>', [asFormula(condition), never], span));
  const bounds = [{ locals: [newLocal(lowering, 'element')], tuple: false, set: formula, span }];
  return position.wrap({ op: 'forall', bounds, body: never, span });
}

/** Whether a violation needs something to be the case, such as `pc = "cs"`, as opposed to something to fail. */
const isEvent = ({ formula, needed }: Condition): boolean => needed !== isBuiltin(formula, '#', '\\notin');

/** Whether a condition can occur in no model of the specification. Any other may be absent because the check forbids it. */
function isImpossible(condition: Condition, { misspellingIn, isFrozen }: Signs): boolean {
  const { role, formula } = condition;
  if (role === 'range') return isFrozen(formula);
  return role === 'comparison' && isEvent(condition) && misspellingIn(formula) !== undefined;
}

/** Whether a correct model is expected to have a witness. */
const isExpected = ({ role, position }: Condition): boolean =>
  role === 'goal' || role === 'implicit premise' || (role === 'range' && !position.hasAlternative);

function conditionProbes(
  { check, root, isWhole, isRefinement = false }: Part,
  lowering: Lowering,
  signs: Signs,
): readonly Probe[] {
  const { facts } = lowering;
  const isTemporal = facts.isTemporal(root);
  const nameOf = ({ formula: { span }, role, needed }: Condition): string =>
    `${check.kind} ${check.name} ${span.file}:${span.line}:${span.column} ${role} ${needed}`;
  const probeOf = (condition: Condition, body = denial(condition, lowering)): Probe => {
    const { formula: subject, role, needed, position } = condition;
    return {
      ...partsOf(body, isTemporal, lowering),
      name: nameOf(condition),
      check,
      role,
      subject,
      needed,
      isInitial: isTemporal && !facts.isTemporal(body),
      parent: position.premise && nameOf(position.premise),
      misspelling: () => reachableFormulas([subject]).map(signs.misspellingIn).find(Boolean),
    };
  };
  const conditions = conditionsOf(root, lowering, isRefinement);
  const premises = conditions.filter(({ role }) => role === 'premise');
  const guards = premises.flatMap(({ position }) => position.premise ?? []);
  const contexts = new Map<Condition['position']['wrap'], Probe>();
  const others = conditions
    .filter(({ role }) => role !== 'implicit premise' || check.kind === 'invariant')
    .filter((condition) => isExpected(condition) || isImpossible(condition, signs))
    .slice(0, maxConditionsPerPart)
    .flatMap((condition): readonly Probe[] => {
      const { role, position } = condition;
      const probe = onStates(probeOf(condition), lowering);
      // The property itself may skip a large `\E`, but a probe could not.
      const isSlow = probe.steps.some(({ action }) => contains(action, ({ op }) => op === 'exists'));
      if (probe.temporal.length > 0 || isSlow) return [];
      const context = contexts.getOrInsertComputed(position.wrap, (): Probe => {
        const reached = probeOf(condition, position.wrap(constant(false, root.span)));
        return { ...onStates(reached, lowering), role: 'guard', name: `${probe.name} reached` };
      });
      const isCertain = role === 'goal' ? probe.isInitial === true : isImpossible(condition, signs);
      return [{ ...probe, parent: context.name, isDecisive: isWhole && position.isWhole && isCertain }];
    });
  return [
    ...Array.from(new Set([...premises, ...guards]), (item) => probeOf(item)),
    ...others,
    ...contexts.values(),
  ];
}

/** Splits a temporal probe, because a witness among the states is much cheaper to find than a fair behaviour. */
function onStates(probe: Probe, lowering: Lowering): Probe {
  const [body] = probe.temporal;
  if (body === undefined || lowering.facts.reads(body).next.size > 0) return probe;
  return { ...probe, ...splitProperty({ name: probe.name, body }, { ...lowering, count: () => undefined }) };
}
