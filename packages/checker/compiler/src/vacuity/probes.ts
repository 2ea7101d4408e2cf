// Vacuity detection by mutation: a check passes vacuously if it still holds with a part of it replaced by FALSE. Such a
// mutant is a *probe*, and a violation of a probe is a *witness* that the part matters.
import { getOrCompute } from '../cache.js';
import { contains } from '../ir/analysis.js';
import { evidentTruth } from '../ir/evident-truth.js';
import { builtin, constant, type Formula, isLibrary } from '../ir/formula.js';
import type { Lowered, Property } from '../ir/model.js';
import { inlineCall } from '../ir/substitute.js';
import type { Lowering } from '../lower/environment.js';
import { withUsedDefinitions } from '../lower/specification.js';

/** A property that the model should violate. */
export interface Probe extends Property {
  readonly check: { readonly kind: 'invariant' | 'property'; readonly name: string };
  /** A `guard` is a premise that may well be false throughout a model: a constant, or the condition of an IF. */
  readonly role: 'premise' | 'guard' | 'abstract step';
  /** The premise, or the abstract next-state relation. */
  readonly subject: Formula;
  /** Whether the premise is a state predicate outside any `[]`, and so is about the first state. */
  readonly isInitial?: boolean;
  /** The probe of the enclosing premise. If that has no witness, this one cannot have any. */
  readonly parent: string | undefined;
}

/** Where a subformula occurs in a check. */
interface Position {
  /** Puts a formula in the subformula's place, and drops the other conjuncts. */
  readonly wrap: (inner: Formula) => Formula;
  readonly parent?: string;
}

/** Definitions can expand exponentially. */
const maxInlinedCalls = 500;

/** The probes of a model's invariants and properties. Those that share a name need only one witness between them. */
export function vacuityProbes({ invariants, properties, lowering }: Lowered): readonly Probe[] {
  return [
    ...invariants.flatMap(({ name, body }) => premiseProbes({ kind: 'invariant', name }, body, lowering)),
    ...properties.flatMap((property) => {
      const { name, always, steps, temporal } = property;
      const parts = [...always, ...steps.map(({ action }) => action), ...temporal];
      return [
        ...stepProbes(property, lowering),
        ...parts.flatMap((part) => premiseProbes({ kind: 'property', name }, part, lowering)),
      ];
    }),
  ].filter(({ always, steps, temporal }) =>
    // A second evaluation would repeat a side effect.
    [...always, ...steps.map(({ action }) => action), ...temporal].every(
      (part) => !lowering.facts.hasEffects(part),
    ),
  );
}

/** The parts of a property that has this one conjunct. */
function partsOf(body: Formula, isTemporal: boolean, { facts }: Lowering): Omit<Property, 'name'> {
  const { span } = body;
  const none = { span, initial: [], always: [], steps: [], temporal: [] };
  if (isTemporal) return { ...none, temporal: [body] };
  if (facts.reads(body).next.size === 0) return { ...none, always: [body] };
  return { ...none, steps: [{ action: body, unchanged: constant(false, span), span, within: undefined }] };
}

