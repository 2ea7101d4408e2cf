import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { readInput } from '@synod/compiler/node/internal';
import { InputError } from '@synod/tla';
import { describeFileError } from '@synod/tla/internal';
import type { Hints } from './proof/discharge.js';

const hintsFile = (file: string): string => file.replace(/\.tla$/i, '.proof.json');

/**
 * Reads `NAME.proof.json`, which records the solver strategy that proved each goal.
 *
 * @throws InputError `proof-hints` if the file exists but is invalid
 */
export async function loadHints(module: string): Promise<Hints> {
  const file = hintsFile(module);
  if (!existsSync(file)) return new Map();
  const text = await readInput(file, 'the recorded strategies');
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
