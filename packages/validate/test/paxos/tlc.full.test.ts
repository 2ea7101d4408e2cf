// @module-tag tlc
// @module-tag linux
import { chmodSync, readFileSync } from 'node:fs';
import { writeFiles } from '@synod/testing';
import { findTlc } from '@synod/tlc';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { type TraceReport, type ValidateTracesOptions, validateTraces } from '../../src/index.js';
import { LineMatcher } from '../../src/paxos/matcher.js';
import { networkRun } from './network.js';
import { ballots, withTuple, write } from './random-runs.js';
import { bugs as reportBugs, reportingRun } from './reporting-runs.js';
import { check, chosen, type Line, ndjson, outcomeOf, parse, proposed, split, trace } from './traces.js';

/** Puts a script in front of Java, which filters TLC's output. Returns a count of TLC's starts. */
async function watchJava(filter = 'cat') {
  const { java } = await findTlc({ offline: true });
  const script = `#!/bin/sh\n[ "$1" = -version ] || echo >> "$JAVA_HOME/starts"\n"${java}" "$@" | ${filter}\n`;
  const home = writeFiles({ 'bin/java': script, starts: '' });
  chmodSync(`${home}/bin/java`, 0o755);
  vi.stubEnv('JAVA_HOME', home);
  return () => readFileSync(`${home}/starts`).length;
}

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

const hasTlc = await findTlc({ offline: true }).then(
  () => true,
  () => false,
);

const onTlc = { engine: 'tlc' } as const;

const directoryOf = (texts: readonly string[]) =>
  writeFiles(Object.fromEntries(texts.map((text, i) => [`${1000 + i}/run.ndjson`, text])));

const reportsOf = async (dir: string, options: ValidateTracesOptions = {}) =>
  (await validateTraces([dir], { allow: ['nothing-to-check'], ...options })).executions;

const summary = ({ verdict, reason, matched, divergence }: TraceReport) => [
  verdict,
  reason,
  matched,
  divergence?.first,
  divergence?.causal,
];

async function expectAgreement(dir: string, options: ValidateTracesOptions = {}) {
  const starts = await watchJava();
  const reports = await reportsOf(dir, { ...options, ...onTlc });
  expect(starts()).toBe(1);
  expect(reports.map(summary)).toEqual((await reportsOf(dir, options)).map(summary));
  expect(new Set(reports.map(({ engine }) => engine))).toEqual(new Set(['tlc']));
  for (const verdict of ['conforms', 'diverges'])
    expect(reports.filter((report) => report.verdict === verdict).length).toBeGreaterThan(
      reports.length / 10,
    );
  return reports;
}

