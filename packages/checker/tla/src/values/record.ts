import { className, hasHiddenState, isPlainObject } from '@synod/options/internal';
import { InputError } from '../error.js';

const advice: ReadonlyMap<string, string> = new Map([
  ['Set', 'write a set as set([…]), from synod/tla'],
  ['Map', 'write a function as mapping([[argument, value], …]), from synod/tla'],
]);

/** Whether the enumerable properties of an object are all that identifies it. A class without fields has only its name. */
export function isReadableAsRecord(value: object): boolean {
  if (isPlainObject(value)) return true;
  return !hasHiddenState(value) && (Object.keys(value).length > 0 || ArrayBuffer.isView(value));
}

/** @throws InputError `not-a-value` for an object such as a Set or a Map, all of which would be the empty record */
export function assertRecord(value: object): void {
  if (isReadableAsRecord(value)) return;
  const name = className(value);
  const hint = advice.get(name) ?? 'convert it to an integer, a string, an array or a plain object';
  throw new InputError('not-a-value', `an instance of ${name} is not a TLA+ value: ${hint}`);
}

/** `Object.keys` with `assertRecord`, for hot paths: reading the prototype would slow `key` by a third. */
export function fieldNames(record: object): readonly string[] {
  const names = Object.keys(record);
  if (names.length === 0 || record.constructor !== Object) assertRecord(record);
  return names;
}
