import { join } from 'node:path';
import { writeFiles } from '@synod/testing';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { type TraceReport, validateTraces } from '../../src/index.js';
import { LineMatcher } from '../../src/paxos/matcher.js';
import { acceptors, check, eventOf, type Line, ndjson, outcomeOf, parse, trace } from './traces.js';

/** In `Propose p 1 x < a b`, p has heard the latest lines of a and b. `a/2` is another process of the node a. */
function eventsOf(text: string) {
  const clocks = new Map<string, Record<string, number>>();
  return text.split('; ').map((part) => {
    const [step = '', senders = ''] = part.split(' < ');
    const [[action, name, ...rest]] = parse(step) as [Line];
    const process = String(name);
    const clock = { ...clocks.get(process) };
    for (const [other, time] of senders
      .split(' ')
      .flatMap((sender) => Object.entries(clocks.get(sender) ?? {})))
      clock[other] = Math.max(time, clock[other] ?? 0);
    const seq = clock[process] ?? 0;
    clock[process] = seq + 1;
    clocks.set(process, clock);
    return { ...eventOf([action, process.split('/')[0], ...rest]), process, seq, clock };
  });
}

const run = (text: string, order = 'causal') => trace([], {}, { order }) + ndjson(eventsOf(text));
const waivers = ({ unchecked = [] }: TraceReport) => unchecked.map(({ waiver }) => waiver);

/** The faulty twin does not hear the sender in brackets. */
const faulty = (text: string) => text.replace(/\[.*\]/, '');
const correct = (text: string) => text.replaceAll(/[[\]]/g, '');

const early = 'Promise a 1; Promise b 1; Propose p 1 x < a [b]';
const proposed = correct(early);
const voted = `${proposed}; Accept a 1 x < p; Accept b 1 x < p`;

async function follow(text: string, events: number) {
  const file = join(writeFiles({ 'run.ndjson': text }), 'run.ndjson');
  const stop = new AbortController();
  const onProgress = (status: string) => {
    if (status.includes(` ${events} events`)) stop.abort();
  };
  const { executions } = await validateTraces([file], {
    follow: true,
    allow: ['nothing-to-check'],
    signal: stop.signal,
    onProgress,
  });
  return executions[0] as TraceReport;
}

describe.each([
  ['a proposal', 'PromisedByQuorum', 'p', [1], `${early}; Accept a 1 x < p`],
  ['a vote', 'WasProposed', 'a', [1, 2], `${proposed}; Accept a 1 x < [p]`],
  ['a decision', 'ChosenByQuorum', 'k', [4], `${voted}; Decide k x < a [b]`],
  ['a value', 'WasRequested', 'p', [0], `Request k x; ${proposed} [k]`],
  ['a repeated promise', 'PromisedByQuorum', 'p', [2], `Promise a 1; ${early}`],
  [
    'a restarted proposer',
    'PromisedByQuorum',
    'p/2',
    [6],
    `${voted}; Promise a/2 2 < a; Promise c 2; Propose p/2 2 x < a/2 [c]`,
  ],
  [
    'new acceptors',
    'PromisedByQuorum',
    'p',
    [2],
    'PromiseAll a 1; PromiseAll b 1; PromiseAll d 1; Configure p 5 a,d,e; Propose p 5 1 x < a b [d]',
  ],
])('the causal past of %s', (_, rule, observer, unheard, text) => {
  it('must allow the line', async () => {
    const report = await check(run(faulty(text)));
    expect(outcomeOf(report)).toBe(rule);
    expect(report.divergence).toMatchObject({
      first: { process: observer },
      causal: { observer, unheard: unheard.map((index) => ({ index })) },
    });
    expect(outcomeOf(await check(run(correct(text))))).toBe('conforms');
  });

  it('is a doubt with "clock"', async () => {
    const report = await check(run(faulty(text), 'clock'));
    expect(report.verdict).toBe('could not tell');
    expect(waivers(report)).toContain('order-dependent');
    expect(waivers(await check(run(correct(text), 'clock')))).not.toContain('order-dependent');
  });
});

