import type { KeyValue } from '../../store/commands.js';
import { bytesUpTo } from '../../store/history.js';
import { isWithin, type KeyInterval } from '../../store/keys.js';
import type { Range } from '../../store/parse-command.js';
import { viewKeyValue } from '../../store/range.js';
import type { State } from '../../store/state.js';
import { runInSlices, type YieldingTask } from '../../util/time-slices.js';
import { type EtcdMember, toEtcdKeyValue } from '../member.js';
import type { Call } from '../wire/call.js';
import { etcdError } from '../wire/errors.js';
import type { LazyList, Outgoing } from '../wire/schema.js';
import type { Pin } from './range-budget.js';
import { type Segment, type Selection, selectionBytes, selectKeys } from './select-keys.js';

export function lazyList<Element>(
  indices: Uint32Array,
  create: (index: number) => Element,
): LazyList<Element> {
  return {
    length: indices.length,
    *[Symbol.iterator]() {
      for (const index of indices) yield create(index);
    },
  };
}

/** Runs a computation in time slices, and abandons it when the gRPC call ends. */
export function runCancellable<Result>(call: Call, steps: YieldingTask<Result>): Promise<Result> {
  return runInSlices(steps, () => call.checkActive());
}

/** Sends a large response at the client's pace, and ends the call. Only then is the call's memory released. */
export async function streamResponse<Response extends object>(
  call: Call,
  response: Response,
): Promise<Response> {
  await call.stream(response);
  call.end();
  return response;
}

/** Waits for the memory that a `RangeReader` needs for these ranges. @throws EtcdError */
export async function reserveRangeMemory(
  member: EtcdMember,
  call: Call,
  ranges: readonly Range[],
): Promise<void> {
  await member.context.budget.reserve(
    call,
    await runCancellable(call, totalSelectionBytes(member.state(), ranges)),
  );
}

/** Reads ranges of any size for one call. Their keys and values stay in the store's memory until they are encoded. */
export class RangeReader {
  /** The store's revision when the reader was created. */
  readonly revision: number;
  readonly #call: Call;
  readonly #pin: Pin;

  /** Pins the current revision and each range's revision until the call ends. Call `reserveRangeMemory` first. */
  constructor(member: EtcdMember, call: Call, ranges: readonly Range[]) {
    const state = member.state();
    let oldest = state.revision;
    for (const { revision } of ranges)
      if (revision > 0 && revision >= state.compacted) oldest = Math.min(oldest, revision);
    this.revision = state.revision;
    this.#call = call;
    this.#pin = member.context.budget.pin(call, state, oldest);
  }

  /**
   * Advances the reader past the call's own write. The overwritten values were already in memory, so they do not count
   * against the memory budget for range reads.
   *
   * @throws EtcdError if this member received the write as part of a snapshot, which has no previous values
   */
  advanceTo(revision: number): void {
    const { state } = this.#pin;
    if (state.revision < revision) throw etcdError('timed-out');
    this.#pin.chargedFrom = bytesUpTo(state.history, revision);
  }

  /**
   * @param revision the revision to read at, unless the range specifies one
   * @param written the keys that the range's transaction has already written, which are read one revision later
   */
  async read(
    range: Range,
    revision: number,
    written: readonly KeyInterval[] = [],
  ): Promise<Outgoing<'RangeResponse'>> {
    const { refs, count, more } = await this.select(range, revision, written);
    return { kvs: lazyList(refs, (ref) => toEtcdKeyValue(this.item(ref, range.keysOnly))), more, count };
  }

  select(range: Range, revision: number, written: readonly KeyInterval[] = []): Promise<Selection> {
    const { interval } = range;
    const segments =
      range.revision === 0
        ? segmentsOf(interval, revision, written)
        : [{ interval, revision: range.revision }];
    return runCancellable(this.#call, selectKeys(this.#pin.state, range, segments));
  }

  /** The key and value are views of the store's memory, and are valid only until the call ends. */
  item(ref: number, keysOnly = false): KeyValue {
    return viewKeyValue(this.#pin.state.slabs.buffers, ref, keysOnly);
  }
}

function* totalSelectionBytes(state: State, ranges: readonly Range[]): YieldingTask<number> {
  let bytes = 0;
  for (const range of ranges) {
    bytes += selectionBytes(state, range);
    yield;
  }
  return bytes;
}

/**
 * Splits an interval by the revision to read at. A transaction writes each key at most once, so an already written key
 * is read at the next revision.
 */
function segmentsOf(
  interval: KeyInterval,
  revision: number,
  written: readonly KeyInterval[],
): readonly Segment[] {
  const { from: start, to: end } = interval;
  if (end === undefined)
    return [
      { interval, revision: written.some((changed) => isWithin(changed, start)) ? revision + 1 : revision },
    ];
  const segments: Segment[] = [];
  let cursor = start;
  const addUntil = (boundary: string, segmentRevision: number): void => {
    const to = boundary < end ? boundary : end;
    if (cursor >= to) return;
    segments.push({ interval: { from: cursor, to }, revision: segmentRevision });
    cursor = to;
  };
  for (const { from, to = `${from}\0` } of written.toSorted((a, b) => (a.from < b.from ? -1 : 1))) {
    addUntil(from, revision);
    addUntil(to, revision + 1);
  }
  addUntil(end, revision);
  return segments;
}
