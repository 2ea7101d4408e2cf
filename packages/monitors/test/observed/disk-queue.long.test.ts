// A server with a queue in front of its disk may restart with any log that it has held since its last flush.

import { readExecutionSync } from '@synod/conformance/internal';
import { expect, it } from 'vitest';
import { checkRaftRun } from '../../src/observed/in-memory.js';
import { seededRandom } from '../replicated-log/corrupt.js';
import { compileModule, type Line } from './module.js';
import { eventsOf, fileOf, outcomeOf, validateScript } from './validator.js';

const Voters = ['a', 'b', 'c', 'd', 'e'];
const replace = 'Buffer b 1 []; Buffer b 1 [[2,"new"]]';
const start = `Vote a a 1; Vote b a 1; Vote c a 1; Store a 1 1 old; Buffer b 1 [[1,"old"]];
  Vote c c 2; Vote d c 2; Vote e c 2; Store c 1 2 new; Store d 1 2 new; Enter b 2; ${replace}`;
const remedy = expect.stringContaining('fifth parameter lastTerm');

it.each([
  [`Restart b 2 None 1 1; ${replace}; Flush b 1; Commit c 1`, 'conforms'],
  ['Restart b 2 None 1 1; Commit c 1', 'CommitRule'],
  ['Restart b 2 None 1 2; Commit c 1', 'conforms'],
  [`Restart b 2 None 1 2; ${replace}`, 'TruncatesOnlyConflicts'],
  ['Restart b 2 None 0 0', 'conforms'],
  ['Flush b 1; Restart b 2 None 0 0', 'PersistentState'],
  ['Flush b 1; Restart b 2 None 1 1', expect.stringContaining('neither on its disk nor in its buffer')],
  ['Flush b 1; Restart b 2 None 1; Commit c 1', 'conforms'],
  [`Restart b 2 None 1; ${replace}; Flush b 1; Commit c 1`, remedy],
  ['Buffer b 1 []; Restart b 2 None 1', remedy],
  ['Restart b 2 None 1; Enter b 1', 'TermNeverDecreases'],
  ['Restart b 2 None 1 x', expect.stringContaining('lastTerm of Restart must be')],
  ['Restart b 2 None 1 1 1', expect.stringContaining('optionally lastTerm')],
])('%s', async (script, outcome) => {
  const report = await validateScript(`${start}; ${script}`, { Voters });
  expect([outcomeOf(report), report.warnings]).toEqual([outcome, []]);
  expect(report.unchecked?.map(({ name }) => name)).not.toContain('the log after a restart');
});

it('does not pass an ambiguous restart silently', async () => {
  const script = `${start}; Restart b 2 None 1; Commit c 1`;
  const { unchecked } = await validateScript(script, { Voters });
  const doubt = expect.objectContaining({ name: 'the log after a restart', reason: remedy });
  expect(unchecked).toContainEqual(doubt);
  const text = fileOf({ spec: 'ObservedRaft', constants: { Voters } }, eventsOf(script));
  expect(checkRaftRun(readExecutionSync(text, 'run.ndjson'), []).unchecked).toContainEqual(doubt);
});

it('points to lastTerm if the replaced write is logged again', async () => {
  const { divergence } = await validateScript(`${start}; StoreBatch b 1 [[1,"old"]]`, { Voters });
  expect(divergence?.rule?.loggingHint).toContain('lastTerm');
});

/** The terms of the entries. */
type Terms = readonly number[];

const batch = (terms: Terms): string => JSON.stringify(terms.map((term) => [term, 'x']));

/** The leaders a and c overwrite each other's entries on b. The last line commits an entry that needs b for its quorum. */
function simulate(seed: number): { readonly script: string; readonly isDurable: boolean } {
  const random = seededRandom(seed);
  const logs: Record<'a' | 'c' | 'disk', Terms> = { a: [], c: [], disk: [] };
  const queue: { readonly log: Terms; isReplaced: boolean }[] = [];
  const lines: string[] = [];
  const follow = (target: Terms): void => {
    const log = queue.at(-1)?.log ?? logs.disk;
    const kept = target.findIndex((term, at) => term !== log[at]);
    for (const write of queue) write.isReplaced ||= write.log.length > kept;
    for (let length = kept < log.length ? kept : kept + 1; length <= target.length; length += 1) {
      const from = Math.max(kept, length - 1);
      lines.push(`Buffer b ${from + 1} ${batch(target.slice(from, length))}`);
      queue.push({ log: target.slice(0, length), isReplaced: false });
    }
  };
  for (let term = 1; ; term += 1) {
    const leader = random(2) === 0 ? 'a' : 'c';
    const log = [...logs[leader], term];
    logs[leader] = log;
    lines.push(...[leader, 'd', 'e'].map((voter) => `Vote ${voter} ${leader} ${term}`));
    lines.push(`Store ${leader} ${log.length} ${term} x`, `Enter b ${term}`);
    follow(log);
    for (const write of queue.splice(0, random(2) * random(queue.length + 1))) {
      logs.disk = write.log;
      if (!write.isReplaced) lines.push(`Flush b ${write.log.length}`);
    }
    if (term < 5 && random(4) > 0) continue;
    logs.disk = queue[random(queue.length + 1)]?.log ?? logs.disk;
    queue.length = 0;
    lines.push(`Restart b ${term} None ${logs.disk.length} ${logs.disk.at(-1) ?? 0}`);
    if (term < 5) continue;
    lines.push(`StoreBatch d 1 ${batch(log)}`, `Commit ${leader} ${log.length}`);
    return { script: lines.join('; '), isDurable: logs.disk.at(-1) === term };
  }
}

const runs = Array.from({ length: 100 }, (_, seed) => simulate(seed));

it('accepts a commit exactly if the entry has reached a simulated disk', async () => {
  expect(new Set(runs.map(({ isDurable }) => isDurable)).size).toBe(2);
  for (const { script, isDurable } of runs)
    expect(outcomeOf(await validateScript(script, { Voters })), script).toBe(
      isDurable ? 'conforms' : 'CommitRule',
    );
});

it('is right without lastTerm, or asks for it', async () => {
  for (const { script, isDurable } of runs) {
    const report = await validateScript(script.replaceAll(/(None \d+) \d+/g, '$1'), { Voters });
    const advice = [
      report.reason,
      report.divergence?.rule?.loggingHint,
      ...(report.unchecked ?? []).map(({ reason }) => reason),
    ].join();
    const isRight = outcomeOf(report) === (isDurable ? 'conforms' : 'CommitRule');
    expect(isRight || advice.includes('lastTerm'), `${script}: ${outcomeOf(report)}`).toBe(true);
  }
});

it('agrees with the module', async () => {
  const cluster = { servers: Voters, voters: Voters, firstIndex: 1, quorums: [] };
  const module = await compileModule('ObservedRaft', cluster, (text) => text);
  for (const { script, isDurable } of runs.slice(0, 10)) {
    const lines = eventsOf(script).map(({ action, params }) => [action, ...params] as unknown as Line);
    let state: number | undefined = module.initial;
    const rejected = lines.find((line) => (state = module.next(state as number, line)) === undefined);
    expect(rejected, script).toBe(isDurable ? undefined : lines.at(-1));
  }
});
