import type { Job } from '../event-loop.js';

/** A chain of timeouts with varying delays is a ticker from this length on. */
const minJitteredChain = 4;

interface Lineage {
  /** The ticker that this timer is a tick of. */
  readonly ticker: string | undefined;
  /** That ticker, or the one whose tick set this timer. */
  readonly origin: string | undefined;
  /** How many timeouts in a row have each set the next. */
  readonly length: number;
}

/** Recognizes intervals and timeouts that set themselves again, and gives each a name that holds across schedules. */
export class Tickers {
  readonly names: string[] = [];
  readonly #lineages = new Map<Job | undefined, Lineage>();
  readonly #counts = new Map<string, number>();

  tickerOf(job: Job): string | undefined {
    return this.#lineages.get(job)?.ticker;
  }

  originOf(job: Job): string | undefined {
    return this.#lineages.get(job)?.origin;
  }

  /** Takes the timers that were set in the turn of `parent`. */
  add(timers: readonly Job[], parent: Job | undefined): void {
    const { ticker: inherited, length = 0 } = this.#lineages.get(parent) ?? {};
    const timeouts = parent?.kind === 'timeout' ? timers.filter(({ kind }) => kind === 'timeout') : [];
    const repeat = timeouts.find(({ delay }) => delay === parent?.delay);
    const isJittered = length + 1 >= minJitteredChain && inherited?.startsWith('t') !== true;
    const heir = repeat ?? (isJittered ? timeouts.at(-1) : undefined);
    for (const job of timers) {
      let ticker: string | undefined;
      if (job.kind === 'interval') ticker = this.tickerOf(job) ?? this.#name(`i${job.delay}`);
      else if (job === heir) ticker = inherited ?? this.#name(job === repeat ? `t${job.delay}` : 'j');
      this.#lineages.set(job, {
        ticker,
        origin: ticker ?? inherited,
        length: timeouts.length > 0 ? length + 1 : 1,
      });
    }
  }

  #name(kind: string): string {
    const count = this.#counts.get(kind) ?? 0;
    const name = `${kind}n${count}`;
    this.#counts.set(kind, count + 1);
    this.names.push(name);
    return name;
  }
}
