import { join } from 'node:path';
import { writeFiles } from '@synod/testing';
import { describe, expect, it } from 'vitest';
import { validateTraces } from '../../src/index.js';
import { check, clocked, messageOf, outcomeOf, parse, split, trace } from './traces.js';

const chooses = (group: string, [a, b]: string, slot: number, value: string) =>
  [
    `PromiseAll ${a} 1`,
    `PromiseAll ${b} 1`,
    ...[`Propose ${a}`, `Accept ${a}`, `Accept ${b}`].map((step) => `${step} ${slot} 1 ${value}`),
  ]
    .map((line) => `${line} ${group}`)
    .join('; ');
const decides = (group: string, nodes: string, slot: number, value: string) =>
  `${chooses(group, nodes, slot, value)}; Decide ${nodes[0]} ${slot} ${value} ${group}`;

const stopped = decides('g', 'ab', 1, 'stop');
const successor = `Configure c 2 c,d,e h; ${decides('h', 'cd', 2, 'y')}`;
const faulty = parse(`${stopped}; ${decides('g', 'ab', 2, 'x')}; ${successor}`);
const oneLog = { OneLog: true };

describe.each(Object.entries({ total: trace, split, clock: clocked('clock'), causal: clocked('causal') }))(
  'groups that continue one log (%s)',
  (_, write) => {
    it('must not decide a slot differently', async () => {
      const { divergence } = await check(write(faulty, oneLog));
      expect(divergence?.rule).toMatchObject({ name: 'GroupsAgree', safety: { lost: true }, evidence: [{}] });
    });

    it.each([
      ['stop', stopped],
      ['decide the same value', `${stopped}; ${decides('g', 'ab', 2, 'y')}`],
      ['discard a chosen value', `${stopped}; ${chooses('g', 'ab', 2, 'x')}`],
    ])('may %s', async (_name, old) => {
      expect(outcomeOf(await check(write(parse(`${old}; ${successor}`), oneLog)))).toBe('conforms');
    });

    it('still need a quorum for each decision', async () => {
      expect(outcomeOf(await check(write(parse(`${stopped}; Decide c 1 stop h`), oneLog)))).toBe(
        'ChosenByQuorum',
      );
    });
  },
);

it('stops following at the second decision', async () => {
  const file = join(writeFiles({ 'run.ndjson': trace(faulty, oneLog) }), 'run.ndjson');
  const { executions } = await validateTraces([file], { follow: true });
  expect(executions.map(outcomeOf)).toEqual(['GroupsAgree']);
});

it.each([{ OneLog: 'true' }, { ...oneLog, Waived: ['GroupsAgree'] }])('refuses %j', async (constants) => {
  expect((await check(trace(faulty, constants))).verdict).toBe('could not tell');
});

const rival = `${decides('g', 'ab', 2, 'x')}; ${successor}`;

it.each([
  ['a handover', false, successor, {}],
  ['a handover with equal decisions', false, `${decides('g', 'ab', 2, 'y')}; ${successor}`, {}],
  ['a handover with a discarded value', false, `${chooses('g', 'ab', 2, 'x')}; ${successor}`, {}],
  ['a decision after the handover', true, rival, {}],
  ['two successors', true, `${successor}; Configure f 2 f,i,j k; ${decides('k', 'fi', 2, 'z')}`, {}],
  ['declared shards', false, rival, { OneLog: false }],
  ['shards', false, decides('h', 'ab', 1, 'y'), {}],
  ['shards beside a handover', false, `${decides('k', 'ab', 1, 'z')}; ${successor}`, {}],
  ['shards with their own members', false, `Configure c 1 c,d,e h; ${decides('h', 'cd', 1, 'y')}`, {}],
  ['shards with their own slots', false, `Configure c 100 c,d,e h; ${decides('h', 'cd', 100, 'y')}`, {}],
  ['a shard that changes members', false, `${decides('h', 'ab', 1, 'z')}; ${rival}`, {}],
])('asks for OneLog after %s: %s', async (_, isConflict, rest, constants) => {
  const { verdict, reason = '' } = await check(trace(parse(`${stopped}; ${rest}`), constants));
  expect([verdict, reason.includes('"OneLog": true')]).toEqual([
    isConflict ? 'could not tell' : 'conforms',
    isConflict,
  ]);
});

it.each([
  ['', false],
  ['; Decide a 2 x h', true],
])('claims a loss of agreement across a change only for two decisions: "%s"', async (rest, lost) => {
  const report = await check(
    trace(parse(`${chooses('h', 'ab', 2, 'x')}; ${successor.replaceAll(' 1 ', ' 2 ')}${rest}`)),
  );
  expect(report.divergence?.rule).toMatchObject({ name: 'KeepsAcceptors', safety: { lost } });
  expect(messageOf(report)?.includes('joint quorums')).toBe(!lost);
});
