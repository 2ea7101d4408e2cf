import { createHash } from 'node:crypto';
import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import { expect, it } from 'vitest';
import { root, synod, withFolder } from '../synod.js';

const diverging = join(root, 'traces/executions/consensus-two-values.ndjson');
const calls = {
  compiled: ['validate', diverging],
  graph: ['validate', diverging, '--engine', 'graph'],
  types: ['types', '--model', 'MCConsensus'],
  generate: ['generate', '--model', 'MCConsensus', '--cover', 'steps'],
};

interface Own {
  /** The exit code and all that is printed, without times. */
  readonly said: (args: readonly string[]) => Promise<string>;
  readonly kept: () => readonly string[];
  readonly change: (file: string, edit: (text: string) => string) => void;
}

/** A project whose files can be changed, with a cache of its own. */
function withOwn(work: (own: Own) => Promise<void>): Promise<void> {
  return withFolder((folder) => {
    for (const part of ['specs', 'traces/tlc/MCConsensus'])
      cpSync(join(root, part), join(folder, part), { recursive: true });
    const sides = join(folder, 'sides');
    return work({
      async said(args) {
        const run = await synod(['--project', folder, ...args], { env: { SYNOD_CACHE: folder } });
        return `${run.status}\n${run.stdout}${run.stderr}`.replaceAll(/[\d.]+ s\b/g, '');
      },
      kept: () => readdirSync(sides).map((name) => join(sides, name)),
      change: (file, edit) =>
        writeFileSync(join(folder, file), edit(readFileSync(join(folder, file), 'latin1')), 'latin1'),
    });
  });
}

it.each(Object.entries(calls))('says the same with what is kept, whole or damaged: %s', (_, args) =>
  withOwn(async ({ said, kept }) => {
    const first = await said(args);
    expect(first).toMatch(/^[01]\n/);
    // The syntax of two modules, their names, and the program or the graph.
    expect(kept()).toHaveLength(4);
    expect(await said(args)).toBe(first);
    for (const file of kept())
      writeFileSync(file, readFileSync(file, 'latin1').replaceAll('Next', 'Nixt'), 'latin1');
    expect(await said(args)).toBe(first);
  }),
);

it.each(Object.entries(calls))('takes over what is kept, unless --fresh is given: %s', (_, args) =>
  withOwn(async ({ said, kept }) => {
    const first = await said(args);
    // With the right digest, a change is not seen as damage.
    for (const file of kept()) {
      const data = deserialize(readFileSync(file).subarray(32)) as { graph?: object; values?: object };
      if (data.graph !== undefined) data.graph = { ...data.graph, initial: [], labels: [] };
      else if ('packed' in data) data.values = { ...data.values, code: 'throw new Error("kept")' };
      const bytes = serialize(data);
      writeFileSync(file, Buffer.concat([createHash('sha256').update(bytes).digest(), bytes]));
    }
    expect(await said(args)).not.toBe(first);
    expect(await said([...args, '--fresh'])).toBe(first);
  }),
);

it.each<[string, string, (text: string) => string, keyof typeof calls]>([
  [
    'a module',
    'specs/Consensus.tla',
    (text) => text.replace(/(Next ==[^]*?)chosen = \{\}/, '$1TRUE'),
    'compiled',
  ],
  ['the cfg file', 'specs/MCConsensus.cfg', (text) => text.replace('v2', 'w2'), 'compiled'],
  ['the export', 'traces/tlc/MCConsensus/steps.dot.gz', (text) => text.slice(0, -20), 'graph'],
])('takes nothing over when %s has changed', (_, file, edit, call) =>
  withOwn(async ({ said, change }) => {
    const first = await said(calls[call]);
    change(file, edit);
    const second = await said(calls[call]);
    expect(second).not.toBe(first);
    expect(second).toBe(await said([...calls[call], '--fresh']));
  }),
);
