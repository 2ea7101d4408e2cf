// The verdict of the library on one history.
import {
  Checklist,
  type RemarkOptions,
  remarkOptionKinds,
  settle,
  uncheckedLines,
} from '@synod/checklist/internal';
import type { Limits, Verdict } from './check.js';
import { examineHistory, unusedFieldRemark } from './examine.js';
import { checkOptionNames, HistoryError, type HistoryEvent } from './history.js';
import type { Model } from './model.js';

const optionNames: Record<keyof (Limits & RemarkOptions), true> = {
  seconds: true,
  configurations: true,
  allow: true,
  deny: true,
};

const check = { kind: 'history', name: 'the history' } as const;

/**
 * Checks whether a history is linearizable with respect to a model. If it is, but with a doubt that the options do not
 * allow, the verdict is `unknown`.
 *
 * @throws HistoryError if the history is malformed, or has operations that the model does not support
 */
export function checkLinearizability(
  history: Iterable<HistoryEvent>,
  model: Model,
  options: Limits & RemarkOptions = {},
): Verdict {
  checkOptionNames(options, optionNames, 'checkLinearizability');
  for (const name of ['allow', 'deny'] as const) {
    const [expected, isValid] = remarkOptionKinds[name];
    if (!isValid(options[name] ?? []))
      throw new HistoryError('unknown-option', `"${name}" for checkLinearizability must be ${expected}.`);
  }
  if (!(Symbol.iterator in Object(history)))
    throw new HistoryError('syntax', '"history" for checkLinearizability must be an array of events.');
  if (typeof Object(model).step !== 'function')
    throw new HistoryError('model', '"model" for checkLinearizability must be a model, such as register().');
  const { verdict, unchecked, emptiness } = examineHistory(check.name, [...history], model, options);
  if (verdict.type !== 'linearizable') return verdict;
  const checklist = new Checklist([check]);
  checklist.addUnchecked([...unchecked, ...(emptiness ? [emptiness] : [])]);
  checklist.addUnchecked(
    (verdict.unusedFields ?? []).map((field) => unusedFieldRemark(check.name, { field })),
  );
  if (checklist.pending().length > 0)
    checklist.pass(check, { unit: 'compared results', count: verdict.results?.compared ?? 0 });
  const { verdict: settled, unchecked: remarks } = settle(checklist.conclude(), options);
  if (settled === 'passed') return { ...verdict, ...(remarks.length > 0 && { unchecked: remarks }) };
  const message = uncheckedLines(remarks.filter(({ status }) => status === 'undecided')).join('\n');
  return { type: 'unknown', reason: 'doubt', message, unchecked: remarks };
}
