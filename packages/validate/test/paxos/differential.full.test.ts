// The kit encodes ballots, slots and quorums, and tries one interleaving. The reference is the module as it was proved,
// with integer ballots, on the search of all interleavings.

import { join } from 'node:path';
import { writeFiles } from '@synod/testing';
import { expect, it } from 'vitest';
import { validateTraces } from '../../src/index.js';
import { ballots, runs, withTuple, write } from './random-runs.js';
import { eventOf, type Line, ndjson, split, trace } from './traces.js';

const spec = new URL('../../../../specs/ObservedPaxosMembers.tla', import.meta.url);

const majorities = '{{"a", "b"}, {"a", "c"}, {"b", "c"}}';
const cfg = `CONSTANTS Node = {"p", "q"} Acceptor = {"a", "b", "c"} Quorum1 = ${majorities} Quorum2 = ${majorities}
  Slot = {0, 1, 2, 3} Ballot = {0, 1, 2, 3} FirstBallot = 0 Value = {"x", "y"} NoOp = {"x", "y"} Waived = {"VotesIncrease", "AdoptsHighestVote"}
  SPECIFICATION Spec`;

function plainTrace(lines: readonly Line[], order: string) {
  const events = lines.map((line, index) => {
    const process = String(line[1]);
    const seq = lines.slice(0, index).filter(([, node]) => node === process).length;
    const typed = line.map((part) => (Array.isArray(part) ? { '#set': part } : part)) as unknown as Line;
    return { ...eventOf(typed), process, seq, clock: { [process]: seq + 1 } };
  });
  return ndjson([{ trace: 1, spec: 'ObservedPaxosMembers', order }, ...events]);
}

it.each(['total', 'clock'])(
  'the kit agrees with the plain module in %s order',
  { timeout: 300_000 },
  async (order) => {
    const constants = { FirstBallot: ballots[0], Waived: ['VotesIncrease', 'AdoptsHighestVote'] };
    const logged = write((lines) =>
      order === 'total'
        ? { 'run.ndjson': trace(lines.map(withTuple), constants) }
        : split(lines.map(withTuple), constants),
    );
    const kit = await validateTraces([logged], { perDirectory: order !== 'total' });
    const plain = await validateTraces([write((lines) => ({ 'run.ndjson': plainTrace(lines, order) }))], {
      spec,
      allow: ['order-dependent'],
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
