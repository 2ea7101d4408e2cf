// A state predicate under PROPERTY is about the initial states, which is usually a mistake for an invariant.
import type { Formula } from '../ir/formula.js';
import type { Lowered, Property } from '../ir/model.js';
import type { Lowering } from '../lower/environment.js';
import { type Expression, type Span, subexpressions } from '../parse/syntax.js';
import type { DefinitionEntity, Scope } from '../resolve/scope.js';

/** The conjunct of a property that seems meant for all states, if the property is only about the initial ones. */
export function misplacedInvariant(
  { name, initial, always, steps, temporal }: Property,
  { lowering, invariants }: Lowered,
): Formula | undefined {
  if (always.length + steps.length + temporal.length > 0) return undefined;
  if (invariants.some((invariant) => invariant.name === name)) return undefined;
  return initial.find((part) => !lowering.facts.isConstant(part) && !isAbstractInit(part, lowering));
}

/** The conjuncts of a formula, other than the initial predicates of instances. */
export function withoutAbstractInit(formula: Formula, lowering: Lowering): readonly Formula[] {
  const [parts, conjuncts] = [new Set([formula]), [] as Formula[]];
  for (const part of parts) {
    if (isAbstractInit(part, lowering)) continue;
    if (part.op === 'call' && part.arguments.length === 0) parts.add(part.definition.body);
    else if (part.op === 'and') for (const item of part.items) parts.add(item);
    else conjuncts.push(part);
  }
  return conjuncts;
}

/** Whether a formula is the initial predicate of an instance's specification, or a part of it. */
export function isAbstractInit(formula: Formula, { names }: Lowering): boolean {
  // Every scope knows all instances of the specification.
  const entity = names.keys().find((other): other is DefinitionEntity => other.type === 'definition');
  const scopes = (entity?.scope.context.instances ?? []).flatMap((instance) => [...instance.scopes.values()]);
  const predicates = scopes.flatMap(initialPredicates);
  const isInitial = (part: Formula, callers: readonly Formula[] = []): boolean => {
    if (predicates.some((span) => encloses(span, part.span))) return true;
    if (part.op === 'call')
      return !callers.includes(part) && isInitial(part.definition.body, [...callers, part]);
    if (part.op === 'and') return part.items.every((item) => isInitial(item, callers));
    return part.op === 'forall' && isInitial(part.body, callers);
  };
  return isInitial(formula);
}

/** The body of each I in a formula `I /\ [][A]_v`. In that of an induction step, I is also claimed to hold always. */
function initialPredicates({ names, statements }: Scope): readonly Span[] {
  const definitionOf = (part: Expression): Expression | undefined => {
    const entity = part.type === 'apply' && part.path.length === 0 ? names.get(part.name) : undefined;
    return entity?.type === 'definition' ? entity.definition.body : undefined;
  };
  const bodies = [...names.values()].flatMap((entity) =>
    entity.type === 'definition' ? entity.definition.body : [],
  );
  const parts = new Set([...bodies, ...statements.map(({ body }) => body)]);
  for (const part of parts) for (const inner of subexpressions(part)) parts.add(inner);
  const claimed = new Set([...parts].flatMap(underAlways).map(definitionOf));
  return bodies
    .flatMap((body) =>
      body.type === 'conjunction' && body.items.flatMap(underAlways).some(({ type }) => type === 'box')
        ? body.items
        : [],
    )
    .map(definitionOf)
    .flatMap((body) => (body === undefined || claimed.has(body) ? [] : body.span));
}

const underAlways = (part: Expression): readonly Expression[] =>
  part.type === 'apply' && part.name === '[]' ? part.arguments : [];

const encloses = (outer: Span, { file, line, column }: Span): boolean =>
  file === outer.file &&
  (line - outer.line || column - outer.column) >= 0 &&
  (outer.endLine - line || outer.endColumn - column) >= 0;
