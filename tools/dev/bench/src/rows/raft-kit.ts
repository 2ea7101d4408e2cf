// Validation of long ObservedRaft traces.
import { appendFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { thousands } from '@synod/tla/internal';
import { moduleOptions } from '../inputs/long-traces.js';
import type { BenchContext, Benchmark } from './row.js';
import { scriptVariant, synodCommand } from './variants.js';

const servers = ['s1', 's2', 's3'] as const;
const entriesPerTerm = 100;

type Line = readonly [action: string, server: string, ...params: readonly (string | number)[]];

/** An election, entries that every server stores and commits, and one that the next leader overwrites. */
function* termLines(term: number): Generator<Line> {
  const leader = servers[term % servers.length] as string;
  const order = [leader, ...servers.filter((server) => server !== leader)];
  // The previous leader has a longer log, so it cannot vote.
  const previous = servers[(term - 1) % servers.length];
  for (const server of order)
    yield server === previous ? ['Enter', server, term] : ['Vote', server, leader, term];
  const last = term * entriesPerTerm;
  for (let index = last - entriesPerTerm + 1; index <= last; index += 1) {
    for (const server of order) yield ['Store', server, index, term, `put k${index}`];
    for (const server of order) yield ['Commit', server, index];
  }
  yield ['Store', leader, last + 1, term, 'lost'];
}

/** Writes a correct run, both as `all.ndjson` and as one file per server in `servers`. */
function writeRun(dir: string, events: number): void {
  mkdirSync(join(dir, 'servers'), { recursive: true });
  const files = [undefined, ...servers].map((server) => ({
    server,
    path: join(dir, server === undefined ? 'all.ndjson' : `servers/${server}.ndjson`),
  }));
  const header = { trace: 1, spec: 'ObservedRaft', order: 'total', constants: { Voters: servers } };
  for (const { path } of files) writeFileSync(path, `${JSON.stringify(header)}\n`);
  for (let term = 1, left = events; left > 0; term += 1) {
    const lines = [...termLines(term)].slice(0, left);
    left -= lines.length;
    for (const { server, path } of files) {
      const own = lines.filter(([, name]) => server === undefined || name === server);
      appendFileSync(
        path,
        own.map(([action, ...params]) => `${JSON.stringify({ action, params })}\n`).join(''),
      );
    }
  }
}

export function raftKitBenchmarks(bench: BenchContext): readonly Benchmark[] {
  return [...monitorBenchmarks(bench), moduleBenchmark(bench)];
}

/** The module compares every prefix of a log in each step, so this run is short. */
function moduleBenchmark({ root, scratch, scale = 1 }: BenchContext): Benchmark {
  const events = Math.ceil(3000 * scale);
  const dir = join(scratch, 'raft-module');
  const validation = (engine: string, options: readonly string[]) =>
    synodCommand(root, ['validate', join(dir, 'all.ndjson'), ...options], [`${engine} .* conforms`]);
  return {
    id: 'raft-module',
    group: 'raft',
    task: `${thousands(events)} events, ObservedRaft.tla in the general validator`,
    work: termsText(events),
    prepare: () => writeRun(dir, events),
    subject: { name: 'synod', command: validation('spec', moduleOptions('LongRaft')) },
    baseline: { name: 'the monitor', command: validation('window', []) },
    amount: { unit: 'events', count: events },
  };
}

const termsText = (events: number): string =>
  `${thousands(Math.floor(events / [...termLines(1)].length))} terms of ${entriesPerTerm} committed entries`;

/** The longer run shows that time is linear and memory flat. */
function monitorBenchmarks({ root, scratch, scale = 1 }: BenchContext): readonly Benchmark[] {
  return [1_000_000, 4_000_000].flatMap((length): readonly Benchmark[] => {
    const events = Math.ceil(length * scale);
    const dir = join(scratch, `raft-${events}`);
    const all = join(dir, 'all.ndjson');
    const row = (id: string, layout: string, args: readonly string[]): Benchmark => ({
      id: `raft-${id}-${length}`,
      group: 'raft',
      task: `${thousands(events)} events of ObservedRaft, ${layout}`,
      work: termsText(events),
      prepare: () => writeRun(dir, events),
      subject: { name: 'synod', command: synodCommand(root, ['validate', ...args], ['conforms']) },
      baseline: scriptVariant('JSON.parse of the lines', 'parse-json-lines', [all], /^\d+ lines/m),
      amount: { unit: 'events', count: events },
      goal: { type: 'duration', maxSeconds: (60 * events) / 1_000_000 },
    });
    return [
      row('one', 'one file', [all]),
      row('each', 'a file per server', ['--together', join(dir, 'servers')]),
    ];
  });
}
