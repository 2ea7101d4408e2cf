// @module-tag tlc
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { root } from '../../synod.js';
import { createFixture, slow } from './fixtures.js';

const { write, validate } = createFixture();

const prepare = (b: number) => ({ process: 'p', action: 'Phase1a', params: { b } });
const propose = (b: number, v: string) => ({ process: 'p', action: 'Phase2a', params: { b, v } });
const step = (action: string, a: string, maxBal: number, maxVBal: number, maxVal: string) => ({
  process: a,
  action,
  params: { a },
  state: { maxBal: { [a]: maxBal }, maxVBal: { [a]: maxVBal }, maxVal: { [a]: maxVal } },
});
const promise = (a: string, b: number, voted = -1, value = 'None') => step('Phase1b', a, b, voted, value);
const vote = (a: string, b: number, value: string) => step('Phase2b', a, b, b, value);

type Events = readonly { readonly process: string }[];

/** In a partial order, each event has heard of all earlier ones. */
async function run(events: Events, fields: object, args: readonly string[] = []): Promise<string> {
  const clock: Record<string, number> = {};
  const lines = events.map((event) => {
    const seq = clock[event.process] ?? 0;
    clock[event.process] = seq + 1;
    return 'order' in fields ? { ...event, seq, clock: { ...clock } } : event;
  });
  const header = { trace: 1, spec: 'Paxos', repeatable: ['Phase1b', 'Phase2a'], ...fields };
  const input = [header, ...lines].map((line) => `${JSON.stringify(line)}\n`).join('');
  const { status, stdout, stderr } = await (args.includes('--follow')
    ? validate(['-', ...args], { input })
    : validate([write('run.ndjson', input), ...args]));
  return `exit ${status}\n${stdout}${stderr}`;
}

const own = { constants: { Acceptor: ['a1', 'a2', 'a3'], Value: ['v1', 'v2'] } };
const bounded = { model: 'MCPaxosTiny' };
const voted = [prepare(0), promise('a1', 0), promise('a2', 0), propose(0, 'v1'), vote('a3', 0, 'v1')];
const late = promise('a3', 0, 0, 'v1');
const next = [prepare(1), promise('a3', 1, 0, 'v1')];

describe.each<[string, object, string[]]>([
  ['the model engine', own, []],
  ['a renamed graph', own, ['--engine', 'graph']],
  ['a graph', bounded, ['--engine', 'graph']],
  ['the compiled module', bounded, []],
  ['a followed run', { ...bounded, ...own }, ['--follow']],
  ['a causal run', { ...own, order: 'causal' }, []],
  ['a compiled run with clocks', { ...bounded, order: 'clock' }, []],
  ['TLC', own, ['--engine', 'tlc']],
])('with %s', slow, (_, header, args) => {
  it('accepts a late prepare, and the proposal that it makes the proposer repeat', async () => {
    expect(await run([...voted, late, propose(0, 'v1'), ...next], header, args)).toMatch(/^exit 0/);
  });

  it.each<[string, Events]>([
    ['a promise below maxBal', [...next, late]],
    ['a repeated promise below maxBal', [prepare(1), promise('a1', 1), promise('a1', 0)]],
    ['a late promise without the vote', [promise('a3', 0)]],
    ['a higher promise without the vote', [prepare(1), promise('a3', 1)]],
    ['a promise with another value', [prepare(1), promise('a3', 1, 0, 'v2')]],
    ['a second value', [late, propose(0, 'v2')]],
    [
      'a late promise that counts for the next ballot',
      [prepare(1), promise('a1', 1), late, propose(1, 'v1')],
    ],
  ])('rejects %s, and does not call it safe', async (_name, events) => {
    const output = await run([...voted, ...events], header, args);
    expect(output).toMatch(new RegExp(`^exit 1\n.*:${voted.length + events.length + 1}: `));
    expect(output).not.toContain('safe deviation');
  });

  it('calls a late prepare safe if promises are not repeatable', async () => {
    expect(await run([...voted, late, ...next], { ...header, repeatable: ['Phase2b'] }, args)).toMatch(
      /^exit 1.*safe deviation\?/s,
    );
  });
});

it('calls a late prepare safe with pairs as ballots, and null for no value', slow, async () => {
  const events = JSON.parse(
    JSON.stringify([...voted, late])
      .replaceAll('"None"', 'null')
      .replaceAll(':0', ':[0,"p"]'),
  );
  const header = { constants: { ...own.constants, None: null } };
  expect(await run(events, header)).toMatch(/^exit 0/);
  expect(await run(events, { ...header, repeatable: [] })).toMatch(/^exit 1.*safe deviation\?/s);
});

it("assumes nothing about the actions of a user's module", slow, async () => {
  const args = ['--spec', join(root, 'specs/MCPaxosTiny.tla')];
  expect(await run(voted, {}, args)).toMatch(/^exit 0/);
  expect(await run([...voted, late], {}, args)).toMatch(/^exit 1/);
});
