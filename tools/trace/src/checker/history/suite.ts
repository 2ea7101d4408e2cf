// Concludes each history of a command. Some remarks depend on the other histories.
import { Checklist, type Conclusion, type RemarkOptions, type Unchecked } from '@synod/checklist/internal';
import { unusedFieldRemark } from '@synod/linearizable/internal';
import type { HistoryResult } from './check-file.js';
import { inconclusiveReason } from './report.js';

/** Keeps a summary of each history, so that only one is in memory at a time. */
export class Suite {
  readonly #histories = new Map<
    string,
    { readonly checklist: Checklist; readonly emptiness?: Unchecked | undefined; readonly model?: string }
  >();
  /** The models that some history has examined. */
  readonly #examined = new Set<string>();

  /** An error leaves the history undecided. */
  add(file: string, result: HistoryResult | Error): void {
    const check = { kind: 'history', name: file } as const;
    const checklist = new Checklist([check]);
    this.#histories.set(file, {
      checklist,
      ...(result instanceof Error ? {} : { emptiness: result.emptiness, model: result.model }),
    });
    if (result instanceof Error) return checklist.leaveUndecided(check, result.message);
    const { verdict, unchecked, emptiness, history } = result;
    if (verdict.type === 'not-linearizable') checklist.fail(check);
    else if (verdict.type !== 'linearizable')
      checklist.leaveUndecided(check, inconclusiveReason(result) ?? '');
    else if (emptiness?.kind !== 'history')
      checklist.pass(check, { unit: 'compared results', count: verdict.results?.compared ?? 0 });
    checklist.addUnchecked([
      ...unchecked,
      ...(history.unusedFields ?? []).map((field) => unusedFieldRemark(file, field)),
    ]);
    if (verdict.type === 'linearizable' && emptiness === undefined) this.#examined.add(result.model);
  }

  /** The conclusion on a file, once all have been added. */
  conclude(file: string, options: RemarkOptions): Conclusion {
    const { checklist, emptiness, model } = this.#histories.get(file) ?? { checklist: new Checklist() };
    // Among many random histories, one may examine nothing by chance.
    if (emptiness && this.#examined.has(model ?? ''))
      checklist.remark(emptiness, 'not-recorded', emptiness.reason);
    else if (emptiness) checklist.addUnchecked([emptiness]);
    return checklist.conclude(options);
  }
}
