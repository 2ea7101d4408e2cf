// Finds out whether any result of a history could have depended on a write.
import { type HistoryEvent, type Operation, operationsOf } from './history.js';
import type { Model } from './model.js';
import { canonical } from './values.js';

/** Stands for the object of a history without keys, and for all parts of the state. */
const everything = '';

/** If results were compared but none could have depended on a write, the cause and the remedy. */
export function unobservedWrites(events: readonly HistoryEvent[], model: Model): string | undefined {
  const firstWrites = new Map<string, Operation>();
  const lastReads = new Map<string, Operation>();
  for (const operation of operationsOf(events)) {
    const { objects, mayWrite, isCompared } = classify(operation, model);
    for (const object of objects) {
      if (mayWrite && !firstWrites.has(object)) firstWrites.set(object, operation);
      if (isCompared && operation.returned > (lastReads.get(object)?.returned ?? -1))
        lastReads.set(object, operation);
    }
  }
  const [[write], [read]] = [firstWrites, lastReads];
  const sharesState = model.parts !== undefined && (firstWrites.has(everything) || lastReads.has(everything));
  const observesWrite = [...lastReads].some(
    ([object, { returned }]) =>
      ((sharesState ? write?.[1] : firstWrites.get(object))?.called ?? Infinity) < returned,
  );
  if (observesWrite || read === undefined) return undefined;
  if (write !== undefined)
    return `no object is read after it is written: ${describe(write, 'writes')}, and ${describe(read, 'reads')}. Read after writing, with the same key`;
  const readNames = new Set(events.filter(({ type }) => type === 'ok').map(({ f }) => f));
  const failed = events.find(({ type, f }) => type === 'fail' && !readNames.has(f));
  if (failed === undefined && model.hasInitialValue === true) return undefined;
  return failed === undefined
    ? 'nothing was written. Record successful writes in the same history'
    : `every write failed, first${failed.line === undefined ? ` "${failed.f}"` : ` on line ${failed.line}`}. Make some succeed, and record "info" if an outcome is unknown`;
}

function classify(
  { f, key, arguments: value, answer }: Operation,
  model: Model,
): { readonly objects: readonly string[]; readonly mayWrite: boolean; readonly isCompared: boolean } {
  const args = model.parts === undefined || key === undefined ? value : [key, value];
  const keys = model.parts === undefined ? [key] : (model.parts(f, args) ?? [undefined]);
  // A store's read counts as read-only only without its result, whose revision the model records.
  const hasRevision =
    model.name === 'store' && answer !== undefined && model.revision?.(f, args, answer) !== undefined;
  const isRead = model.reads?.(f, args, hasRevision ? undefined : answer) === true;
  return {
    objects: keys.map(keyText),
    mayWrite: !isRead,
    isCompared:
      answer !== undefined && (model.resultUse?.(f, args, answer) ?? 'compared') !== 'acknowledgement',
  };
}

function keyText(key: unknown): string {
  return key === undefined ? everything : canonical(key);
}

function describe([object, { f, line }]: readonly [string, Operation], verb: string): string {
  return `${line === undefined ? `"${f}"` : `line ${line}`} ${verb}${object === everything ? '' : ` the key ${object}`}`;
}
