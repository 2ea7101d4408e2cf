// Trace validation against a release: short and failing traces, and public specifications.
import { join } from 'node:path';
import { thousands } from '@synod/tla/internal';
import type { Event } from '../inputs/event-streams.js';
import { type Workload, workloads, writeModel, writeTrace } from '../inputs/long-traces.js';
import { type PublicWorkload, publicWorkloads } from '../inputs/public-traces.js';
import { logProgress } from '../output/progress.js';
import { noSlower, release, releaseClone } from './last-release.js';
import type { BenchContext, Benchmark, Group, Variant } from './row.js';
import { synodCommand } from './variants.js';

interface Row {
  readonly id: string;
  readonly workload: Workload;
  readonly events: number;
  /** The options that select the model and its checks. */
  readonly options: readonly string[];
  /** The row with the next longer trace. */
  readonly longer?: string;
}

/** For each workload, an event that no state of its traces allows. */
const faults = {
  forum: { action: 'Post', params: { p: 0, u: 0 }, state: { users: { '#set': [] } } },
  paxos: { action: 'Phase2a', params: [0, 'v1'] },
  ids: { action: 'New', params: { i: 0 } },
  files: { action: 'Close', params: { f: 'never opened' } },
  store10000: { action: 'Get', params: { k: 1, v: 'never put' } },
  versions: { action: 'Bump', params: { k: 1 }, state: { v: { 1: 0 } } },
} satisfies Readonly<Record<string, Event>>;

export function lengthBenchmarks(bench: BenchContext): readonly Benchmark[] {
  const rows = Object.entries(faults).flatMap(([name, lastEvent]): readonly Row[] => {
    const workload = workloads[name as keyof typeof faults];
    const failing = { ...workload, description: 'a bad last line', lastEvent };
    const row = (events: number): Row => {
      const id = `${name}-${events}`;
      const model = writeModel(join(bench.scratch, `${id}.cfg`), workload, events);
      return { id, workload, events, options: model };
    };
    const [short, medium, long] = [row(1000), row(9000), row(12_000)];
    return [
      long,
      { ...medium, longer: long.id },
      { ...short, longer: medium.id },
      ...[medium, short].map((good): Row => ({ ...good, id: `${good.id}-bad`, workload: failing })),
    ];
  });
  return paired(bench, 'lengths', rows);
}

export function publicBenchmarks(bench: BenchContext): readonly Benchmark[] {
  const { publicDir } = bench;
  if (publicDir === undefined) {
    logProgress('skipping the public specifications: they need --public DIR');
    return [];
  }
  const row = (id: string, workload: PublicWorkload, events: number, ...flags: string[]): Row => ({
    id,
    workload,
    events,
    options: ['--spec', join(publicDir, workload.spec), '--cfg', join(publicDir, workload.cfg), ...flags],
  });
  const { etcd, ...others } = publicWorkloads;
  return paired(bench, 'public', [
    ...Object.entries(others).map(([name, workload]) => row(name, workload, 50_000)),
    row('etcd', etcd, 12_000),
    row('etcd-steps', { ...etcd, description: 'the same, without invariants' }, 50_000, '--no-invariants'),
  ]);
}

function paired(bench: BenchContext, group: Group, rows: readonly Row[]): readonly Benchmark[] {
  const { root, scratch } = bench;
  const releaseDir = releaseClone(bench);
  const file = join(scratch, 'paired.ndjson');
  return rows.map(({ id, workload, events, options, longer }) => {
    const conforms = workload.lastEvent === undefined;
    const args = ['validate', file, ...options, '--json'];
    const matched = `"matched": ?${conforms ? events : events - 1}\\b`;
    const variant = (name: string, clone: string, ...own: string[]): Variant => ({
      name,
      command: { ...synodCommand(clone, [...args, ...own], [matched]), exitCode: conforms ? 0 : 1 },
    });
    return {
      id,
      group,
      task: `${id}: ${thousands(events)} events`,
      work: workload.description,
      prepare: () => writeTrace(file, workload, events),
      // etcd's cfg file assigns s1 to s5, which its module does not declare.
      subject: variant('synod', root, ...(id.startsWith('etcd') ? ['--allow', 'unused-override'] : [])),
      baseline: variant(release.name, releaseDir),
      amount: { unit: 'events', count: events },
      goal: { ...noSlower, ...(longer !== undefined && { longer }) },
    };
  });
}
