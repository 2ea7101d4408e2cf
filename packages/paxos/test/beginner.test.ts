import assert from 'node:assert/strict';
import { single } from '@synod/spec';
import { key } from '@synod/tla';
import { C, ChosenAt, chosen, IncreaseMaxBal } from '@synod/voting';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { Init, Next, Paxos, Phase1a, Phase1b, Phase2a, TypeOK, V } from '../src/index.js';

const raw = { Acceptor: ['a'], Quorum: [['a']], Value: ['red'], Ballot: [0], None: 'none' };
const k = Paxos.constants(raw);
const start = single(Phase1a(single(Init(k)), 0));
const promised = single(Phase1b(start, 'a'));

it.each<[string, (...args: never[]) => unknown, unknown[]]>([
  ['Phase2a(k, s, b, v), but k is not', Phase2a, [promised, 0, 'red']],
  ['Phase2a(k, s, b, v), but the ballot', single, [Phase2a(k, promised, 'red' as never, 0)]],
  ['Phase1b(s, a), but s is the constants', Phase1b, [k, start, 'a']],
  ['take one with single()', Phase1a, [Init(k), 0]],
  ['Phase1a(s, b), but b is missing', Phase1a, [start]],
  ['TypeOK(k, s), but k is not', TypeOK, [start]],
  ['C(k, s), but s is not a state of Voting', C, [k, start]],
  ['ChosenAt(k, s, b, v), but v is missing', ChosenAt, [k, V(k, start), 0]],
  ['None of Paxos must be', Paxos.constants.bind(Paxos), [{ ...raw, None: null }]],
  ['single(Init(k))', single, [start]],
])('explains a wrong call: %s', (message, call, args) => {
  expect(() => Reflect.apply(call, undefined, args)).toThrow(message);
});

it('accepts a partial state and extra arguments where they do no harm', () => {
  expect(chosen(k, { votes: V(k, start).votes } as never).size).toBe(0);
  expect([...Phase2a(k, { msgs: promised.msgs } as never, 0, 'red')]).toHaveLength(1);
  expect(TypeOK(k, single(Phase1a(start, 'one' as never)))).toBe(false);
  expect([start].map(TypeOK.bind(undefined, k))).toEqual([true]);
});

it('names the action that is not enabled', () => {
  expect(() => single(Phase2a(k, start, 0, 'red'))).toThrow(
    /Phase2a\(k, s, 0, "red"\) is not enabled.*quorum/,
  );
  expect(() => single(IncreaseMaxBal(V(k, promised), 'a', 0))).toThrow('b > maxBal[a]');
});

it('prints states as TLA+ in strings and counterexamples', async () => {
  expect([promised.maxBal].map(String)).toEqual(['[a |-> 0]']);
  const states = [promised, V(k, promised), ...Array.from(Next(k, start), ({ state }) => state)];
  expect(states.map(String)).toEqual(states.map(key));
  await expect(
    fc.assert(
      fc.property(fc.constant(promised), () => false),
      { seed: 1 },
    ),
  ).rejects.toThrow(key(promised));
});

it('prints states as TLA+ in diffs', ({ task }) => {
  expect.soft([promised, V(k, promised)]).toEqual([start, V(k, start)]);
  const diff = task.result?.errors?.pop()?.diff;
  Object.assign(task.result ?? {}, { state: 'run', errors: undefined });
  expect(diff).toContain('[a |-> -1]');
  expect(diff).toContain('[a |-> {}]');
  expect(diff).toContain('type |-> "1b"]');
});

it('keeps equality, JSON and snapshots', () => {
  expect(Reflect.get(promised, 'toString'), 'a deep freeze must end').not.toHaveProperty('prototype');
  assert.deepEqual(promised, { ...promised });
  expect(promised).toStrictEqual({ ...promised });
  expect(JSON.stringify(promised.maxBal)).toBe('{"domain":["a"],"values":[0]}');
  expect(promised.maxBal).toMatchInlineSnapshot(`
    TlaFunction {
      "domain": [
        "a",
      ],
      "values": [
        0,
      ],
    }
  `);
});
