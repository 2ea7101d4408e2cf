// Traces for ObservedRaft and ObservedLog: one of each with every kind of line, and one that violates each rule.
import { execFileSync } from 'node:child_process';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { executable, runCommand, withScratch } from './clone.js';
import { input } from './samples.js';
import { type Files, pack, unpack } from './stored-data.js';

export interface RaftSample {
  readonly files: Files;
  /** The result of validating each file. */
  readonly results: Readonly<Record<string, object>>;
}

export function writeRaftSample(root: string): Promise<RaftSample> {
  return withScratch(async ({ dir }) => {
    const traces = join(dir, 'traces');
    for (const name of ['observed-raft', 'observed-log'])
      cpSync(join(root, 'traces/executions', name), join(traces, name), { recursive: true });
    execFileSync(process.execPath, [executable(root), 'init', '--raft'], { cwd: dir });
    cpSync(join(dir, 'synod/example.ndjson'), join(traces, 'ObservedRaft.ndjson'));
    cpSync(input('ObservedLog.ndjson'), join(traces, 'ObservedLog.ndjson'));
    const files = pack(traces);
    return { files, results: await validateRaftTraces(root, files) };
  });
}

const line = (action: string, ...params: unknown[]): object => ({ action, params });

/** Traces whose verdicts depend on whether a follower's buffered entry is durable, or on the declared quorums. */
export async function writeBufferedRaftSample(root: string): Promise<RaftSample> {
  const Voters = ['s1', 's2', 's3'];
  const trace = (ending: readonly object[], constants = {}): string => {
    const lines = [
      { trace: 1, spec: 'ObservedRaft', order: 'total', constants: { Voters, ...constants } },
      ...Voters.map((server) => line('Vote', server, 's1', 1)),
      line('Store', 's1', 1, 1, 'x'),
      line('Buffer', 's2', 1, [[1, 'x']]),
      ...ending,
    ];
    return btoa(lines.map((entry) => `${JSON.stringify(entry)}\n`).join(''));
  };
  const [flush, commit] = [line('Flush', 's2', 1), line('Commit', 's1', 1)];
  const restartAt = (index: number): object => line('Restart', 's2', 1, 's1', index);
  const files = {
    'commit-after-flush.ndjson': trace([flush, commit]),
    'commit-before-flush.ndjson': trace([commit, flush]),
    'buffer-survives.ndjson': trace([restartAt(1), commit]),
    'buffer-is-lost.ndjson': trace([restartAt(0)]),
    'flushed-entry-is-lost.ndjson': trace([flush, restartAt(0)]),
    'declared-quorums.ndjson': trace([commit], { Quorums: [{ voters: 3, election: 3, commit: 1 }] }),
  };
  return { files, results: await validateRaftTraces(root, files) };
}

export function validateRaftTraces(root: string, files: Files): Promise<RaftSample['results']> {
  return withScratch(async ({ dir }) => {
    unpack(files, dir);
    const results: Record<string, object> = {};
    for (const name of Object.keys(files)) {
      const { exitCode, stdout } = await runCommand(root, [
        'validate',
        join(dir, name),
        '--allow',
        'nothing-to-check',
        '--json',
      ]);
      const [{ events, matched, divergence }] = JSON.parse(stdout).executions;
      results[name] = { exitCode, events, matched, rule: divergence?.rule?.name };
    }
    return results;
  });
}