/** `[][FALSE]_v` for each `[][Next]_v` of a refinement. Another action property may mean that v never changes. */
function stepProbes({ name, initial, steps }: Property, lowering: Lowering): readonly Probe[] {
  return steps.flatMap(({ action, unchanged, within }, index): readonly Probe[] => {
    const [subject, body] = unchanged.op === 'constant' ? splitBox(action) : [action, unchanged];
    const isRefinement =
      initial.length > 0 ||
      within?.includes('!') === true ||
      (subject.op === 'call' && subject.enters !== undefined);
    if (!isRefinement || forbidsSteps(subject)) return [];
    const parts = partsOf(body, false, lowering);
    return [
      {
        ...parts,
        name: `${name} ${index}`,
        check: { kind: 'property', name },
        role: 'abstract step',
        subject,
        parent: undefined,
      },
    ];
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

const isImplication = (formula: Formula): boolean => formula.op === 'builtin' && formula.name === '=>';

/** `P => FALSE` for each `P => Q` that the check requires. One under `~`, `\/` or `\E` is not required. */
function premiseProbes(check: Probe['check'], root: Formula, lowering: Lowering): readonly Probe[] {
  const { facts } = lowering;
  const probes: Probe[] = [];
  const isRelevant = new Map<Formula, boolean>();
  let inlinedCalls = 0;
  const isTemporal = facts.isTemporal(root);
  const assume = (subject: Formula, role: Probe['role'], position: Position, branch = ''): Position => {
    const { wrap, parent } = position;
    const { span } = subject;
    const name = `${check.kind} ${check.name} ${span.file}:${span.line}:${span.column} ${branch}`;
    const implies = (inner: Formula): Formula => wrap(builtin('=>', [subject, inner], span));
    const body = implies(constant(false, span));
    const isInitial = isTemporal && !facts.isTemporal(body);
    probes.push({ ...partsOf(body, isTemporal, lowering), isInitial, name, check, role, subject, parent });
    return { wrap: implies, parent: name };
  };
  const visit = (formula: Formula, position: Position): void => {
    if (!getOrCompute(isRelevant, formula, () => contains(formula, isImplication))) return;
    const { span } = formula;
    const enter = (part: Formula, around: Position['wrap']): void =>
      visit(part, { ...position, wrap: (inner) => position.wrap(around(inner)) });
    switch (formula.op) {
      case 'and':
        for (const item of formula.items) visit(item, position);
        return;
      case 'or':
        // The subscript is dropped, because in `[][P => UNCHANGED v]_v` the premise is true only if v is unchanged.
        if (formula.items.length === 2 && formula.items[1]?.op === 'unchanged')
          visit(formula.items[0] as Formula, position);
        return;
      case 'forall':
        return enter(formula.body, (body) => ({ ...formula, body }));
      case 'let':
        return enter(formula.body, (body) => withUsedDefinitions(formula, body));
      case 'always':
      case 'eventually':
        // Without its subscript, an action is not a valid operand.
        if (facts.isTemporal(formula.of) || facts.reads(formula.of).next.size === 0)
          enter(formula.of, (of) => ({ op: 'always', of, span }));
        return;
      case 'if': {
        const { condition, consequent, alternative } = formula;
        visit(consequent, assume(condition, 'guard', position, 'THEN'));
        const negation = builtin('~', [condition], condition.span);
        return visit(alternative, assume(negation, 'guard', position, 'ELSE'));
      }
      case 'call': {
        const { definition, arguments: operands } = formula;
        if (isLibrary(definition) || facts.isRecursive(definition) || ++inlinedCalls > maxInlinedCalls)
          return;
        return visit(inlineCall(definition, operands, { ...lowering, count: () => undefined }), position);
      }
      case 'builtin': {
        const [premise, conclusion] = formula.arguments as [Formula, Formula];
        if (isImplication(formula) && !deniesPremise(premise, conclusion, lowering))
          visit(conclusion, assume(premise, facts.isConstant(premise) ? 'guard' : 'premise', position));
        return;
      }
      default:
    }
  };
  visit(root, { wrap: (inner) => inner });
  return probes.filter(({ role, name }) => role !== 'guard' || probes.some(({ parent }) => parent === name));
}

/**
 * Whether a false premise is the expected way to satisfy an implication: `P => FALSE`, and `[]P => <>Q` or
 * `<>[]P => []<>Q`, which say that P does not last unless Q happens.
 */
function deniesPremise(premise: Formula, conclusion: Formula, { facts }: Lowering): boolean {
  const lasting = premise.op === 'eventually' ? premise.of : premise;
  const isAwaited = (conclusion.op === 'always' ? conclusion.of : conclusion).op === 'eventually';
  return (
    evidentTruth(conclusion) === false ||
    (lasting.op === 'always' && !facts.isTemporal(lasting.of) && isAwaited)
  );
}