describe.skipIf(!hasTlc)('--engine tlc', { timeout: 300_000 }, () => {
  it.each([false, true])('agrees with the kit in one JVM (a file per node: %s)', async (perDirectory) => {
    const variants = [
      {},
      { Quorum1: 3, Quorum2: 1 },
      { Quorum: [['a'], ['a', 'b']] },
      { Waived: ['KeepsEarlierValue', 'PromisedByQuorum'] },
      { Waived: ['WasProposed', 'PromisesIncrease', 'KeepsPromise'] },
      { NoOp: ['x'] },
      { FirstBallot: ballots[1] },
    ];
    const dir = write((plain, i) => {
      const requests = i % 3 === 0 ? parse(`Request client ${i % 2 === 0 ? 'x' : 'y'}`) : [];
      const lines = [...requests, ...plain.map(withTuple)];
      const constants = { ...(i % 5 > 0 && { FirstBallot: ballots[0] }), ...variants[Math.floor(i / 29)] };
      return perDirectory ? split(lines, constants) : { 'run.ndjson': trace(lines, constants) };
    });
    const reports = await expectAgreement(dir, { perDirectory });
    expect(new Set(reports.map(({ divergence }) => divergence?.rule?.name)).size).toBeGreaterThan(9);
  });

  it.each([
    ['ObservedPaxos', 'clock', 30],
    ['ObservedPaxos', 'causal', 25],
    ['Paxos', 'total', 100],
    ['Paxos', 'causal', 15],
  ] as const)('judges runs of %s in %s order in one JVM', async (spec, order, length) => {
    const bugs = [undefined, 'few promises', 'ignores votes', 'ignores promise', 'few votes'] as const;
    const texts = Array.from({ length }, (_, i) => ndjson(networkRun(i, bugs[i % 5])(spec, order)));
    const reports = await expectAgreement(directoryOf(texts), { perDirectory: true });
    expect(new Set(reports.filter((_, i) => i % 5 === 0).map(outcomeOf))).toEqual(new Set(['conforms']));
    expect(reports.some(({ divergence }) => divergence?.causal?.unheard)).toBe(order === 'causal');
  });

  it.each([false, true])('agrees on reports (a file per node: %s)', async (perDirectory) => {
    const files = Array.from({ length: 49 }, (_, i) => reportingRun(i, reportBugs[i % 7]).events).flatMap(
      (events, i) =>
        (perDirectory ? ['a', 'b', 'c', 'p'] : ['all']).map((node) => [
          `${1000 + i}/${node}.ndjson`,
          trace([]) + ndjson(events.filter(({ params }) => !perDirectory || params.node === node)),
        ]),
    );
    const reports = await expectAgreement(writeFiles(Object.fromEntries(files)), { perDirectory });
    expect(new Set(reports.map(outcomeOf))).toEqual(new Set(['conforms', 'ReportsHighestVote']));
  });

  it('agrees on arbitrary reports of one slot', async () => {
    const reports = [null, ...[1, 2, 3].flatMap((ballot) => ['x', 'y'].map((value) => ({ ballot, value })))];
    const second = 'Promise b 3; Promise c 3; Propose q 3 y; Accept a 3 y';
    const texts = [
      `${chosen}; Decide a x`,
      `${chosen}; Decide b x`,
      `${proposed}; ${second}; Accept a 1 x`,
    ].flatMap((before) =>
      [1, 2, 4].flatMap((ballot) =>
        reports.map(
          (reported) =>
            trace(parse(before)) + ndjson([{ action: 'Promise', params: { node: 'a', ballot, reported } }]),
        ),
      ),
    );
    expect(await expectAgreement(directoryOf(texts))).toHaveLength(63);
  });

  it('takes compound ballots, and compares objects in full', async () => {
    const value = { op: 'put', key: '⊥"\n====' };
    const run = (decided: object) =>
      trace([
        ...parse(chosen).map(
          ([action, node, , x]): Line => [action, node, [1, 'east'], ...(x ? [value] : [])],
        ),
        ['Decide', 'a', decided],
      ]);
    const reports = await reportsOf(
      directoryOf([run({ key: value.key, op: 'put' }), run({ op: 'put' })]),
      onTlc,
    );
    expect(reports.map(outcomeOf)).toEqual(['conforms', 'ChosenByQuorum']);
  });

  it('confirms the other rules of a run that promises below a vote', async () => {
    const reports = await reportsOf(
      directoryOf([trace(parse(`${chosen}; Accept c 1 x; Promise c 0`))]),
      onTlc,
    );
    expect(reports.map(outcomeOf)).toEqual(['VotesIncrease']);
  });

  it('lists each rule that TLC skips', async () => {
    const lucky = `${proposed}; Accept a 1 x; Promise b 2; Promise c 2; Promise a 3; Promise b 3; Propose p 3 y`;
    const lower = `${proposed}; Promise a 2; Promise b 2; Propose p 2 x; Accept c 2 x; Accept c 1 x`;
    const texts = [
      trace(parse(lucky), { Waived: ['AdoptsHighestVote'] }),
      trace(parse(lower), { Waived: ['VotesIncrease'] }),
      trace(parse(chosen), { Waived: ['WasProposed'] }),
    ];
    const reports = await reportsOf(directoryOf(texts), onTlc);
    expect(reports).toMatchObject(
      ['AdoptsHighestVote', 'VotesIncrease', 'WasProposed'].map((rule) => ({
        verdict: 'conforms',
        unchecked: expect.arrayContaining([expect.objectContaining({ name: `the rule ${rule}` })]),
      })),
    );
  });

  describe("with a bug in the kit's matcher", () => {
    const take = Reflect.get(LineMatcher.prototype, 'take');
    const plantIn = (action: string) =>
      vi.spyOn(LineMatcher.prototype, 'take').mockImplementation(function (this: LineMatcher, line) {
        return line.action === action || take.call(this, line);
      });

    it.each([
      ['Decide', `${proposed}; Accept a 1 x; Decide p x`, 'conforms', /:6: .*disagree: only the kit accepts/],
      ['Accept', `${chosen}; Decide p x`, 'diverges', /:7: .*disagree: only TLC accepts/],
    ])('is inconclusive if the kit skips %s', async (action, text, wrong, reason) => {
      plantIn(action);
      expect((await check(trace(parse(text)))).verdict).toBe(wrong);
      const report = await check(trace(parse(text)), onTlc);
      expect(report).toMatchObject({ verdict: 'could not tell', reason: expect.stringMatching(reason) });
      expect(report.divergence).toBeUndefined();
      expect((await check(split(parse(text)), onTlc)).reason).toContain('disagree');
    });

    it('objects to every early decision of a causal run', async () => {
      const runs = Array.from({ length: 10 }, (_, i) =>
        networkRun(i, 'few votes')('ObservedPaxos', 'causal'),
      );
      const dir = directoryOf(runs.map(ndjson));
      const early = (await reportsOf(dir)).map(({ verdict }) => verdict === 'diverges');
      plantIn('Decide');
      expect(early).toContain(true);
      expect((await reportsOf(dir, onTlc)).map((report) => outcomeOf(report).includes('disagree'))).toEqual(
        early,
      );
    });
  });

  it('refuses a run by name, and judges the others', async () => {
    const texts = [
      trace(parse('Promise a 1 1 left; Promise a 1 1 right')),
      trace(parse('Promise a 1'), { Acceptor: 'abcdefghijkl'.split('') }),
      trace(Array.from({ length: 10_001 }, (_, slot): Line => ['Promise', 'a', slot, 1])),
      trace(parse('Prepare a 1')),
      trace(parse('Promise a 1 1 left')),
    ];
    expect((await reportsOf(directoryOf(texts), onTlc)).map(outcomeOf)).toEqual(
      ['several groups', 'over 11 acceptors', 'lines times slots', 'no action Prepare', 'conforms'].map(
        (text) => expect.stringContaining(text),
      ),
    );
  });

  it('keeps the verdicts that TLC reached before it died, and no others', async () => {
    await watchJava(`sed '/^"<</q'`);
    const reports = await reportsOf(directoryOf([trace(parse(chosen)), trace(parse(proposed))]), onTlc);
    expect(reports.map(outcomeOf)).toEqual([expect.stringContaining('TLC did not finish'), 'conforms']);
  });

  it('uses a model called ObservedPaxos beside the trace', async () => {
    const dir = writeFiles({
      'ObservedPaxos.tla': "---- MODULE ObservedPaxos ----\nVARIABLE x\nInit == x = 0\nNext == x' = 1\n====",
      'ObservedPaxos.cfg': 'INIT Init NEXT Next',
      'run.ndjson': ndjson([{ trace: 1, spec: 'ObservedPaxos' }, { action: 'Next' }]),
    });
    expect((await reportsOf(`${dir}/run.ndjson`, onTlc)).map(outcomeOf)).toEqual(['conforms']);
  });
});

it("--engine graph names the engine that takes the kit's log", async () => {
  expect(await check(trace(parse(chosen)), { engine: 'graph' })).toMatchObject({
    verdict: 'could not tell',
    reason: expect.stringContaining('--engine tlc'),
  });
});
