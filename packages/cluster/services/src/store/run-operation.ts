import { Refusal } from '../service-errors.js';
import type { CommandContext } from '../state/application.js';
import { answerRange, checkReadable, compare, keyValueOf, type Room, takeRoom } from './answer-range.js';
import type { KeyValue, StoreAnswer } from './commands.js';
import { type Arrays, type Item, leaseIdOf, numberOf, sizeAt, sizeOf, valueOf } from './items.js';
import type { Condition, Delete, Operation, Put, Range, Transaction } from './read-command.js';
import { countItems, getItem, visitItems } from './sorted-items.js';
import { historyBytes } from './store-history.js';
import { deleteSpan, putItem, type State } from './store-state.js';

/** An operation of which all is decided: the parts of transactions that run, and what is put. */
type Step =
  | (Pick<Put, 'type' | 'prevKv'> & Pick<Item, 'key' | 'value' | 'lease'>)
  | Delete
  | Range
  | { readonly type: 'txn'; readonly succeeded: boolean; readonly steps: readonly Step[] };

/**
 * Runs an operation. Those of a transaction run in their order, and each sees those before it. All changes are one revision.
 *
 * @throws Refusal before it changes anything
 */
export function runOperation(
  state: State,
  operation: Operation,
  room: Room,
  isOpen: CommandContext['isOpen'],
): StoreAnswer {
  const { bytes, quota, revision } = state;
  const needs = { room, growth: 0, written: 0, visits: 0, isOpen };
  const step = decide(state, operation, needs);
  if (needs.growth > 0 && bytes + needs.growth > quota)
    throw new Refusal('no-space', `the store is full (${quota} bytes): delete keys, or raise its quota.`);
  const isFull = needs.written > 0 && bytes + historyBytes(state.history) + needs.written > quota;
  if (isFull && state.settings.autoCompaction === false)
    throw new Refusal(
      'no-space',
      `the store is full (${quota} bytes): compact its history, or raise its quota.`,
    );
  const run = { next: revision + 1, now: revision, room: { left: Infinity, all: room.all } };
  const answer = take(state, step, run);
  state.revision = run.now;
  return answer;
}

export function noLease(lease: number | string): Refusal {
  return new Refusal('lease-not-found', `there is no lease ${lease}: it has ended, or never began.`);
}

/** The room that is left for the answer, and the bytes by which the store grows. */
interface Needs {
  readonly room: Room;
  growth: number;
  /** The bytes of all puts. The values that they replace move to the history. */
  written: number;
  /** The keys that inner transactions go through. */
  visits: number;
  readonly isOpen: CommandContext['isOpen'];
}

/** Looks at the store as it is before the command. @throws Refusal for what cannot be done */
function decide(state: State, operation: Operation, needs: Needs, isInner = false): Step {
  const { live, slabs } = state;
  switch (operation.type) {
    case 'txn': {
      if (isInner) countVisits(state, operation, needs);
      const succeeded = operation.compare.every((condition) => holds(state, condition));
      const part = succeeded ? operation.success : operation.failure;
      return { type: 'txn', succeeded, steps: part.map((one) => decide(state, one, needs, true)) };
    }
    case 'put':
      return decidePut(state, operation, needs);
    case 'range':
      checkReadable(state, operation.revision);
      answerRange(state, operation, needs.room);
      return operation;
    case 'delete':
      if (operation.prevKv)
        visitItems(live, operation.span, (place) => {
          takeRoom(needs.room, sizeAt(slabs.arrays, place));
          return true;
        });
      return operation;
  }
}

/** Inner transactions may have thousands of entries, each over all keys, and all members would stand still for minutes. */
const mostVisits = 2_000_000;

/** @throws Refusal */
function countVisits(
  { live }: State,
  { compare: conditions, success, failure }: Transaction,
  needs: Needs,
): void {
  const searches = [...success, ...failure].flatMap((one) =>
    one.type === 'range' && (one.sort !== 'key' || one.bounds.length > 0 || one.revision > 0) ? [one] : [],
  );
  for (const { span } of [...conditions, ...searches]) needs.visits += countItems(live, span);
  if (needs.visits <= mostVisits) return;
  throw new Refusal('too-much-work', `transactions within others may go through ${mostVisits} keys in all.`);
}

function decidePut({ live, slabs: { arrays }, grants }: State, put: Put, needs: Needs): Step {
  const { key, prevKv } = put;
  const old = getItem(live, key);
  if (old === 0 && (put.value === undefined || put.lease === 'keep'))
    throw new Refusal('key-not-found', 'a key that does not exist can keep neither its value nor its lease.');
  const wanted = put.lease === 'keep' ? numberOf(arrays, old, 'lease') : put.lease;
  const lease = typeof wanted === 'string' ? grants.get(wanted)?.session : wanted;
  if (lease === undefined || (lease !== 0 && !needs.isOpen(lease))) throw noLease(wanted);
  const step = { type: 'put', key, value: put.value ?? valueOf(arrays, old), lease, prevKv } as const;
  const size = old === 0 ? 0 : sizeAt(arrays, old);
  if (prevKv) takeRoom(needs.room, size);
  needs.growth += sizeOf(step) - size;
  needs.written += sizeOf(step);
  return step;
}

/** The revision that changes get, and the one that the store has for the next step. */
interface Run {
  readonly next: number;
  now: number;
  readonly room: Room;
}

function take(state: State, step: Step, run: Run): StoreAnswer {
  const { arrays } = state.slabs;
  switch (step.type) {
    case 'txn': {
      const responses = step.steps.map((one) => take(state, one, run));
      return { type: 'txn', revision: run.now, succeeded: step.succeeded, responses };
    }
    case 'put': {
      const old = putItem(state, run.next, step);
      run.now = run.next;
      const answer = { type: 'put', revision: run.now } as const;
      return step.prevKv && old !== 0 ? { ...answer, prevKv: keyValueOf(arrays, old) } : answer;
    }
    case 'delete': {
      const { span, prevKv } = step;
      const prevKvs: KeyValue[] = [];
      if (prevKv) visitItems(state.live, span, (place) => prevKvs.push(keyValueOf(arrays, place)) > 0);
      const deleted = deleteSpan(state, run.next, span);
      if (deleted > 0) run.now = run.next;
      const answer = { type: 'delete', revision: run.now, deleted } as const;
      return prevKv ? { ...answer, prevKvs } : answer;
    }
    case 'range':
      return { type: 'range', ...answerRange(state, step, run.room, run.now) };
  }
}

/** A condition on a range holds if it holds for all its keys. */
function holds(state: State, condition: Condition): boolean {
  const { span, target, value } = condition;
  let seen = 0;
  let fitting = 0;
  visitItems(state.live, span, (place) => {
    seen += 1;
    if (fits(targetOf(state.slabs.arrays, place, condition), condition)) fitting += 1;
    return fitting === seen;
  });
  // A key that does not exist has no value, and so none that differs from another.
  if (seen === 0) return target !== 'value' && fits(typeof value === 'bigint' ? 0n : 0, condition);
  return fitting === seen;
}

function targetOf(arrays: Arrays, place: number, { target, value }: Condition): Condition['value'] {
  if (target === 'value') return valueOf(arrays, place);
  const number = numberOf(arrays, place, target);
  return typeof value === 'bigint' ? BigInt(leaseIdOf(arrays, place) ?? number) : number;
}

function fits(actual: Condition['value'], { result, value }: Condition): boolean {
  const order = compare(actual, value);
  switch (result) {
    case '=':
      return order === 0;
    case '!=':
      return order !== 0;
    case '<':
      return order < 0;
    case '>':
      return order > 0;
  }
}
