import type { ExactTimes, TraceEvent } from './trace.js';

/** An event's start and end, as numbers that sort in the same order as the logged timestamps. */
export type Times = Pick<TraceEvent, 'start' | 'end'>;

export type Interval = Pick<TraceEvent, 'start' | 'end' | 'exact'>;

/**
 * Returns comparable times for each event. If any timestamp is too precise for a JavaScript number, all timestamps are
 * replaced by their ranks.
 */
export function comparableTimes(events: readonly Interval[]): (event: Interval) => Times {
  if (events.every(({ exact }) => exact === undefined)) return (event) => event;
  const texts = events.flatMap((event) => [timeText(event, 'start'), timeText(event, 'end')]);
  const ranks = new Map<string, number>();
  let last: string | undefined;
  for (const text of [...new Set(texts)].toSorted(compareDecimals)) {
    const isSame = last !== undefined && compareDecimals(last, text) === 0;
    ranks.set(text, isSame ? (ranks.get(last as string) as number) : ranks.size);
    last = text;
  }
  return (event) => ({ start: ranks.get(timeText(event, 'start')), end: ranks.get(timeText(event, 'end')) });
}

/** Compares a time of one event with a time of another, exactly. Returns -1, 0 or 1. */
export function compareTimes(
  a: TraceEvent,
  aField: keyof ExactTimes,
  b: TraceEvent,
  bField: keyof ExactTimes,
): number {
  const [left, right] = [a[aField] as number, b[bField] as number];
  if (left !== right) return left < right ? -1 : 1;
  return (a.exact ?? b.exact) === undefined ? 0 : compareDecimals(timeText(a, aField), timeText(b, bField));
}

/** A time exactly as it was written. */
export function timeText(event: Interval, field: keyof ExactTimes): string {
  return event.exact?.[field] ?? String(event[field]);
}

/** Compares decimal strings, using exact digits only if they are equal as floating-point numbers. */
export function compareDecimals(left: string, right: string): number {
  const [a, b] = [Number(left), Number(right)];
  if (a !== b) return a < b ? -1 : 1;
  if (left === right) return 0;
  const [first, second] = [digitsOf(left), digitsOf(right)];
  const scale = Math.max(first.scale, second.scale);
  const difference =
    first.digits * 10n ** BigInt(scale - first.scale) - second.digits * 10n ** BigInt(scale - second.scale);
  return difference < 0n ? -1 : difference > 0n ? 1 : 0;
}

/** Splits a decimal into an integer and its number of fractional digits. */
function digitsOf(text: string): { readonly digits: bigint; readonly scale: number } {
  const [, integer = '0', fraction = '', exponent = '0'] =
    /^(-?\d+)(?:\.(\d+))?(?:e([+-]?\d+))?$/.exec(text) ?? [];
  const scale = fraction.length - Number(exponent);
  const digits = BigInt(integer + fraction);
  return scale < 0 ? { digits: digits * 10n ** BigInt(-scale), scale: 0 } : { digits, scale };
}
