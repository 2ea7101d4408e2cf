// TLC takes the first of two imported definitions of a name, and only warns, so it may check another formula than the user means.
import { errorAt } from '../parse/errors.js';
import { type Expression, subexpressions } from '../parse/syntax.js';
import { namesIn } from './lookup.js';
import { arityOf, type Entity, type Scope } from './scope.js';

/**
 * @param isCheck false for the behaviour and its bounds, where two versions of a helper with parameters are common, and only a warning
 * @param seen the definitions that need no visit
 * @throws InputError `tla-duplicate` if a name in the expression, or one that it uses, has two different definitions
 */
export function rejectClashes(
  scope: Scope,
  expression: Expression,
  isCheck = true,
  seen: Set<Entity | undefined> = new Set(),
): void {
  if (scope.context.clashes.length === 0) return;
  for (const inner of subexpressions(expression)) rejectClashes(scope, inner, isCheck, seen);
  let visible = scope;
  for (const name of expression.type === 'apply' ? [...expression.path, expression.name] : []) {
    const entity = visible.names.get(name);
    if (entity?.type === 'instance') {
      visible = entity.scope;
      continue;
    }
    if (entity === undefined || !('definition' in entity)) return;
    for (const { owner, used, ignored, span } of isCheck || arityOf(entity) === 0
      ? scope.context.clashes
      : []) {
      if (used !== entity || (visible === scope && !imports(scope, owner)) || isSame(used, ignored)) continue;
      const message = `${used.scope.module.name} and ${ignored.scope.module.name} define \`${name}\` differently, and the check depends on it: rename one, or make it LOCAL`;
      throw errorAt(span, message, 'tla-duplicate');
    }
    if (!seen.has(entity)) rejectClashes(entity.scope, entity.definition.body, isCheck, seen.add(entity));
    return;
  }
}

const imports = (scope: Scope | undefined, other: Scope): boolean =>
  scope === other ||
  scope?.module.extends.some(({ name }) => imports(scope.context.scopes.get(name), other)) === true ||
  other.context.instances.some(
    ({ around, instance: { name, module }, scopes }) =>
      around === scope && name === undefined && imports(scopes.get(module), other),
  );

/** Whether two definitions have the same syntax tree, and so have all those that they use. */
function isSame(left: Entity | undefined, right: Entity | undefined, assumed = new Set<Entity>()): boolean {
  const a = substitutedName(left);
  const b = substitutedName(right);
  if (a === b || (a !== undefined && assumed.has(a))) return true;
  if (a === undefined || b === undefined || !('definition' in a && 'definition' in b)) return false;
  const [first, second] = [a, b].map(({ definition: { parameters, body } }) =>
    JSON.stringify([parameters, body], (key, value: unknown) =>
      key === 'span' || key === 'bulleted' ? undefined : typeof value === 'bigint' ? `${value}n` : value,
    ),
  );
  const uses = namesIn(a.definition.body).difference(
    new Set(a.definition.parameters.map(({ name }) => name)),
  );
  assumed.add(a);
  return (
    first === second &&
    uses.values().every((name) => isSame(a.scope.names.get(name), b.scope.names.get(name), assumed))
  );
}

function substitutedName(entity: Entity | undefined): Entity | undefined {
  if (entity?.type !== 'substituted') return entity;
  const { body } = entity.definition;
  return body.type === 'apply' && body.path.length + body.arguments.length === 0
    ? substitutedName(entity.scope.names.get(body.name))
    : entity;
}
