import { HistoryError, type Operation } from './history.js';
import type { Model } from './model.js';

/** The evidence for a linearizable history. Mere acknowledgements, as of writes, are not counted. */
export interface ResultCounts {
  readonly compared: number;
  readonly total: number;
  /** The first operation whose result the model did not compare in full. */
  readonly firstIgnored?: Pick<Operation, 'f' | 'line'>;
}

/** @throws HistoryError `operation` if no result of an operation was compared, because a field has the wrong name */
export function countResults(operations: readonly Operation[], model: Model): ResultCounts {
  const results = operations
    .filter(({ answer }) => answer !== undefined)
    .map(({ f, arguments: args, answer, line }) => ({
      f,
      line,
      use: model.resultUse?.(f, args, answer) ?? 'compared',
    }))
    .filter(({ use }) => use !== 'acknowledgement');
  const compared = results.filter(({ use }) => use === 'compared');
  const comparedNames = new Set(compared.map(({ f }) => f));
  for (const { f, line, use } of results) {
    if (typeof use === 'string' || comparedNames.has(f)) continue;
    const message = `no result of "${f}" was compared: the ${model.name} model does not read the field ${JSON.stringify(use.misnamed)}; see docs/reference/histories.md`;
    throw new HistoryError('operation', message, { line });
  }
  const counts = { compared: compared.length, total: results.length };
  const ignored = results.find(({ use }) => use !== 'compared');
  if (ignored === undefined) return counts;
  return {
    ...counts,
    firstIgnored: { f: ignored.f, ...(ignored.line !== undefined && { line: ignored.line }) },
  };
}
