import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { loadModules } from '@synod/compiler';
import { lowerTheory } from '@synod/compiler/internal';
import * as fc from 'fast-check';
import type { Source } from '../dist/diagnose.js';
import { type ProofResult, type ProveOptions, prove, type TheoremResult } from '../dist/index.js';

/** File contents by name. The first one is the root module. */
export type Files = Readonly<Record<string, string>>;

export const bundled = (name: string): string =>
  readFileSync(new URL(`../../../../specs/${name}.tla`, import.meta.url), 'utf8');

/** The recorded strategies of a bundled module, if it has any. */
export function hintsOf(name: string): Files {
  const url = new URL(`../../../../specs/${name}.proof.json`, import.meta.url);
  return existsSync(url) ? { [`${name}.proof.json`]: readFileSync(url, 'utf8') } : {};
}

/** The file of a module. Its body starts on line 3. */
export const moduleFile = (name: string, body: string): Files => ({
  [`${name}.tla`]: `---- MODULE ${name} ----\nEXTENDS Integers, FiniteSets, Sequences, TLC\n${body.replace(/^\n/, '')}\n====\n`,
});

/** Writes the files to a temporary directory, and calls `use` with the path of the first. */
export async function withFiles<Result>(
  files: Files,
  use: (root: string) => Promise<Result>,
): Promise<Result> {
  const directory = mkdtempSync(join(tmpdir(), 'synod-prover-'));
  try {
    for (const [name, text] of Object.entries(files)) writeFileSync(join(directory, name), text);
    return await use(join(directory, Object.keys(files)[0] ?? ''));
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}

export const proveFiles = (files: Files, options: ProveOptions = {}): Promise<ProofResult> =>
  withFiles(files, (root) => prove(root, { rounds: 1, ...options }));

export function theoremOf({ theorems }: ProofResult, name: string): TheoremResult {
  const match = theorems.find((theorem) => theorem.name === name);
  if (match === undefined) throw new Error(`no result for ${name}`);
  return match;
}

export async function sourceOf(files: Files): Promise<Source> {
  const root = (Object.keys(files)[0] ?? '').replace(/\.tla$/, '');
  const modules = await loadModules(root, (name) => {
    const text = files[`${name}.tla`];
    return Promise.resolve(text === undefined ? undefined : { text, file: `${name}.tla` });
  });
  return { modules, root, theory: lowerTheory(modules, root) };
}

/** Scales the number of runs of a randomized test by SYNOD_RUNS, but not below `least`. */
export const runs = (count: number, least = 1): number =>
  Math.max(least, Math.ceil(count * Number(process.env['SYNOD_RUNS'] ?? 1)));

export type Pick = <Item>(items: readonly Item[]) => Item;

/** Picks items at random, with the seed in SYNOD_SEED. */
export async function createPicker(): Promise<Pick> {
  const [numbers] = await fc.sample(
    fc.noBias(fc.iterator(fc.nat(), { minLength: Infinity, noHistory: true })),
    { numRuns: 1 },
  );
  return <Item>(items: readonly Item[]) => items[(numbers?.next().value as number) % items.length] as Item;
}
