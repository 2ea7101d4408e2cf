import type { ReportedRun, ReportOptions } from '../run/report-run.js';
import type { EventArchive } from '../stream/history.js';
import type { RunValidator } from '../stream/run-validator.js';
import { maxKeptEvents } from '../stream/sizes.js';
import type { TraceEvent } from '../trace.js';

/**
 * The events that an open instance has taken out of the shared search. They are archived, because most instances never
 * need them again, until a validator of the instance's own takes them.
 */
export class EarlierEvents {
  length = 0;
  validator: RunValidator | undefined;
  /** An archive is read all at once, so each has a limited number of events. */
  readonly #archives: EventArchive[] = [];
  readonly #createArchive: () => EventArchive;

  constructor(createArchive: () => EventArchive) {
    this.#createArchive = createArchive;
  }

  add(events: readonly TraceEvent[]): void {
    if (this.validator === undefined && this.length >= this.#archives.length * maxKeptEvents)
      this.#archives.push(this.#createArchive());
    this.length += events.length;
    this.#archives.at(-1)?.add(events);
    this.validator?.push(events);
  }

  /** Empty once they have been handed over. */
  read(): TraceEvent[] {
    return this.#archives.flatMap((archive) => archive.read());
  }

  /** Undefined until they have been handed over. */
  report(options: ReportOptions): ReportedRun | undefined {
    const run = this.validator?.finish(options);
    return run && { ...run, result: (run.result ?? run.windowResult) as ReportedRun['result'] };
  }

  handOver(validator: RunValidator): void {
    this.validator = validator;
    for (const archive of this.#archives.splice(0)) validator.push(archive.read());
  }
}
