// Pairs each of a table's refinements with its INSTANCE.
import { link } from '@synod/compiler/internal';
import { call, expectKind, fieldsOf, type ObjectValue, toTerm } from '../code/value.js';
import type { Shape } from '../formula/shape.js';
import { leaf, record, refuse, type Term, term } from '../formula/term.js';
import { usesOf } from '../tla/model.js';
import { originOf } from '../tla/translate.js';
import { bodyOf } from './counterparts.js';
import { shapeFrom } from './shapes.js';
import { constantNamesOf, domainsOf, formalsOf } from './subject.js';
import { type Context, placeOf, valueOf } from './table.js';

/** The abstract side of a refinement, which is then compared with its own module. */
export interface Abstract {
  readonly table: ObjectValue;
  readonly root: string;
  /** The definitions of the instance that the module uses. */
  readonly uses: readonly string[];
  /** The shape of the states that the mapping gives its code. */
  readonly state: Shape;
}

/** @returns undefined if the module has nothing of this name, which the comparison in a model reports */
export function compareRefinement(context: Context, name: string, entry: ObjectValue): Abstract | undefined {
  const { module, judge, k, s } = context;
  const { fields, at = context.at } = entry;
  const entity = module.scope.names.get(name);
  // A module refines one that it extends without substituting anything.
  const scope = entity?.type === 'instance' ? entity.scope : module.scope.context.scopes.get(name);
  if (scope === undefined) return undefined;
  const instance = module.scope.context.instances.find((one) => one === scope.context)?.instance;
  const root = instance?.module ?? name;
  const place = {
    definition: `${context.name}!${name}`,
    code: at,
    spec: instance === undefined ? placeOf(context).spec : originOf(instance),
  };
  const table = expectKind('object', fields.get('above'), at);
  const formals = formalsOf(context, entry);
  const substituted = (names: readonly string[]): Term =>
    record(
      names.map((replaced) => {
        const definition =
          module.definitionOf(replaced, scope) ?? refuse(`${replaced}, which ${root} does not have`, at);
        return [replaced, valueOf(context, bodyOf(context, definition, formals))];
      }),
      place.spec,
    );
  if (formals.length !== (instance?.parameters.length ?? 0))
    refuse(`formals other than the parameters of ${name}`, at);
  const constantNames = constantNamesOf(table, at);
  const given = (): Term => {
    const all = fieldsOf(call(fields.get('constants'), [k], at));
    return record(
      constantNames.map((one) => [one, toTerm(all?.get(one), at)]),
      at,
    );
  };
  const constants = substituted(constantNames);
  judge.compare(place, given, () => constants);
  const mapped = (): Term => toTerm(call(fields.get('mapping'), [k, s, ...formals], at), at);
  judge.compare(place, mapped, () => substituted(link(context.modules, root).variables));
  // A parameter ranges over the constant set whose elements the module passes for it.
  const uses = usesOf(module, name);
  const domains = domainsOf(context, entry);
  const passed = domains.map((domain, index) => {
    const set = uses
      .map(({ sets }) => sets[index])
      .find((one) => one !== undefined && context.constantNames.includes(one));
    return set === undefined ? domain : leaf('constant', set, domain.shape, place.spec);
  });
  judge.compare(
    place,
    () => term('tuple', domains, at),
    () => term('tuple', passed, place.spec),
  );
  const shape = shapeFrom(judge, () => mapped().shape);
  return { table, root, uses: uses.map((use) => use.name), state: shape };
}
