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

export function validateRaftTraces(root: string, files: Files): Promise<RaftSample['results']> {
  return withScratch(async ({ dir }) => {
    unpack(files, dir);
    const results: Record<string, object> = {};
    for (const name of Object.keys(files)) {
      const { exitCode, stdout } = await runCommand(root, ['validate', join(dir, name), '--json']);
      const [{ events, matched, divergence }] = JSON.parse(stdout).executions;
      results[name] = { exitCode, events, matched, rule: divergence?.rule?.name };
    }
    return results;
  });
}
