// Names the field that keeps a program's state space from ending.
import { thousands } from '@synod/tla/internal';
import { inOneLine } from './event-text.js';
import { kindOf } from './object-contents.js';
import type { ProgramStates } from './program-states.js';
import { isObject, type StateInterner } from './state-interner.js';

const maxSamples = 2000;

/**
 * States with the same view differ only in hidden data, so the field that varies most among them is the cause.
 *
 * @param dataOf returns the data that identifies the state with an ID
 * @param terms what the user calls that data and the limit, if the program is not a reducer
 */
export function describeGrowth(
  states: Pick<ProgramStates<never>, 'views'>,
  interner: StateInterner,
  dataOf: (state: number) => unknown,
  terms?: { readonly data: string; readonly limit: string },
): string {
  const views = states.views();
  const counts = new Map<number, number>();
  for (const view of views) counts.set(view, (counts.get(view) ?? 0) + 1);
  const [commonest] = [...counts].reduce((best, entry) => (entry[1] > best[1] ? entry : best));
  const countDistinct = (list: readonly unknown[]): number =>
    new Set(list.map((value) => interner.identify(value).content)).size;

  const limit = terms?.limit ?? '"maxStates"';
  let path = terms?.data ?? 'state';
  let values = [...views.keys()]
    .filter((state) => views[state] === commonest)
    .slice(-maxSamples)
    .map((state) => dataOf(state));
  const stopped = `the search stopped after ${thousands(views.length)} states of the program`;
  if (countDistinct(values) === 1)
    return `${stopped}. Raise ${limit}${terms === undefined ? ', or lower "variants"' : ''}`;
  for (let names = commonKeys(values); names.length > 0; names = commonKeys(values)) {
    const records = values as readonly Record<string, unknown>[];
    const fields = names.map((name) => {
      const column = records.map((record) => record[name]);
      return { name, column, distinct: countDistinct(column) };
    });
    const widest = fields.reduce((best, field) => (field.distinct > best.distinct ? field : best));
    path += `.${widest.name}`;
    values = widest.column;
  }
  const example = inOneLine(values.at(-1)).replace(/(?<=^.{80}).+/su, '…');
  return `${stopped}, because ${path} keeps growing or taking new values, such as ${example}. Bound it, or raise ${limit}. If it cannot affect a step, leave it out of a "snapshot"`;
}

/** The keys of objects that all have the same ones. Otherwise, the collection itself is what grows. */
function commonKeys(values: readonly unknown[]): readonly string[] {
  const keys = values.map((value) =>
    isObject(value) && kindOf(value).type === 'object' ? Object.keys(value).toSorted() : [],
  );
  const [first = []] = keys;
  return keys.every((names) => names.join() === first.join()) ? first : [];
}
