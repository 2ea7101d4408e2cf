import { randomNumbers } from '@synod/spec/internal';
import { describe, expect, it } from 'vitest';
import { namings, randomRun, reportsOf, round, step, verdictsOf } from './own-names.js';

const Acceptor = ['x', 'y', 'z'];
const header = { constants: { Acceptor } };
const graph = { engine: 'graph' } as const;
const first = round(11, 'tea', ['x', 'y']);
const chosen = (value: string) => ({ step: false, derived: { chosen: { '#set': [value] } } });

describe("TLC's graph, under a run's own names", () => {
  it.each([
    ['Consensus', 1],
    ['Voting', 3],
    ['Paxos', 2],
  ])('gives the verdicts and lines of the model engine for %s', async (spec, ballots) => {
    const random = randomNumbers(1);
    const runs = namings.flatMap((naming) =>
      Array.from({ length: 15 }, () => randomRun(spec, naming, ballots, random)),
    );
    const expected = await verdictsOf(runs, { engine: 'model' });
    expect(new Set(expected.map(({ verdict }) => verdict))).toEqual(new Set(['conforms', 'diverges']));
    expect(await verdictsOf(runs, graph)).toEqual(expected);
  });

  it("gives the renaming once, and explains a divergence without the model's names", async () => {
    const [report] = await reportsOf([[header, ...first, ...round(22, 'milk', ['y', 'z'])]], graph);
    const renaming = 'x as a1, y as a2, z as a3, milk as v1, tea as v2, ballot 11 as 0, ballot 22 as 1';
    expect(report?.warnings.filter((warning) => warning.includes(renaming))).toHaveLength(1);
    expect(report?.divergence?.first).toMatchObject({ line: 11, text: expect.stringMatching(/22.*milk/) });
    expect(JSON.stringify(report?.divergence)).not.toMatch(/\b[av]\d\b/);
  });

  it('chooses the smallest export, and takes every run that fits one', async () => {
    const all = [['x', 'y'], ['x', 'z'], ['y', 'z'], Acceptor];
    const runs = [
      [{ constants: { Acceptor: ['x'] } }, ...round(5, 'tea', ['x'])],
      [{ constants: { Acceptor, Quorum: all, Value: ['beer', 'milk', 'tea'] } }, ...first, chosen('tea')],
      [{ ...header, hidden: ['Phase1a'] }, step('Phase1b', 'x'), ...first],
      [{ ...header, hidden: ['Phase1a'] }, ...first, step('Phase1b', 'x')],
      [{ model: 'MCPaxosTiny' }, ...round(7, 'v2', ['a1', 'a3'])],
    ];
    const found = (await reportsOf(runs, graph)).map(({ against, verdict }) => `${against} ${verdict}`);
    expect(found).toEqual(['MCPaxosOne conforms', ...Array(4).fill('MCPaxosTiny conforms')]);
  });

  it('says what exceeds the model', async () => {
    const second = round(22, 'tea', Acceptor);
    const runs = [
      [header, ...first, ...second, ...round(33, 'tea', Acceptor)],
      [
        { model: 'MCPaxosTiny', hidden: ['Phase1a'] },
        ...[0, 1, 2].map((b) => round(b, 'v1', ['a1'])[1] as object),
      ],
      [{ ...header, hidden: ['Phase1a'] }, ...first, step('Phase1b', 'x'), ...second],
      [{ constants: { Acceptor: [...Acceptor, 'w'] } }, ...first],
      [{ constants: { Acceptor: ['x', 'y'] } }, ...first],
      [{ constants: { Acceptor, Quorum: [Acceptor] } }, ...first],
    ];
    const causes = ['3 ballots', '3 ballots', 'more ballots', '4 acceptors', '2 acceptors', 'quorums'];
    expect(await verdictsOf(runs, graph)).toEqual(
      causes.map((cause) => ({
        verdict: 'could not tell',
        reason: expect.stringMatching(`${cause}.*--engine tlc`),
      })),
    );
  });

  it('advises --ballots together with the engine that takes it', async () => {
    const run = [
      { ...header, hidden: ['Phase1a'] },
      ...first,
      ...round(22, 'tea', Acceptor),
      step('Phase1b', 'x'),
    ];
    const [refused] = await verdictsOf([run], graph);
    expect(refused?.reason).toContain('--ballots 23 --engine model');
    const [advised] = await verdictsOf([run], { engine: 'model', ballots: 23 });
    expect(advised?.verdict).toBe('conforms');
  });

  it('passes no name or ballot that the run does not have', async () => {
    const tiny = { model: 'MCPaxosTiny' };
    const runs = [
      [tiny, ...round(0, 'v1', ['a1', 'a4'])],
      [tiny, ...round(7, 'vl', ['a1', 'a2'])],
      [header, ...round(11, 'tea', ['x', 'a3'])],
      [{ constants: { Acceptor, Value: ['tea'] } }, ...round(11, 'v2', Acceptor)],
      [{ constants: { Acceptor, Ballot: [0, 1] } }, ...first],
      [header, ...first, step('Phase1b', 'x')],
      [header, ...first.slice(0, -1), chosen('tea')],
      [{ spec: 'Consensus', constants: { Value: ['tea'] } }, { state: { chosen: { '#set': ['v2'] } } }],
      [{}, ...round(0, 'v1', ['a1'])],
    ];
    const verdicts = (await verdictsOf(runs, graph)).map(({ verdict }) => verdict);
    expect(verdicts).toEqual([
      ...Array(5).fill('could not tell'),
      ...Array(3).fill('diverges'),
      'could not tell',
    ]);
  });
});
