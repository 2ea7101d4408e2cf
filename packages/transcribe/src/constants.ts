// What the values of one model say about the constants: their types, and the shapes that the code can rely on.
import { isTuple, nameOf, TlaFunction, TlaSet, type TlaValue } from '@synod/tla';
import type { FileContext } from './code.js';
import type { Type } from './types.js';
import * as types from './types.js';

export function shapeOf(value: TlaValue): string {
  if (typeof value !== 'object')
    return typeof value === 'number' ? 'integer' : typeof value === 'boolean' ? 'boolean' : 'scalar';
  if (!(value instanceof TlaSet)) return 'anyValue';
  // The empty set says nothing about the elements.
  const [only = 'anyValue', another] = new Set(
    value.elements.filter((item) => !(item instanceof TlaSet && item.size === 0)).map(shapeOf),
  );
  return `setOf(${another === undefined ? only : value.elements.every((item) => typeof item !== 'object' && typeof item !== 'boolean') ? 'scalar' : 'anyValue'})`;
}

/** @param given what a refining module substitutes */
export function addConstants(writer: FileContext, given: ReadonlyMap<string, Type> | undefined): void {
  const { constants } = writer.module;
  const owners = [...constants]
    .flatMap(([{ name }, value]) => (value instanceof TlaSet ? [{ name, value }] : []))
    .toSorted((a, b) => b.value.size - a.value.size);
  const ownerOf = (value: symbol): string | undefined => owners.find((owner) => owner.value.has(value))?.name;
  const addStrings = (value: TlaValue): void => {
    if (typeof value === 'string' || typeof value === 'symbol')
      writer.strings.add(typeof value === 'string' ? value : nameOf(value));
    else if (value instanceof TlaFunction) [...value.domain, ...value.values].forEach(addStrings);
    else if (typeof value === 'object')
      (value instanceof TlaSet || isTuple(value) ? [...value] : Object.entries(value).flat()).forEach(
        addStrings,
      );
  };
  for (const [constant, value] of constants) {
    const isSingle = typeof value === 'symbol' && ownerOf(value) === undefined;
    const type: Type = isSingle
      ? [{ kind: 'model', name: constant.name, isSingle, parts: [] }]
      : types.typeOfValue(value, ownerOf);
    const substituted = given?.get(constant.name) ?? types.never;
    writer.flow(
      constant,
      'result',
      types.isSubtype(substituted, type) ? type : types.join(type, substituted),
    );
    addStrings(value);
  }
}
