import { json } from 'node:stream/consumers';
import { expect, test } from 'vitest';
import type { CommandContext, StateMachine } from './application.js';
import { prepareRehearsal } from './rehearsal.js';

function account(data = { balance: 1 }): StateMachine {
  return {
    machineVersion: 2,
    migrate: () => void (data.balance *= 100),
    apply: () => (data.balance += 1),
    query: () => data.balance,
    snapshot: () => [JSON.stringify(data)],
    restore: async (chunks) => void Object.assign(data, await json(chunks)),
  };
}

async function rehearse(create: () => StateMachine, commands = 1) {
  const live = create();
  const rehearsal = await prepareRehearsal(create, live, () => false);
  for (let i = 0; i < commands; i += 1) live.apply('', {} as CommandContext);
  const outcome = await rehearsal(1, 2);
  expect(live.query('')).toBe(1 + commands);
  return outcome.type === 'failed' ? outcome.reason : outcome.type;
}

const fail = () => JSON.parse('');

test.each<[string, (base: StateMachine) => Partial<StateMachine>]>([
  ['passed', () => ({})],
  ['"migrate" failed', () => ({ migrate: fail })],
  ['must be synchronous', () => ({ migrate: (): unknown => Promise.resolve() })],
  ['failed to create a snapshot', (base) => ({ snapshot: (v) => (v === 2 ? fail() : base.snapshot()) })],
  ['"restore" failed at version 2', (base) => ({ restore: (c, v) => (v === 2 ? fail() : base.restore(c)) })],
  ['different bytes', (base) => ({ restore: (c, v) => (v === 2 ? undefined : base.restore(c)) })],
])('a rehearsal leaves the live state alone: %s', async (expected, change) => {
  const create = () => {
    const base = account();
    return { ...base, ...change(base) };
  };
  expect(await rehearse(create)).toContain(expected);
});

test.each([
  [0, 'passed'],
  [1, 'impossible'],
])('instances that share their state keep it, after %i commands', async (commands, expected) => {
  const data = { balance: 1 };
  expect(await rehearse(() => account(data), commands)).toBe(expected);
  expect(await rehearse(() => account(Object.assign(data, { balance: 1 })), commands)).toBe(expected);
});

test('a state that has outlasted the process is not migrated', async () => {
  const data = { balance: 7 };
  const create = () => ({ ...account(data), migrate: fail });
  const rehearsal = await prepareRehearsal(create, create(), () => true);
  expect(await rehearsal(1, 2)).toEqual({ type: 'impossible' });
});

test('a restore that only reorders the new format passes', async () => {
  const create = (): StateMachine => {
    let keys = 'ab';
    return { ...account(), snapshot: () => [keys], restore: (_, v) => void (keys = v === 2 ? 'ba' : 'ab') };
  };
  expect(await rehearse(create)).toBe('passed');
});

test.each([0, 1])('a snapshot with a timestamp is rehearsed after %i commands', async (commands) => {
  let now = 0;
  const create = () => ({ ...account(), snapshot: () => [`{"now":${(now += 1)}}`], migrate: fail });
  expect(await rehearse(create, commands)).toContain('"migrate" failed');
});

test('a factory with only one instance is not rehearsed', async () => {
  const [only, once] = [account(), [account()]];
  expect(await rehearse(() => only)).toBe('impossible');
  expect(await rehearse(() => once.pop() ?? fail())).toBe('impossible');
});
