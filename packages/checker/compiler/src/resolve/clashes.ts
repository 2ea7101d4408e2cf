// TLC takes the first of two imported definitions of a name, and only warns, so it may check another formula than the user means.
import { errorAt } from '../parse/errors.js';
import { namesIn } from './lookup.js';
import { arityOf, type Entity, type Scope } from './scope.js';

/**
 * @param isCheck false for the behaviour and its bounds, where two versions of a helper with parameters are common, and only a warning
 * @throws InputError `tla-duplicate` if one of the names, or one that they use, has two different definitions
 */
export function rejectClashes(
  scope: Scope,
  names: Iterable<string>,
  isCheck = true,
  seen: Set<Entity> = new Set(),
): void {
  const clashes = scope.context.clashes.filter(({ used }) => isCheck || arityOf(used) === 0);
  for (const name of clashes.length === 0 ? [] : names) {
    const entity = scope.names.get(name);
    if (entity === undefined || !('definition' in entity)) continue;
    for (const { owner, used, ignored, span } of clashes) {
      if (used !== entity || !imports(scope, owner) || isSame(used, ignored)) continue;
      const message = `${used.scope.module.name} and ${ignored.scope.module.name} define \`${name}\` differently, and the check depends on it: rename one, or make it LOCAL`;
      throw errorAt(span, message, 'tla-duplicate');
    }
    if (!seen.has(entity))
      rejectClashes(entity.scope, namesIn(entity.definition.body), isCheck, seen.add(entity));
  }
}

const imports = (scope: Scope | undefined, other: Scope): boolean =>
  scope === other ||
  scope?.module.extends.some(({ name }) => imports(scope.context.scopes.get(name), other)) === true;

/** Whether two definitions have the same syntax tree, and so have all those that they use. */
function isSame(left: Entity | undefined, right: Entity | undefined, assumed = new Set<Entity>()): boolean {
  const [a, b] = [substitutedName(left), substitutedName(right)];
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
