import { createHash } from 'node:crypto';
import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import { expect, it } from 'vitest';
import { root, synod, withFolder } from '../synod.js';

const diverging = join(root, 'traces/executions/consensus-two-values.ndjson');
const commands = {
  compiled: ['validate', diverging],
  graph: ['validate', diverging, '--engine', 'graph'],
  types: ['types', '--model', 'MCConsensus'],
  generate: ['generate', '--model', 'MCConsensus', '--cover', 'steps'],
};

interface TempProject {
  /** Runs a command and returns its exit code and output, without timings. */
  readonly output: (args: readonly string[]) => Promise<string>;
  readonly cacheFiles: () => readonly string[];
  readonly change: (file: string, edit: (text: string) => string) => void;
}

/** Runs `work` with a modifiable copy of the project and a separate cache. */
function withTempProject(work: (project: TempProject) => Promise<void>): Promise<void> {
  return withFolder((dir) => {
    for (const part of ['specs', 'traces/tlc/MCConsensus'])
      cpSync(join(root, part), join(dir, part), { recursive: true });
    const cacheDirectory = join(dir, 'sides');
    return work({
      async output(args) {
        const run = await synod(['--project', dir, ...args], { env: { SYNOD_CACHE: dir } });
        return `${run.status}\n${run.stdout}${run.stderr}`.replaceAll(/[\d.]+ s\b/g, '');
      },
      cacheFiles: () => readdirSync(cacheDirectory).map((name) => join(cacheDirectory, name)),
      change: (file, edit) =>
        writeFileSync(join(dir, file), edit(readFileSync(join(dir, file), 'latin1')), 'latin1'),
    });
  });
}

it.each(Object.entries(commands))('gives the same output with an intact or a corrupt cache: %s', (_, args) =>
  withTempProject(async ({ output, cacheFiles }) => {
    const first = await output(args);
    expect(first).toMatch(/^[01]\n/);
    // One entry for each of the two parsed modules, one for their names, and one for the compiled code or the graph.
    expect(cacheFiles()).toHaveLength(4);
    expect(await output(args)).toBe(first);
    for (const file of cacheFiles())
      writeFileSync(file, readFileSync(file, 'latin1').replaceAll('Next', 'Nixt'), 'latin1');
    expect(await output(args)).toBe(first);
  }),
);

it.each(Object.entries(commands))('uses cached data unless --fresh is given: %s', (_, args) =>
  withTempProject(async ({ output, cacheFiles }) => {
    const first = await output(args);
    // With a matching digest, a modified entry is not detected as corrupt.
    for (const file of cacheFiles()) {
      const data = deserialize(readFileSync(file).subarray(32)) as { graph?: object; values?: object };
      if (data.graph !== undefined) data.graph = { ...data.graph, initial: [], labels: [] };
      else if (data.values !== undefined) data.values = { ...data.values, code: 'throw new Error("kept")' };
      const bytes = serialize(data);
      writeFileSync(file, Buffer.concat([createHash('sha256').update(bytes).digest(), bytes]));
    }
    expect(await output(args)).not.toBe(first);
    expect(await output([...args, '--fresh'])).toBe(first);
  }),
);

it.each<[string, string, (text: string) => string, keyof typeof commands]>([
  [
    'a module',
    'specs/Consensus.tla',
    (text) => text.replace(/(Next ==[^]*?)chosen = \{\}/, '$1TRUE'),
    'compiled',
  ],
  ['the cfg file', 'specs/MCConsensus.cfg', (text) => text.replace('v2', 'w2'), 'compiled'],
  ['the export', 'traces/tlc/MCConsensus/steps.dot.gz', (text) => text.slice(0, -20), 'graph'],
])('does not use cached data after %s has changed', (_, file, edit, command) =>
  withTempProject(async ({ output, change }) => {
    const first = await output(commands[command]);
    change(file, edit);
    const second = await output(commands[command]);
    expect(second).not.toBe(first);
    expect(second).toBe(await output([...commands[command], '--fresh']));
  }),
);
