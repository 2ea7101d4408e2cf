import { type FileSpan, findSeparateFiles } from '@synod/checklist/internal';
import type { Trace, TraceReport } from '@synod/trace-validation/internal';
import type { RunStream } from '../run/run-stream.js';

interface GrowingSpan extends FileSpan {
  readonly processes: Set<string>;
  start: number;
  end: number;
}

/** Bounds the memory for a log that has a process per request. */
const maxProcesses = 1000;

/** Notes who wrote each run and when, to find the files that `--together` should have joined. */
export class FileSpans {
  readonly #spans = new Map<string, GrowingSpan>();

  add([file = '']: readonly string[], trace: Pick<Trace, 'header' | 'events'>): void {
    const { header } = trace;
    if (header.order !== 'interval' && header.byTime !== true) return;
    for (const { laneOf, process, start, end, place } of trace.events) {
      const name = laneOf ?? process;
      // A log that names no process gets the name of its file, which says nothing about its writer.
      if (name === undefined || name === place.file || start === undefined) continue;
      const span = this.#spans.getOrInsertComputed(file, () => {
        const model = JSON.stringify([header.spec, ...header.constants]);
        return { file, processes: new Set<string>(), start, end: start, subjects: new Set([model]) };
      });
      if (span.processes.size < maxProcesses) span.processes.add(name);
      span.start = Math.min(span.start, start);
      span.end = Math.max(span.end, end ?? start);
    }
  }

  /** Adds the batches of a run while they are read. */
  async *watch({ files, log, batches }: RunStream): RunStream['batches'] {
    for await (const batch of batches) {
      this.add(files, { header: log.header, events: batch });
      yield batch;
    }
  }

  amend(reports: readonly TraceReport[]): readonly TraceReport[] {
    const found = findSeparateFiles(
      [...this.#spans.values()],
      'pass --together, or --per-directory for a run per directory',
    );
    if (found === undefined) return reports;
    return reports.map((report) =>
      report.files[0] === found.file
        ? { ...report, unchecked: [...(report.unchecked ?? []), found.check] }
        : report,
    );
  }
}
