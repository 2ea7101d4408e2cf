import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { basename, dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { loadModules } from '@synod/compiler';
import { lowerTheory } from '@synod/compiler/internal';
import { type Config, describeFileError, InputError, parseConfig } from '@synod/tla';
import { findModules, readText } from '@synod/tla/node';
import type { Source } from './diagnose.js';
import type { ProveOptions } from './options.js';
import type { Hints } from './proof/discharge.js';

export function toPath(location: string | URL): string {
  return typeof location === 'string' && !location.startsWith('file://') ? location : fileURLToPath(location);
}

async function read(file: string, description: string): Promise<string> {
  try {
    return await readText(file);
  } catch (cause) {
    if (cause instanceof InputError) throw cause;
    throw new InputError(
      'no-file',
      `cannot read ${description}: ${describeFileError(cause)}`,
      { file },
      { cause },
    );
  }
}

/** @throws InputError if a module cannot be read, or is invalid */
export async function loadSource(file: string, { libraries }: ProveOptions): Promise<Source> {
  if (!file.endsWith('.tla')) throw new InputError('no-file', 'expected the path of a .tla file', { file });
  const root = basename(file, '.tla');
  const text = await read(file, 'the module');
  const find = findModules(dirname(file), libraries?.map(toPath));
  const modules = await loadModules(
    root,
    async (name) => (name === root ? { text, file } : find(name)),
    find,
  );
  return { modules, root, theory: lowerTheory(modules, root) };
}

export async function loadConfig(file: string, options: ProveOptions): Promise<Config> {
  const cfg = options.cfg === undefined ? file.replace(/\.tla$/, '.cfg') : toPath(options.cfg);
  return parseConfig(
    await read(cfg, 'the cfg file, which invariant inference needs to build a small model'),
    cfg,
  );
}

const hintsFile = (file: string): string => file.replace(/\.tla$/, '.proof.json');

/**
 * Reads `NAME.proof.json`, which records the solver strategy that proved each goal.
 *
 * @throws InputError `proof-hints` if the file exists but is invalid
 */
export async function loadHints(module: string): Promise<Hints> {
  const file = hintsFile(module);
  if (!existsSync(file)) return new Map();
  const text = await read(file, 'the recorded strategies');
  try {
    const { version, strategies } = JSON.parse(text) as { version?: unknown; strategies: object };
    // Hints only save time, so a file in a newer format is ignored.
    if (typeof version === 'number' && version > 1) return new Map();
    return new Map(Object.entries(strategies).map(([goal, hint]) => [goal, String(hint)]));
  } catch (cause) {
    throw new InputError(
      'proof-hints',
      'the recorded strategies are invalid; delete the file and record them again',
      { file },
      { cause },
    );
  }
}

export async function saveHints(module: string, hints: Hints): Promise<void> {
  const file = hintsFile(module);
  try {
    await writeFile(
      file,
      `${JSON.stringify({ version: 1, strategies: Object.fromEntries(hints) }, undefined, 2)}\n`,
    );
  } catch (cause) {
    throw new InputError(
      'no-file',
      `cannot write the recorded strategies: ${describeFileError(cause)}`,
      { file },
      { cause },
    );
  }
}
