import assert from 'node:assert/strict';
import { inspect } from 'node:util';
import { expect, it } from 'vitest';
import { assertSchedules, type ScheduleScenario } from '../src/index.js';
import { expectReplayableFailure, silenceWarnings } from './steps.js';

silenceWarnings();

const classes = () => [Error, TypeError, RangeError, SyntaxError, ReferenceError, EvalError, URIError];
const classesAtLoad: unknown[] = classes();

function thrownBy(call: () => unknown): Error {
  try {
    call();
  } catch (error) {
    return error as Error;
  }
  throw new Error('nothing was thrown');
}

function captured(above?: () => unknown): Error {
  const error = new Error('captured');
  Error.captureStackTrace(error, above);
  return error;
}

function inheritedKeys(value: object | null): PropertyKey[] {
  return value === null ? [] : [...Reflect.ownKeys(value), ...inheritedKeys(Object.getPrototypeOf(value))];
}

function look() {
  const errors = [
    ...classes().map((type) => new type('made', { cause: 1 })),
    new AggregateError([], 'all'),
    thrownBy(() => JSON.parse('null').name),
    thrownBy(() => assert.equal(1, 2)),
    thrownBy(() => expect(1).toBe(2)),
    ...[undefined, captured, captured.bind(null), new Proxy(captured, {})].map(captured),
  ];
  return {
    statics: classes().map((type) => [type, Reflect.ownKeys(type), type[Symbol.hasInstance]]),
    prototypes: classes().map(({ prototype }) => Object.entries(Object.getOwnPropertyDescriptors(prototype))),
    errors: errors.map((error) => ({
      classIndex: classesAtLoad.indexOf(error.constructor),
      keys: [...new Set(inheritedKeys(error))],
      properties: inspect({ ...Object.getOwnPropertyDescriptors(error), stack: undefined }),
      stack: error.stack?.split('at look')[0],
    })),
  };
}

it('shows the same errors in a task, in perform, and outside a search', async () => {
  const before = look();
  const seen: unknown[] = [];
  await assertSchedules(
    ({ spawn, perform }) => spawn('task', async () => seen.push(await perform('work', () => look()), look())),
    { allow: ['caught-assertion', 'no-concurrency'] },
  );
  expect(seen).not.toHaveLength(0);
  for (const view of [...seen, look()]) expect(view).toEqual(before);
});

/** A version conflict has `actual`, and is retried later. Any other error is refunded, once. */
const refunds =
  (isRacy: boolean): ScheduleScenario =>
  async ({ spawn, pause }) => {
    let count = 0;
    let isRefunded = false;
    async function onError(error: Error) {
      if ('actual' in error || isRefunded) return;
      isRefunded = !isRacy;
      await pause('refund');
      count += 1;
      isRefunded = true;
    }
    await Promise.all(['a', 'b'].map((name) => spawn(name, () => onError(new Error('no such address')))));
    assert.equal(count, 1, `${count} refunds`);
  };

it('finds a race in code that branches on the properties of an error', async () => {
  expect(await expectReplayableFailure(refunds(true))).toContain('2 refunds');
  expect((await assertSchedules(refunds(false))).unchecked).toEqual([]);
});
