// Proves a divergence without a search. A behaviour that leaves a cut does so by one of the cut's next events, after only
// events of the cut. Each read of that event sees one of the writes that may come last, as in reaching definitions.
import type { Access } from '@synod/compiler/internal';
import { equal, type TlaValue } from '@synod/tla';
import { entryOf, isElement, isExact, type PartialValue } from '@synod/tla/internal';
import { inStoredOrder, nextEvents } from '../../order.js';
import type { Cut } from '../search.js';
import type { AccessIndex } from './access-index.js';
import { isWrite, mayOverlap } from './event-footprints.js';
import type { PartiallyOrderedEvents } from './partial-order-successors.js';

/** The events from one cut to another, and the possible states before them. */
interface Prefix extends PartiallyOrderedEvents {
  readonly accesses: AccessIndex;
  readonly starts: readonly number[];
  readonly from: Cut;
  readonly cut: Cut;
}

interface Write {
  readonly access: Access;
  readonly process: number;
  readonly index: number;
  /** Whether it precedes the read in every order, and is always to the place that is read. */
  readonly isCertain: boolean;
}

const maxResults = 1000;

/** Whether no order of a prefix's events enables any event that could follow it. */
export function isNeverExtended(prefix: Prefix): boolean {
  const { order, kinds, accesses, cut } = prefix;
  return nextEvents(order, cut).every(({ process, index }) =>
    accesses
      .footprintOf(kinds[process]?.[index] as number)
      .isRefuted((read) => possibleResults(prefix, read, order.needs(process, index))),
  );
}

function possibleResults(prefix: Prefix, read: Access, past: Cut): readonly TlaValue[] | undefined {
  const { matcher, starts } = prefix;
  const writes = lastWrites(prefix, read, past);
  if (writes === undefined) return undefined;
  const initial = writes.some(overwrites)
    ? []
    : starts.map((state) => resultIn(matcher.space.values(state)[read.variable], read, 0));
  const offsets = writes.filter(({ access }) => access.type === 'offset');
  if (offsets.length > 0) return offsets.length === writes.length ? sums(initial, offsets, read) : undefined;
  const results = [...new Set([...initial, ...writes.map(({ access }) => resultAfter(access, read))])];
  return results.every(isExact) ? results : undefined;
}

function overwrites({ access, isCertain }: Write): boolean {
  return isCertain && access.type !== 'offset';
}

/** The writes that are not overwritten before the read in every order. Undefined if one changes only a part of its value. */
function lastWrites(
  { order, kinds, accesses, from, cut }: Prefix,
  read: Access,
  past: Cut,
): readonly Write[] | undefined {
  const isSameKey = (key: PartialValue, depth: number): boolean => {
    const other = read.keys[depth];
    return isExact(key) && isExact(other) && equal(key, other);
  };
  const writes: Write[] = [];
  const settled = new Set<number>();
  for (const { process, index } of inStoredOrder(order, accesses.writersOf(read, from, cut)).toReversed()) {
    if (settled.has(process)) continue;
    const footprint = accesses.footprintOf(kinds[process]?.[index] as number);
    const found = footprint.accesses.filter((access) => affects(access, read));
    if (found.some(({ keys, aspect }) => aspect !== undefined || keys.length > read.keys.length))
      return undefined;
    const isEarlier = index < (past[process] as number);
    const own = found.map((access) => {
      const isCertain = isEarlier && access.isConditional !== true && access.keys.every(isSameKey);
      return { access, process, index, isCertain };
    });
    writes.push(...own);
    if (own.some(overwrites)) settled.add(process);
  }
  const overwritten = writes.filter(overwrites).map(({ process, index }) => order.needs(process, index));
  return writes.filter(({ process, index }) =>
    overwritten.every((before) => index >= (before[process] as number)),
  );
}

function affects(access: Access, read: Access): boolean {
  const depth = access.keys.length - read.keys.length;
  const keepsDomain = depth > 0 || (depth === 0 && access.isPresent === undefined);
  return isWrite(access) && mayOverlap(access, read) && !(read.tests === 'argument' && keepsDomain);
}

function resultAfter({ type, trend, keys, value, isPresent }: Access, read: Access): PartialValue {
  const isTested = keys.length === read.keys.length && read.tests !== undefined;
  if (!isTested) return resultIn(value, read, keys.length);
  return type === 'element' ? trend > 0 : isPresent;
}

/** @param value the value at the first `depth` keys of the read */
export function resultIn(value: PartialValue, { keys, tests }: Access, depth: number): PartialValue {
  if (tests === undefined) return keys.slice(depth).reduce(entryOf, value);
  const container = keys.slice(depth, -1).reduce(entryOf, value);
  const key = keys.at(-1);
  if (tests === 'element') return isElement(key, container);
  const isKnown = isExact(container) && typeof container === 'object' && isExact(key);
  return isKnown ? entryOf(container, key) !== undefined : undefined;
}

/** The values of a counter or, if the read favours one direction, only the best of them. */
function sums(
  initial: readonly PartialValue[],
  offsets: readonly Write[],
  { trend }: Access,
): readonly number[] | undefined {
  if (initial.length > maxResults || !initial.every((value) => typeof value === 'number')) return undefined;
  let least = Math.min(...initial);
  let greatest = Math.max(...initial);
  for (const {
    access: { value },
    isCertain,
  } of offsets) {
    if (typeof value !== 'number') return undefined;
    if (isCertain || value < 0) least += value;
    if (isCertain || value > 0) greatest += value;
  }
  if (trend !== 0) return [trend > 0 ? greatest : least];
  const length = greatest - least + 1;
  return length > maxResults ? undefined : Array.from({ length }, (_, i) => least + i);
}
