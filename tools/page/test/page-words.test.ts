import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { loadModules } from '@synod/compiler';
import { clusterOf } from '@synod/roles';
import { stories } from '@synod/simulator';
import { expect, it } from 'vitest';
import { actionSentence } from '../src/action-words.js';
import { boardOf } from '../src/ballot-board.js';
import { play, withSyncs } from '../src/cluster-play.js';
import { judgeLog } from '../src/log-session.js';
import { logFolds, logRows, stateAfter, tellFault, verdictText } from '../src/log-words.js';
import { ModelSession } from '../src/model-session.js';
import { refusalWords } from '../src/refusal-words.js';
import { foldedRun } from '../src/run-folds.js';
import { tellStep } from '../src/step-words.js';
import { branchesOf, itemsOf } from '../src/told-story.js';
import { doors, longPromise } from './long-logs.js';

const root = join(import.meta.dirname, '../../..');
const textsIn = (folder: string) =>
  Object.fromEntries(
    readdirSync(join(root, folder))
      .filter((file) => /\.(?:tla|cfg)$/.test(file))
      .map((file) => [file, readFileSync(join(root, folder, file), 'utf8')]),
  );
const files = { ...textsIn('specs/study'), ...textsIn('specs') };
const source = (name: string) => ({ root: name, files, cfg: files[`${name}.cfg`] ?? '' });

const judged = async (name: string) => {
  const bytes = readFileSync(join(root, 'traces/executions', name));
  return judgeLog([{ name, bytes }], source('MCPaxosTiny'));
};

it('tells the forgotten promise, the line where it was made, and the vote that breaks it', async () => {
  const log = await judged('paxos-forgotten-promise.ndjson');
  const state = stateAfter(log, log.allowed) ?? {};
  const told = log.report.divergence && tellFault(log.report.divergence, boardOf(state));
  expect(told?.says).toBe('a2 voted in ballot 0 after it had promised ballot 1.');
  const rows = logRows(log, told);
  const wrong = rows[log.allowed];
  expect([wrong?.number, wrong?.says, rows[wrong?.brokenBy ?? 0]?.number]).toEqual([
    10,
    'a2 votes for v1 in ballot 0',
    8,
  ]);
  expect(rows.slice(log.allowed + 1).map(({ sign }) => sign)).toEqual(['unread', 'unread']);
});

/** A log with its folds closed: the lines that are seen, and for a fold minus the number of its steps. */
async function folded(text: string, from: Parameters<typeof judgeLog>[1]) {
  const log = await judgeLog([{ name: 'log', bytes: Buffer.from(text) }], from);
  const { divergence } = log.report;
  const rows = logRows(log, divergence && tellFault(divergence, boardOf(stateAfter(log, log.allowed) ?? {})));
  const { items } = foldedRun(rows.length, logFolds(log, rows), [], log.allowed);
  return {
    log,
    rows,
    seen: items.map((one) => (typeof one === 'number' ? rows[one]?.number : one.first - one.last - 1)),
  };
}

it('folds a long log, but for the proposal that the vote has read and the promise that it breaks', async () => {
  const { rows, seen } = await folded(longPromise(), source('MCPaxosTiny'));
  expect(seen).toEqual([
    -1803, 1805, -1802, 3608, -1195, 4804, 4805, 4806, 4807, 4808, 4809, 4810, 4811, 4812, -1800,
  ]);
  expect([rows[1803]?.says, rows[3606]?.says]).toEqual(['ballot 0 proposes v1', 'a2 promises ballot 1']);
  expect([rows[4808]?.reads, rows[4808]?.brokenBy]).toEqual([[1803], 3606]);
});

it('keeps the step that forbids the fault in any specification, and shows no state that is not known', async () => {
  const { 'log.ndjson': text = '', ...own } = doors(2000);
  const { log, seen } = await folded(text, { root: 'Doors', files: own, cfg: own['Doors.cfg'] ?? '' });
  expect(seen.slice(0, 4)).toEqual([-20, 22, -1963, 1986]);
  expect([21, 1000, 1990].map((at) => stateAfter(log, at)?.['x'])).toEqual(['20', undefined, '1988']);
});

it('says that a log is allowed only if it is', async () => {
  const { report, steps, allowed } = await judged('paxos.ndjson');
  expect(verdictText(report)).toBe('Paxos allows all 7 steps of this log.');
  expect(steps).toHaveLength(allowed);
  const untold = { ...report, verdict: 'could not tell' as const, reason: 'a line is damaged' };
  expect(verdictText(untold)).toBe('It could not be told: a line is damaged');
});

it('tells other mistakes in words, too', async () => {
  const { report, ...log } = await judged('paxos-other-value.ndjson');
  const board = boardOf(stateAfter({ report, ...log }, log.allowed) ?? {});
  expect(report.divergence && tellFault(report.divergence, board).says).toBe(
    'Ballot 1 proposed v2 although a promise named another vote.',
  );
});

it('finds a shortest way to a state where an algorithm fails, and says which steps are left', async () => {
  const session = await ModelSession.open(source('Majority'));
  const { ends, labels = [], isWhole } = session.failure();
  expect([ends, labels.length, isWhole]).toEqual([
    'Nothing can be decided any more, whatever happens next,',
    4,
    true,
  ]);
  const paxos = await ModelSession.open(source('MCPaxosTiny'));
  const [start] = paxos.opened.initial;
  const { next } = paxos.moment(start?.to ?? 0);
  expect(next.map(({ label, state }) => tellStep(label, state).says)).toEqual([
    'ballot 0 begins',
    'ballot 1 begins',
  ]);
  const [refused] = paxos.refused(start?.to ?? 0);
  expect(refused?.conditions[0]?.text).toBe('\\E m \\in msgs');
  expect(refusalWords(refused?.label ?? '', start?.state ?? {})).toBe('a1 has no ballot to promise');
});

it('plays a cluster by the moves that a schedule has', () => {
  const cluster = clusterOf(['a1', 'a2', 'a3'], { proposers: ['p0'], learners: ['p0'] });
  const asked = withSyncs(cluster, [], { move: 'propose', node: 'p0', value: 'A' });
  const heard = withSyncs(cluster, asked, { move: 'deliver', from: 'p0', to: 'a1', type: '1a', bal: 0 });
  const { rows, ballots } = play(cluster, heard);
  expect(rows.map(({ says, lane, reads }) => [says, lane, reads])).toEqual([
    ['ballot 0 begins', 'p0', []],
    ['a1 promises ballot 0', 'a1', [0]],
  ]);
  expect(ballots).toBe(2);
});

it('tells every story to its end, in each of its ways', () => {
  for (const story of stories) {
    for (const name of [undefined, ...branchesOf(story).map((branch) => branch.name)]) {
      const items = itemsOf(story, name);
      const counts = items.map(({ moves }) => moves.length);
      expect(counts, `${story.name} ${name}`).toEqual(counts.toSorted((one, other) => one - other));
      expect(items.filter(({ type }) => type === 'text').length).toBeGreaterThan(1);
    }
  }
});

it('takes the words of a step from the comment above its action, unless that is a heading', async () => {
  const words = async (folder: string, module: string, action: string, ...parameters: number[]) => {
    const modules = await loadModules(module, async (name) => textsIn(folder)[`${name}.tla`]);
    return actionSentence(modules, { key: action, action, parameters });
  };
  expect(await words('specs', 'Raft', 'Stand', 3, 0)).toBe('Server 3 stands for leader of term 0');
  expect(await words('examples/two-phase-commit', 'TwoPhase', 'AskAll')).toBeUndefined();
});
