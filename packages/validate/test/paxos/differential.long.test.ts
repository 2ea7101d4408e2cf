// The kit encodes ballots, slots and quorums, and tries one interleaving. The reference is the module as it was proved,
// with integer ballots, on the search of all interleavings.

import { join } from 'node:path';
import { writeFiles } from '@synod/testing';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { validateTraces } from '../../src/index.js';
import { acceptors, eventOf, type Line, ndjson, split, trace } from './traces.js';

const spec = new URL('../../../../specs/ObservedPaxosMembers.tla', import.meta.url);

const majorities = '{{"a", "b"}, {"a", "c"}, {"b", "c"}}';
const cfg = `CONSTANTS Node = {"p", "q"} Acceptor = {"a", "b", "c"} Quorum1 = ${majorities} Quorum2 = ${majorities}
  Slot = {0, 1, 2, 3} Ballot = {0, 1, 2, 3} FirstBallot = 0 Value = {"x", "y"} NoOp = {"x", "y"} Waived = {"VotesIncrease", "AdoptsHighestVote"}
  SPECIFICATION Spec`;

const ballots = [
  [-3, 'q'],
  [2 ** 40, 'p'],
  [2 ** 40, 'p2'],
  [2 ** 50, 'a'],
];

const round = fc.record({
  node: fc.constantFrom('p', 'q'),
  slot: fc.constantFrom(1, 1, 1, 2),
  value: fc.constantFrom('x', 'x', 'x', 'y'),
  coversAll: fc.boolean(),
  change: fc.option(fc.tuple(fc.constantFrom('p', 'q'), fc.nat(3), fc.constantFrom(['a', 'b'], ['c'])), {
    freq: 2,
  }),
  promisers: fc.shuffledSubarray(acceptors, { minLength: 2 }),
  voters: fc.shuffledSubarray(acceptors),
});

/** Ballots in sequence, whose proposers ignore the votes. Then a few lines are moved. */
const run = fc
  .tuple(
    fc.array(round, { minLength: 2, maxLength: 4 }),
    fc.array(fc.tuple(fc.nat(), fc.nat()), { maxLength: 3 }),
    fc.boolean(),
  )
  .map(([rounds, moves, hasChanges]) => {
    const lines = rounds.flatMap(
      ({ node, slot, value, coversAll, change, promisers, voters }, ballot): Line[] => [
        ...(hasChanges && change ? [['Configure', ...change] as const] : []),
        ...promisers.map((a): Line => (coversAll ? ['PromiseAll', a, ballot] : ['Promise', a, slot, ballot])),
        ['Propose', node, slot, ballot, value],
        ...voters.map((a): Line => ['Accept', a, slot, ballot, value]),
        ...(voters.length > 1 ? [['Decide', node, slot, value] as const] : []),
      ],
    );
    for (const [from, to] of moves)
      lines.splice(to % lines.length, 0, ...lines.splice(from % lines.length, 1));
    return lines;
  });

const runs = fc.sample(run, { seed: 1, numRuns: 200, unbiased: true });

function withTuple([action, node, ...rest]: Line): Line {
  const position = action === 'PromiseAll' ? 0 : 1;
  return [
    action,
    node,
    ...(action === 'Decide' || action === 'Configure'
      ? rest
      : rest.with(position, ballots[rest[position] as number])),
  ];
}

function plainTrace(lines: readonly Line[], order: string) {
  const events = lines.map((line, index) => {
    const process = String(line[1]);
    const seq = lines.slice(0, index).filter(([, node]) => node === process).length;
    const typed = line.map((part) => (Array.isArray(part) ? { '#set': part } : part)) as unknown as Line;
    return { ...eventOf(typed), process, seq, clock: { [process]: seq + 1 } };
  });
  return ndjson([{ trace: 1, spec: 'ObservedPaxosMembers', order }, ...events]);
}

function write(filesOf: (lines: readonly Line[]) => Record<string, string>) {
  const entries = runs.flatMap((lines, i) =>
    Object.entries(filesOf(lines)).map(([name, text]) => [`${1000 + i}/${name}`, text]),
  );
  return writeFiles(Object.fromEntries(entries));
}

it.each(['total', 'clock'])(
  'the kit agrees with the plain module in %s order',
  { timeout: 300_000 },
  async (order) => {
    const constants = { FirstBallot: ballots[0] };
    const logged = write((lines) =>
      order === 'total'
        ? { 'run.ndjson': trace(lines.map(withTuple), constants) }
        : split(lines.map(withTuple), constants),
    );
    const kit = await validateTraces([logged], { perDirectory: order !== 'total' });
    const plain = await validateTraces([write((lines) => ({ 'run.ndjson': plainTrace(lines, order) }))], {
      spec,
      cfg: join(writeFiles({ 'plain.cfg': cfg }), 'plain.cfg'),
    });
    // Of two conflicting lines, the kit takes the first, which need not give the longest prefix.
    const hasRace = (lines: readonly Line[] = []) =>
      order !== 'total' && lines.some(([action]) => action === 'Configure');
    const results = ({ executions }: typeof kit) =>
      executions.map(({ verdict, matched }, i) => [verdict, hasRace(runs[i]) || matched]);
    expect(results(kit)).toEqual(results(plain));
    for (const verdict of ['conforms', 'diverges'])
      expect(kit.executions.filter((report) => report.verdict === verdict).length).toBeGreaterThan(30);
    const disagreeing = kit.executions.filter((_, i) => {
      const decisions = runs[i]?.filter(([action]) => action === 'Decide') ?? [];
      return decisions.some((a) => decisions.some((b) => a[2] === b[2] && a[3] !== b[3]));
    });
    expect(new Set(disagreeing.map(({ divergence }) => divergence?.rule?.safety?.lost))).toEqual(
      new Set([true]),
    );
  },
);
