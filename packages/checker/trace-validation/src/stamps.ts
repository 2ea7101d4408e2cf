import type { TraceOrder } from '@synod/state-space/internal';
import { compareTimes, type Interval } from './times.js';
import type { TraceEvent } from './trace.js';

export function hasClocks(order: TraceOrder | undefined): boolean {
  return order === 'clock' || order === 'causal';
}

/** For each process, the positions of its events in a list. */
export type Lanes = readonly (readonly number[])[];

/** The fields that order a list of events, in columns, so that the events themselves need not stay in memory. */
export class Stamps {
  /** For each process, its entry in the clock of each event. */
  readonly clocks: Map<string, number[]> = new Map();
  readonly intervals: Interval[] = [];
  readonly #order: TraceOrder;
  readonly #lanes = new Map<string, number[]>();
  readonly #files = new Map<string | undefined, number[]>();
  readonly #seqs: number[] = [];
  readonly #lines: number[] = [];
  readonly #estimates: number[] = [];

  readonly #estimateBy: 'start' | 'end';

  constructor(order: TraceOrder, estimateBy: 'start' | 'end') {
    this.#estimateBy = estimateBy;
    this.#order = order;
  }

  add(event: TraceEvent): void {
    const { process = '', seq = 0, clock, start, end, exact, place } = event;
    const position = this.#seqs.push(seq) - 1;
    this.#lanes.getOrInsertComputed(process, () => []).push(position);
    this.#files.getOrInsertComputed(place.file, () => []).push(position);
    this.#lines.push(place.line ?? 0);
    this.#estimates.push(event[this.#estimateBy] ?? clockSum(event));
    if (!hasClocks(this.#order)) this.intervals.push({ start, end, exact });
    else
      clock?.forEach(
        (count, name) => void (this.clocks.getOrInsertComputed(name, () => [])[position] = count),
      );
  }

  /** The sorted names of the processes, and their events in the order of `seq`. */
  byProcess(): { readonly processes: readonly string[]; readonly lanes: Lanes } {
    const processes = [...this.#lanes.keys()].toSorted();
    return { processes, lanes: processes.map((name) => sortedBy(this.#seqs, this.#lanes.get(name) ?? [])) };
  }

  priority(position: number): number {
    return (this.#files.size === 1 ? this.#lines : this.#estimates)[position] as number;
  }

  lineRanks(rankOfFile: (file: string | undefined) => number): Int32Array {
    const ranks = new Int32Array(this.#lines.length);
    let rank = 0;
    for (const [, positions] of [...this.#files].toSorted(([a], [b]) => rankOfFile(a) - rankOfFile(b)))
      for (const position of sortedBy(this.#lines, positions)) ranks[position] = rank++;
    return ranks;
  }
}

function sortedBy(column: readonly number[], positions: readonly number[]): readonly number[] {
  return positions.toSorted((a, b) => (column[a] as number) - (column[b] as number));
}

/** The sum of a vector clock grows along every causal chain. */
export function clockSum({ clock }: TraceEvent): number {
  let sum = 0;
  for (const count of clock?.values() ?? []) sum += count;
  return sum;
}

export function ownTime({ process = '', clock }: TraceEvent): number {
  return clock?.get(process) ?? 0;
}

/** Whether the stamps of two events of different processes put the first before the second. */
export function precedes(a: TraceEvent, b: TraceEvent, order: TraceOrder): boolean {
  if (hasClocks(order)) return ownTime(a) <= (b.clock?.get(a.process ?? '') ?? 0);
  return compareTimes(a, 'end', b, 'start') < 0;
}

export function fileRanks(files: readonly string[]): (file: string | undefined) => number {
  const ranks = new Map<string | undefined, number>(files.map((file, index) => [file, index]));
  // The events of `-` are located in "standard input".
  return (file) => ranks.get(file) ?? ranks.get('-') ?? 0;
}
