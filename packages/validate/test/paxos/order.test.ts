import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeFiles } from '@synod/testing';
import { describe, expect, it } from 'vitest';
import { validateTraces } from '../../src/index.js';
import {
  check,
  chosen,
  eventOf,
  messageOf,
  ndjson,
  outcomeOf,
  parse,
  proposed,
  split,
  trace,
} from './traces.js';

const early = parse(`${proposed}; Accept a 1 x; Decide p x; Accept b 1 x`);

describe('the order of a Paxos run', () => {
  it('shows an early decision in one file, and is listed as unknown in several', async () => {
    expect(messageOf(await check(trace(early)))).toContain('pass --together');
    expect(outcomeOf(await check(trace(early, {}, { order: 'total' }), { together: true }))).toBe(
      'ChosenByQuorum',
    );
    for (const input of [split(early), trace(early)]) {
      const { verdict, unchecked } = await check(input, { together: true });
      expect(verdict).toBe('conforms');
      expect(unchecked).toContainEqual(expect.objectContaining({ name: 'the order across nodes' }));
    }
  });

  it.each([
    [0, 'ChosenByQuorum'],
    [1, 'conforms'],
  ])('follows intervals of length %i', async (length, outcome) => {
    const events = early.map((line, start) => {
      const seq = early.slice(0, start).filter(([, node]) => node === line[1]).length;
      return { ...eventOf(line), process: line[1], seq, start, end: start + length };
    });
    expect(outcomeOf(await check(trace([], {}, { order: 'interval' }) + ndjson(events)))).toBe(outcome);
  });

  it.each([
    [{ t1: 1 }, /^PromisesIncrease$/],
    [{}, /does not order these two lines/],
  ])("judges an acceptor's threads only if clocks order them: %j", async (seen, outcome) => {
    const events = ndjson([
      { action: 'Promise', params: ['a', 2], process: 't1', seq: 0, clock: { t1: 1 } },
      { action: 'Promise', params: ['a', 1], process: 't2', seq: 0, clock: { t2: 1, ...seen } },
    ]);
    expect(outcomeOf(await check(trace([], {}, { order: 'clock' }) + events))).toMatch(outcome);
  });

  it.each([
    ['Promise a 1; Propose p 1 x; Accept a 1 x; Accept b 1 x; Promise b 1; Decide q x', 'PromisedByQuorum'],
    [
      `${chosen}; Promise b 2; Promise c 2; Propose q 2 y; Accept b 2 y; Accept c 2 y; Decide a y`,
      'KeepsEarlierValue',
    ],
    [
      `${proposed}; Accept a 1 x; Decide b x; Promise a 2; Promise b 2; Propose q 2 x; Accept a 2 x; Accept b 2 x`,
      'ChosenByQuorum',
    ],
  ])('blames the cause, and not a node that waits for it: %s', async (text, rule) => {
    expect(outcomeOf(await check(split(parse(text))))).toBe(rule);
  });

  it('rejects nodes that wait for each other in different slots', async () => {
    const start =
      'PromiseAll a 1; PromiseAll b 1; Propose p 7 1 x; Propose p 8 1 y; Accept a 7 1 x; Accept b 8 1 y; Decide a 7 x; Accept a 8 1 y';
    expect(outcomeOf(await check(split(parse(`${start}; Decide b 8 y; Accept b 7 1 x`))))).toBe(
      'ChosenByQuorum',
    );
    expect(outcomeOf(await check(split(parse(`${start}; Accept b 7 1 x; Decide b 8 y`))))).toBe('conforms');
  });

  it.each([
    [
      'Configure d 1 a,b,c,d,e; Accept a 1 1 x; Accept b 1 1 x; Accept c 1 2 y; Accept a 1 2 y',
      { Waived: ['WasProposed'] },
    ],
    [
      'Propose a 2 1 x; Accept a 2 1 x; Accept b 2 1 x; Decide d 2 x; Configure d 2 a,b,c; Configure A 1 a,b,d',
      { FirstBallot: 1 },
    ],
  ])('is inconclusive if that of the changes matters: %s', async (text, constants) => {
    expect(outcomeOf(await check(trace(parse(text), constants)))).toBe('conforms');
    expect(outcomeOf(await check(split(parse(text), constants)))).toMatch(/order of the Configure lines/);
  });

  it('needs the file of an acceptor only if its lines could matter', async () => {
    const without = (text: string) =>
      Object.fromEntries(Object.entries(split(parse(text))).filter(([name]) => name !== 'c.ndjson'));
    expect(outcomeOf(await check(without(`${chosen}; Decide p x`)))).toBe('conforms');
    expect(outcomeOf(await check(without(`${proposed}; Accept a 1 x; Decide p x`)))).toMatch(/no lines of c/);
    expect(outcomeOf(await check(without(`${chosen}; Decide p x; Decide q y`)))).toBe('ChosenByQuorum');
  });

  it('does not blame a node for lines that were cut off or left out', async () => {
    const files = split(parse(`${chosen}; Decide p x`));
    const own = files['b.ndjson'] ?? '';
    expect(outcomeOf(await check({ ...files, 'b.ndjson': own.slice(0, -9) }))).toMatch(
      /b.ndjson is truncated/,
    );
    expect(outcomeOf(await check({ 'b.ndjson': own }))).toMatch(/no lines of a, c/);
  });

  it('gives each file of a proposer its own lane', async () => {
    const restarted = (line: string) =>
      check({ ...split(parse(chosen)), 'restart.ndjson': trace(parse(line)) });
    expect(outcomeOf(await restarted('Decide p x'))).toBe('conforms');
    const { divergence } = await restarted('Decide p y');
    expect(divergence?.lanes.map(({ process }) => process)).toEqual(['a', 'b', 'p', 'p#2']);
  });

  it('is unknown if an acceptor has two files', async () => {
    const files = { ...split(parse(chosen)), 'restart.ndjson': trace(parse('Promise a 0')) };
    expect(outcomeOf(await check(files))).toMatch(/the acceptor a also has lines in/);
  });
});

describe('following a Paxos run', () => {
  it('refuses a directory, instead of waiting for the traces of a store', async () => {
    await expect(check(split(early), { follow: true })).rejects.toThrow('exactly one trace');
  });

  it.each([
    ['Promise c 9; Promise c 5', 'PromisesIncrease'],
    ['Request k y', 'WasRequested'],
    ['Promise c 9; Promise a 5; Decide p x', 'conforms'],
  ])('gives the verdict on %s', async (appended, outcome) => {
    const file = join(writeFiles({ 'run.ndjson': trace(parse(chosen)) }), 'run.ndjson');
    const stop = new AbortController();
    const onProgress = (status: string) => {
      if (status.includes(' 5 events')) appendFileSync(file, ndjson(parse(appended).map(eventOf)));
      if (status.includes(' 8 events')) stop.abort();
    };
    const { executions } = await validateTraces([file], { follow: true, signal: stop.signal, onProgress });
    expect(executions.map(outcomeOf)).toEqual([outcome]);
  });
});
