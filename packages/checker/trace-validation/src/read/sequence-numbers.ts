import type { TraceOrder } from '@synod/state-space/internal';
import { InputError, type Place } from '@synod/tla';
import { hasClocks } from '../stamps.js';
import type { TraceEvent } from '../trace.js';
import { printable } from './field-errors.js';

/** Checks each process's sequence numbers, and its own entry in the vector clocks of its events. */
export interface SequenceChecker {
  /**
   * Adds the next event, from one file or several.
   *
   * @throws InputError if no later event can make the sequence valid
   */
  add(event: Pick<TraceEvent, 'process' | 'seq' | 'clock' | 'place'>): void;
  /**
   * Signals the end of the events.
   *
   * @throws InputError if a sequence number is missing
   */
  finish(): void;
}

/** Locates the event with a given process and `seq`, for messages. */
export type FindEvent = (process: string, seq: number) => Place | undefined;

/** Creates the checker for a totally or partially ordered trace. It retains as little as possible about past events. */
export function createSequenceChecker(order: TraceOrder, find: FindEvent = () => undefined): SequenceChecker {
  return order === 'total' ? totalOrderChecker() : partialOrderChecker(order, find);
}

/** In a total order, lines are sorted by `seq`. A line without `seq` may or may not have consumed a number. */
function totalOrderChecker(): SequenceChecker {
  const sequences = new Map<string, { last: number; withoutSeq: number; place: Place | undefined }>();
  return {
    add(event) {
      const { process, seq, place } = event;
      const sequence = sequences.getOrInsertComputed(process ?? '', () => ({
        last: -1,
        withoutSeq: 0,
        place: undefined,
      }));
      if (seq === undefined) {
        sequence.withoutSeq += 1;
        return;
      }
      const expected = sequence.last + 1;
      if (seq < expected) throw seqError(event, expected, 'decrease', sequence.place);
      if (seq > expected + sequence.withoutSeq) throw seqError(event, expected, 'gap', sequence.place);
      sequence.last = seq;
      sequence.withoutSeq = 0;
      sequence.place = place;
    },
    finish() {},
  };
}

/** An event's source location, and the vector clock entry of the process that logged it. */
interface Position {
  readonly ownClock: number | undefined;
  readonly place: Place;
}

/** One process's events: a gapless prefix, and those that arrived out of order. */
interface ProcessSequence {
  next: number;
  last: Position | undefined;
  readonly outOfOrder: Map<number, Position>;
}

/** In a partial order, the lines of a process may come in any order. */
function partialOrderChecker(order: TraceOrder, find: FindEvent): SequenceChecker {
  const sequences = new Map<string, ProcessSequence>();
  return {
    add(event) {
      const { process = '', seq = 0, clock, place } = event;
      const sequence = sequences.getOrInsertComputed(process, () => ({
        next: 0,
        last: undefined,
        outOfOrder: new Map(),
      }));
      if (seq < sequence.next || sequence.outOfOrder.has(seq))
        throw seqError(
          event,
          sequence.next,
          'duplicate',
          sequence.outOfOrder.get(seq)?.place ?? find(process, seq),
        );
      const position = { ownClock: hasClocks(order) ? clock?.get(process) : undefined, place };
      if (seq > sequence.next) {
        sequence.outOfOrder.set(seq, position);
        return;
      }
      for (
        let current: Position | undefined = position;
        current !== undefined;
        current = sequence.outOfOrder.get(sequence.next)
      ) {
        sequence.outOfOrder.delete(sequence.next);
        checkOwnClock(process, sequence, current);
        sequence.last = current;
        sequence.next += 1;
      }
    },
    finish() {
      for (const [process, { next, last, outOfOrder }] of sequences) {
        const [first] = [...outOfOrder].toSorted(([a], [b]) => a - b);
        if (first === undefined) continue;
        const [seq, { place }] = first;
        throw seqError({ process, seq, place }, next, 'gap', last?.place);
      }
    },
  };
}

function checkOwnClock(
  process: string,
  { next, last }: ProcessSequence,
  { ownClock, place }: Position,
): void {
  if (ownClock === undefined || last?.ownClock === undefined || ownClock > last.ownClock) return;
  const message = `clock: process ${printable(process)}'s own entry is ${ownClock} at seq ${next}, after ${last.ownClock} at seq ${next - 1}${formatPrevious(place, last.place)}; it must increase with every event.`;
  throw new InputError('trace-clock', message, place);
}

function seqError(
  { process, seq = 0, place }: Pick<TraceEvent, 'process' | 'seq' | 'place'>,
  expected: number,
  problem: 'gap' | 'decrease' | 'duplicate',
  previousPlace: Place | undefined,
): InputError {
  const subject = process === undefined ? 'the unnamed process' : `process ${printable(process)}`;
  const previous = formatPrevious(place, previousPlace);
  const descriptions = {
    gap: expected === 0 ? `starts at ${seq}` : `jumps from ${expected - 1}${previous} to ${seq}`,
    decrease: `goes back from ${expected - 1}${previous} to ${seq}`,
    duplicate: `repeats ${seq}${previous}`,
  };
  const message = `seq: ${subject} ${descriptions[problem]}; expected ${expected}. Events are numbered from 0, without gaps or duplicates.`;
  return new InputError('trace-seq', message, place);
}

/** Formats the location of the previous event, omitting the file if it is the same. */
function formatPrevious({ file }: Place, previousPlace: Place | undefined): string {
  if (previousPlace === undefined) return '';
  return previousPlace.file === file
    ? ` (line ${previousPlace.line})`
    : ` (${previousPlace.file}:${previousPlace.line})`;
}
