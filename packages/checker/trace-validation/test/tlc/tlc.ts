import { join } from 'node:path';
import { writeFiles } from '@synod/testing';
import { InputError } from '@synod/tla';
import { findTlc } from '@synod/tlc';
import { tlcRunner } from '@synod/tlc/internal';
import { readTrace } from '../../src/read/parser.js';
import type { TlcModel } from '../../src/tlc/model.js';
import type { TlcRunner } from '../../src/tlc/validate.js';
import type { Trace } from '../../src/trace.js';

/** A runner for the installed TLC. Tests never download it; without it they are skipped with a warning. */
export async function installedTlc(): Promise<TlcRunner | undefined> {
  try {
    return tlcRunner(await findTlc({ offline: true }));
  } catch (error) {
    if (!(error instanceof InputError) || (error.code !== 'no-tlc' && error.code !== 'no-java')) throw error;
    console.warn('TLC is unavailable (no Java or no jar): skipping trace validation with TLC.');
    return undefined;
  }
}

/** Writes a model to a temporary directory that is removed after the test. */
export function modelOf(module: string, texts: { readonly [file: string]: string }): TlcModel {
  const dir = writeFiles(texts);
  return { dir, module, cfg: join(dir, `${module}.cfg`) };
}

/** Builds a trace from events, with defaults for the header. */
export function traceOf(header: object, ...events: readonly object[]): Promise<Trace> {
  const lines = [{ trace: 1, spec: 'Test', ...header }, ...events].map((line) => JSON.stringify(line));
  return readTrace({ chunks: [Buffer.from(`${lines.join('\n')}\n`)], file: 'trace.ndjson' });
}
