// @module-tag tlc
import { randomNumbers } from '@synod/spec/internal';
import { findTlc } from '@synod/tlc';
import { describe, expect, it } from 'vitest';
import { namings, randomRun, reportsOf, round, step, verdictsOf } from './own-names.js';

const hasTlc = await findTlc({ offline: true }).then(
  () => true,
  () => false,
);

describe.skipIf(!hasTlc)("TLC, with a run's own constants", { timeout: 300_000 }, () => {
  it.each([
    ['Consensus', namings[2]],
    ['Voting', namings[1]],
    ['Paxos', namings[0]],
    ['Paxos', namings[1]],
  ])('gives the verdicts and lines of the model engine for %s', async (spec, naming) => {
    const random = randomNumbers(2);
    const runs = Array.from({ length: 20 }, () => randomRun(spec, naming, 4, random));
    const expected = await verdictsOf(runs, { engine: 'model' });
    expect(new Set(expected.map(({ verdict }) => verdict))).toEqual(new Set(['conforms', 'diverges']));
    expect(await verdictsOf(runs, { engine: 'tlc' })).toEqual(expected);
  });

  it('validates runs that differ only in their ports in one JVM', async () => {
    const runs = [40_009, 9999, 50_000].map((port) => {
      const [a, b, c] = [0, 1, 2].map((i) => `localhost:${port + i}`);
      const Quorum = [
        [a, b],
        [a, c],
      ];
      return [{ constants: { Acceptor: [a, b, c], Quorum } }, ...round(1, 'tea', [a, c])];
    });
    const reports = await reportsOf(runs, { engine: 'tlc' });
    expect(reports.map(({ verdict }) => verdict)).toEqual(Array(3).fill('conforms'));
    // The runs of a batch get equal shares of its duration.
    expect(new Set(reports.map(({ seconds }) => seconds)).size).toBe(1);
  });

  it("keeps a run's quorums, and reports its own acceptors", async () => {
    const constants = {
      Acceptor: ['東京', 'a1', 7],
      Quorum: [
        ['東京', 'a1'],
        ['東京', 7],
      ],
    };
    const [report] = await reportsOf([[{ constants }, ...round(1, 'tea', ['a1', 7])]], { engine: 'tlc' });
    expect(report?.divergence?.first.line).toBe(5);
    expect(JSON.stringify(report)).toContain('東京');
    expect(JSON.stringify(report)).not.toMatch(/\ba[23]\b/);
  });

  it('gives the verdicts and lines of the model engine if prepares are hidden', async () => {
    const random = randomNumbers(4);
    const naming = { acceptors: ['x', 'y', 'z'], values: ['tea', 'milk'], ballots: [0, 1, 2] };
    const runs = Array.from({ length: 30 }, () => {
      const [, ...events] = randomRun('Paxos', naming, 3, random) as { action: string }[];
      const kept = events.filter(({ action }) => action !== 'Phase1a' || random() < 0.1);
      const constants = { Acceptor: naming.acceptors, Ballot: [0, 1, 2, 3] };
      return [{ constants, hidden: ['Phase1a'] }, ...kept.map((event) => ({ ...event, state: {} }))];
    });
    const expected = await verdictsOf(runs, { engine: 'model' });
    expect(new Set(expected.map(({ verdict }) => verdict))).toEqual(new Set(['conforms', 'diverges']));
    expect(await verdictsOf(runs, { engine: 'tlc', invariants: false })).toEqual(expected);
  });

  it('passes no value or ballot that only the renaming has', async () => {
    const constants = { Acceptor: ['x'], Value: ['tea'], Ballot: [0, 1] };
    const runs = [round(1, 'tea', ['x']), round(1, 'v1', ['x']), round(2, 'tea', ['x'])];
    const found = await verdictsOf(
      runs.map((events) => [{ constants }, ...events]),
      { engine: 'tlc' },
    );
    expect(found.map(({ verdict }) => verdict)).toEqual(['conforms', 'could not tell', 'could not tell']);
  });

  it('tries an unnamed ballot above the logged ones, even if the model has those', async () => {
    const header = { constants: { Acceptor: ['x'] }, hidden: ['Phase1a'] };
    const runs = [1, 5].map((ballot) => [header, ...round(ballot, 'tea', ['x']), step('Phase1b', 'x')]);
    const found = await verdictsOf(runs, { engine: 'tlc' });
    expect(found.map(({ verdict }) => verdict)).toEqual(['conforms', 'conforms']);
  });

  it('rejects a proposer that adopts the lower of two votes, whichever model is named', async () => {
    const run = (value: string) => [
      { constants: { Acceptor: ['x', 'y', 'z'] } },
      ...round(11, 'tea', ['x', 'y']).slice(0, -1),
      ...round(22, 'milk', ['y', 'z']),
      ...round(33, value, ['x', 'z']),
    ];
    const [right, wrong] = await reportsOf([run('milk'), run('tea')], {
      engine: 'tlc',
      model: 'MCPaxosTiny',
    });
    expect([right?.verdict, right?.invariants]).toEqual(['conforms', undefined]);
    expect(wrong?.divergence?.first).toMatchObject({ line: 16, text: expect.stringMatching(/33.*tea/) });
  });
});
