// What the values of one model say about the constants. The code relies on their types, so each type has a shape that
// rejects the values of another model for which that would be wrong.
import { isTuple, nameOf, TlaFunction, TlaSet, type TlaValue } from '@synod/tla';
import type { FileContext } from './code.js';
import { property } from './names.js';
import type { Type } from './types.js';
import * as types from './types.js';

interface Description {
  readonly type: Type;
  readonly shape: string;
}

const unknown: Description = { type: types.anyValue, shape: 'anyValue' };

const isEmpty = (value: TlaValue): boolean =>
  value instanceof TlaSet ? value.size === 0 : isTuple(value) && value.length === 0;

/** @param visit gives the type of a model value, and sees every string too */
function describe(value: TlaValue, visit: (text: string | symbol) => Type): Description {
  const all = (values: readonly TlaValue[]): Description => {
    const parts = values.filter((part) => !isEmpty(part)).map((part) => describe(part, visit));
    const shapes = new Set(parts.map(({ shape }) => shape));
    if (shapes.has('scalar')) shapes.delete('integer');
    const [shape, another] = shapes;
    const fitsEmpty = (part: TlaValue): boolean =>
      shape?.startsWith(part instanceof TlaSet ? 'setOf' : 'sequenceOf') === true;
    if (shape === undefined || another !== undefined || !values.filter(isEmpty).every(fitsEmpty))
      return unknown;
    return { type: types.join(...parts.map(({ type }) => type)), shape };
  };
  if (typeof value === 'boolean') return { type: types.boolean, shape: 'boolean' };
  if (typeof value === 'string' || typeof value === 'symbol') return { type: visit(value), shape: 'scalar' };
  if (typeof value !== 'object') return { type: types.number, shape: 'integer' };
  if (value instanceof TlaFunction) {
    const [domain, range] = [all(value.domain), all(value.values)];
    return {
      type: types.functionOf(domain.type, range.type),
      shape: `functionOf(${domain.shape}, ${range.shape})`,
    };
  }
  if (value instanceof TlaSet || isTuple(value)) {
    const { type, shape } = all([...value]);
    return value instanceof TlaSet
      ? { type: types.setOf(type), shape: `setOf(${shape})` }
      : { type: types.sequenceOf(type), shape: `sequenceOf(${shape})` };
  }
  const names = Object.keys(value);
  names.forEach(visit);
  const fields = Object.values(value).map((field) => describe(field, visit));
  const shapes = fields.map(({ shape }, index) => property(names[index] as string, shape));
  return {
    type: types.recordOf(
      names,
      fields.map(({ type }) => type),
    ),
    shape: `recordOf({ ${shapes.join(', ')} })`,
  };
}

/**
 * Gives the constants their types.
 *
 * @param given what a refining module substitutes
 * @returns their shapes, by name
 */
export function addConstants(
  file: FileContext,
  given: ReadonlyMap<string, Type> | undefined,
): ReadonlyMap<string, string> {
  const { constants } = file.module;
  const sets = [...constants]
    .flatMap(([{ name }, value]) => (value instanceof TlaSet ? [{ name, value }] : []))
    .toSorted((a, b) => b.value.size - a.value.size);
  const visit = (value: string | symbol): Type => {
    file.strings.add(typeof value === 'string' ? value : nameOf(value));
    if (typeof value === 'string') return types.string;
    const owner = sets.find((set) => set.value.has(value))?.name;
    const name = owner ?? [...constants].find(([, other]) => other === value)?.[0].name;
    return [{ kind: 'model', parts: [], ...(name !== undefined && { name, isSingle: owner === undefined }) }];
  };
  const shapes = new Map<string, string>();
  for (const [constant, value] of constants) {
    const { type, shape } = describe(value, visit);
    const substituted = given?.get(constant.name) ?? types.never;
    file.flow(constant, 'result', types.isSubtype(substituted, type) ? type : types.join(type, substituted));
    shapes.set(constant.name, shape);
  }
  return shapes;
}
