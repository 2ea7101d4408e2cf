import type { Tlc } from '@synod/tlc';
import {
  type MeasuredCommand,
  type Measurement,
  measure,
  type Summary,
  summary,
} from '../measure/measure-process.js';

/** One way to do a piece of work. */
export interface Side {
  readonly name: string;
  readonly command: MeasuredCommand;
  /** How often it is run; as often as was asked for, unless it takes minutes. */
  readonly mostRuns?: number;
}

/** A row of the table: a piece of work, and the ways that are held against each other. */
export interface Row {
  readonly id: string;
  readonly group: Group;
  readonly work: string;
  /** The program to measure. */
  readonly side: Side;
  /** The program to compare with. The two are measured in turn. */
  readonly against?: Side;
  /** How much work there is, to say how much is done in a second. */
  readonly amount?: { readonly of: 'states' | 'events' | 'MB'; readonly count: number };
  /** The limit that the row must keep. */
  readonly wanted?: Wanted;
}

export const groups = ['explore', 'check', 'read', 'validate', 'growth'] as const;

/** The group of a row. */
export type Group = (typeof groups)[number];

/** A bound, and how it is told. */
export type Wanted =
  | { readonly type: 'times faster'; readonly atLeast: number; readonly peakBytes?: number }
  | { readonly type: 'times as long'; readonly atMost: number }
  | { readonly type: 'seconds'; readonly below: number }
  | { readonly type: 'a second'; readonly atLeast: number };

/** The measurements of one side. */
export interface SideResult {
  readonly name: string;
  readonly seconds: Summary;
  readonly peakBytes: number | undefined;
}

/** The measurements of a row. */
export interface RowResult {
  readonly row: Row;
  readonly side: SideResult;
  readonly against: SideResult | undefined;
  /** How many times as long the other side took. */
  readonly ratio: number | undefined;
  /** Undefined if nothing is wanted. */
  readonly met: boolean | undefined;
}

/** A side's runs, put together. */
export type Runs = readonly Measurement[];

/** Where the benchmark works, and what it works with. */
export interface BenchFolder {
  /** The project's root. */
  readonly root: string;
  /** A temporary folder for everything that is made. */
  readonly scratch: string;
  readonly tlc: Pick<Tlc, 'jar' | 'java'>;
}

/** Puts the runs of a row together and holds them to what is wanted of it. */
export function resultOf(row: Row, runs: Runs, againstRuns: Runs): RowResult {
  const side = sideResult(row.side, runs);
  const against = row.against && sideResult(row.against, againstRuns);
  const ratio = against && against.seconds.median / side.seconds.median;
  return { row, side, against, ratio, met: isMet(row, side, ratio) };
}

function sideResult({ name }: Side, runs: Runs): SideResult {
  const peaks = runs.flatMap(({ peakBytes }) => (peakBytes === undefined ? [] : [peakBytes]));
  return {
    name,
    seconds: summary(runs.map(({ seconds }) => seconds)),
    peakBytes: peaks.length === 0 ? undefined : Math.max(...peaks),
  };
}

function isMet({ wanted, amount }: Row, side: SideResult, ratio: number | undefined): boolean | undefined {
  switch (wanted?.type) {
    case undefined:
      return undefined;
    case 'times faster':
      return (ratio ?? 0) >= wanted.atLeast && isWithin(side.peakBytes, wanted.peakBytes);
    case 'times as long':
      return 1 / (ratio ?? 0) <= wanted.atMost;
    case 'seconds':
      return side.seconds.median < wanted.below;
    case 'a second':
      return (amount?.count ?? 0) / side.seconds.median >= wanted.atLeast;
  }
}

/** Whether what a process took stays below a bound; where there is one, it must have been measured. */
function isWithin(peakBytes: number | undefined, bound: number | undefined): boolean {
  return bound === undefined || (peakBytes !== undefined && peakBytes < bound);
}

/** The runs of both sides of a row. */
interface Alternation {
  readonly runs: readonly Measurement[];
  readonly againstRuns: readonly Measurement[];
}

/**
 * Runs both sides of a row in turn, so that whatever else the machine does meanwhile meets both.
 *
 * @param times how often each side is run, unless it says that it is run less
 * @param onRun hears what is run next
 */
export async function alternate(
  row: Row,
  times: number,
  onRun: (side: string, run: number) => void,
  signal?: AbortSignal,
): Promise<Alternation> {
  const runs: Measurement[] = [];
  const againstRuns: Measurement[] = [];
  const once = async (side: Side | undefined, to: Measurement[], run: number): Promise<void> => {
    if (side === undefined || run > (side.mostRuns ?? times)) return;
    onRun(side.name, run);
    to.push(await measure(side.command, signal));
  };
  for (let run = 1; run <= times; run++) {
    await once(row.against, againstRuns, run);
    await once(row.side, runs, run);
  }
  return { runs, againstRuns };
}
