// Loads the specification that a user's TypeScript file exports.
import { realpathSync } from 'node:fs';
import { fileURLToPath, pathToFileURL } from 'node:url';
import * as consensus from '@synod/consensus';
import * as multipaxos from '@synod/multipaxos';
import * as paxos from '@synod/paxos';
import type { Specification } from '@synod/spec';
import { InputError, type Place } from '@synod/tla';
import { importCode } from '@synod/tlc-comparison/internal';
import * as voting from '@synod/voting';
import { displayPath } from '../open/compare-transcriptions.js';

/** A user's specification may refine one of these. */
const bundled = {
  'synod/consensus': consensus,
  'synod/voting': voting,
  'synod/paxos': paxos,
  'synod/multipaxos': multipaxos,
};

/** @throws InputError unless the file can be imported, and exports exactly one specification */
export async function loadCode(
  file: string,
): Promise<{ readonly code: Specification; readonly url: string }> {
  const url = pathToFileURL(realpathSync(file)).href;
  const exports = await importCode(url, bundled).catch((cause: unknown) => {
    const message = `cannot load the code: ${String(cause).split('\n', 1)[0]}`;
    throw new InputError('transcription', message, placeInCode(cause, url) ?? { file }, { cause });
  });
  const found = Object.entries(exports).filter(([, value]) => isSpecification(value));
  const [code, ...others] = new Set(found.map(([, value]) => value as Specification));
  if (code !== undefined && others.length === 0) return { code, url };
  const message =
    code === undefined
      ? 'the file exports no specification: export the result of specification() from synod/spec'
      : `the file exports several specifications (${found.map(([name]) => name).join(', ')}): export only one`;
  throw new InputError('transcription', message, { file });
}

function isSpecification(value: unknown): boolean {
  // A namespace or a table of definitions also has Init and Next.
  return ['name', 'Init', 'Next'].every((field) => field in Object(value));
}

/** The innermost line of the user's code in an error's stack. None of Synod's own frames is in a TypeScript file. */
export function placeInCode(error: unknown, url: string): Place | undefined {
  const stack = error instanceof Error ? (error.stack ?? '') : '';
  for (const [, frame = '', line] of stack.matchAll(/(file:\/\/\S+?):(\d+)/g)) {
    if (frame === url || /\.m?ts$/.test(frame))
      return { file: displayPath(fileURLToPath(frame)), line: Number(line) };
  }
  return undefined;
}