describe('a causal Paxos run', () => {
  it('leads with the earliest failure, and names no line that would not help', async () => {
    const { divergence } = await check(run('Promise a 1; Promise b 2; Propose p 1 x < a; Decide a y < p'));
    expect(divergence?.causal).toEqual({ observer: 'p', past: { a: 1, b: 0, p: 0 } });
  });

  it('counts the earlier lines of the failing process, and all that it has heard through others', async () => {
    const events = ndjson([
      { action: 'Promise', params: ['a', 1], process: 'a', seq: 0, clock: { a: 1 } },
      { action: 'Promise', params: ['b', 2], process: 'b', seq: 0, clock: { a: 1, b: 1 } },
      { action: 'Request', params: ['p', 'x'], process: 'p', seq: 0, clock: { b: 1, p: 1 } },
      { action: 'Propose', params: ['p', 1, 'x'], process: 'p', seq: 1, clock: { b: 1, p: 2 } },
    ]);
    const { divergence } = await check(trace([], {}, { order: 'causal' }) + events);
    expect(divergence?.causal).toEqual({ observer: 'p', past: { a: 1, b: 1, p: 1 } });
  });

  it.each([
    [0, 'conforms', []],
    [2000, 'could not tell', [expect.stringContaining('time ran out')]],
  ])('with "clock", passes that start after %i of 1000 ms give: %s', async (elapsedMs, expected, reasons) => {
    onTestFinished(() => void vi.restoreAllMocks());
    const take = vi.spyOn(LineMatcher.prototype, 'take');
    const isMerged = () => take.mock.results.filter(({ value }) => value === true).length >= 3;
    vi.spyOn(performance, 'now').mockImplementation(() => (isMerged() ? elapsedMs : 0));
    const { verdict, unchecked = [] } = await check(run(proposed, 'clock'), { timeoutMs: 1000 });
    const listed = unchecked.filter(({ waiver }) => waiver === 'order-dependent');
    expect([verdict, listed.map(({ reason }) => reason)]).toEqual([expected, reasons]);
  });

  it('rejects a proposal that only an unheard promise would justify', async () => {
    const text = `Request p x; ${proposed}; Accept a 1 x < p; Promise b 2; Promise c 2; Request k y < c; Promise a 3; Promise b 3; Promise c 3; Propose q 3 y < k a b [c]`;
    expect(outcomeOf(await check(run(faulty(text))))).toBe('AdoptsHighestVote');
    expect(outcomeOf(await check(run(correct(text))))).toBe('conforms');
    expect(waivers(await check(run(faulty(text), 'clock')))).toContain('order-dependent');
  });

  it("is inconclusive if it depends on the order of one acceptor's processes", async () => {
    expect(outcomeOf(await check(run('Promise a 1; Promise a/2 2')))).toMatch(
      /does not order these two lines/,
    );
  });

  it('needs no file of an unheard acceptor, and counts as "clock" if one file says so', async () => {
    const files = (...orders: string[]) =>
      Object.fromEntries(
        eventsOf(faulty(early)).map((event, i) => [
          `${i}.ndjson`,
          trace([], {}, { order: orders[i] }) + ndjson([event]),
        ]),
      );
    expect(outcomeOf(await check(files('causal', 'causal', 'causal')))).toBe('PromisedByQuorum');
    expect(await check(files('causal', 'clock', 'causal'))).toMatchObject({
      reason: expect.stringContaining('order-dependent'),
      warnings: [expect.stringContaining('counts as "clock"')],
    });
  });

  it.each([
    ['PromisedByQuorum', faulty(early)],
    ['conforms', proposed],
  ])('gives %s when it is followed or mapped', async (outcome, text) => {
    expect(outcomeOf(await follow(run(text), 3))).toBe(outcome);
    const rule = (action: string, count: number) => ({
      when: { '$.action': action },
      action,
      params: Array.from({ length: count }, (_, i) => `$.params[${i}]`),
    });
    const map = {
      map: 1,
      spec: 'ObservedPaxos',
      order: 'causal',
      constants: { Acceptor: acceptors },
      every: { process: '$.process', seq: '$.seq', clock: '$.clock' },
      lines: [rule('Promise', 2), rule('Propose', 3)],
    };
    expect(
      outcomeOf(await check({ 'map.json': JSON.stringify(map), 'run.ndjson': ndjson(eventsOf(text)) })),
    ).toBe(outcome);
  });
});

describe('the hint at a safe deviation', () => {
  const steps = (text: string) => {
    const constants = {
      Acceptor: acceptors,
      Quorum: [
        ['a', 'b'],
        ['a', 'c'],
        ['b', 'c'],
      ],
      Value: ['x'],
    };
    const events = eventsOf(text).map(({ params: [node, ...params], ...event }) =>
      event.action === 'Phase1b'
        ? { ...event, params: [node], state: { maxBal: { [String(node)]: 1 } } }
        : { ...event, params },
    );
    return ndjson([{ trace: 1, spec: 'Paxos', order: 'causal', constants }, ...events]);
  };
  const repeated = 'Phase1a p 1; Phase1b a < p; Phase1b a; Phase1b b < p; Phase2a p 1 x < a [b]';

  it.each([
    [true, correct(repeated)],
    [false, faulty(repeated)],
    [false, 'Phase1a p 1; Phase1b a'],
  ])('is %s for %s', async (isGiven, text) => {
    for (const report of [await check(steps(text)), await follow(steps(text), eventsOf(text).length)])
      expect([report.reason ?? report.verdict, report.divergence?.deviation !== undefined]).toEqual([
        'diverges',
        isGiven,
      ]);
  });
});
