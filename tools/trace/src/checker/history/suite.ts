// The doubts that depend on all the histories of a command.
import {
  Checklist,
  type Conclusion,
  type FileSpan,
  findSeparateFiles,
  type RemarkOptions,
} from '@synod/checklist/internal';
import type { HistoryResult } from './check-file.js';

/** Keeps a summary of each history, so that only one is in memory at a time. */
export class Suite {
  readonly #spans: FileSpan[] = [];
  readonly #unobserved = new Map<string, string>();
  #observesWrite = false;

  add({ file, history: { events, timeRange }, accesses }: HistoryResult): void {
    if (accesses === undefined) return;
    this.#observesWrite ||= accesses.observesWrite;
    if (accesses.doubt !== undefined) this.#unobserved.set(file, accesses.doubt);
    if (timeRange === undefined) return;
    const processes = new Set(events.map(({ process }) => process));
    processes.delete('nemesis');
    this.#spans.push({ file, processes, ...timeRange, subjects: accesses.objects });
  }

  /** Adds these doubts to the conclusion on each file. */
  amend<Entry extends { readonly file: string; readonly conclusion: Conclusion }>(
    entries: readonly Entry[],
    { deny }: RemarkOptions,
  ): readonly Entry[] {
    const separate = findSeparateFiles(this.#spans, 'merge their lines into one file, sorted by "time"');
    return entries.map((entry) => {
      const { file, conclusion } = entry;
      const checklist = new Checklist();
      checklist.include(conclusion, file);
      // Among many random histories, one may observe nothing by chance.
      const doubt = this.#observesWrite ? undefined : this.#unobserved.get(file);
      if (doubt !== undefined) {
        const check = { kind: 'comparison', name: `the writes of ${file}` } as const;
        checklist.add(check);
        checklist.remark(check, 'unobserved-writes', doubt);
      }
      if (separate?.file === file) {
        checklist.add(separate.check);
        checklist.addUnchecked([separate.check]);
      }
      return { ...entry, conclusion: checklist.conclude({ deny }) };
    });
  }
}
