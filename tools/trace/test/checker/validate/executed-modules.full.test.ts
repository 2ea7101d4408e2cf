import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import type { Profiler } from 'node:inspector';
import { join } from 'node:path';
import { temporaryDir } from '@synod/testing';
import { expect, it } from 'vitest';
import { root } from '../../synod.js';

/** Returns this repository's modules in which a function ran, using V8 coverage of the unbundled program. */
function executedModules(args: readonly string[], dir: string, run: string): readonly string[] {
  const coverage = join(dir, run);
  const env = { ...process.env, SYNOD_CACHE: dir, NODE_V8_COVERAGE: coverage };
  const { status } = spawnSync(process.execPath, ['tools/trace/dist/main.js', ...args], { cwd: root, env });
  expect(status).toBe(1);
  const wasExecuted = ({ functionName, ranges }: Profiler.FunctionCoverage): boolean =>
    /^[^<]/.test(functionName) && ranges[0]?.count !== 0;
  const urls = readdirSync(coverage)
    .flatMap(
      (name): Profiler.ScriptCoverage[] => JSON.parse(readFileSync(join(coverage, name), 'utf8')).result,
    )
    .filter(
      ({ url, functions }) =>
        /\/(packages|tools)\/([^/]+\/){1,2}dist\//.test(url) && functions.some(wasExecuted),
    )
    .map(({ url }) => url);
  return [...new Set(urls)];
}

it('validates a trace without running the prover or the cluster, and skips the TLA+ parser on the second run', () => {
  const dir = temporaryDir();
  const args = ['validate', 'traces/executions/paxos-forgotten-promise.ndjson', '--model', 'MCPaxosTiny'];
  const parser = expect.stringContaining('/parse/module.js');
  const first = executedModules(args, dir, 'first');
  expect(first.filter((url) => /\/(?:checker\/prover|packages\/cluster)\//.test(url))).toEqual([]);
  expect(first).toContainEqual(parser);
  expect(executedModules(args, dir, 'second')).not.toContainEqual(parser);
});
