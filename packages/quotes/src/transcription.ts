import { existsSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { InputError } from '@synod/tla';
import { type Declaration, readSource, type Source } from './typescript-source.js';

/** A package that transcribes a TLA+ module, that is, translates it line by line to TypeScript. */
export interface Transcription {
  readonly module: string;
  readonly dir: string;
  /** The source directory: `src`, or `src/MultiPaxos` if the package transcribes several modules. */
  readonly sourceDir: string;
  readonly sources: readonly Source[];
  /** The exports of its `index.ts`. */
  readonly exported: ReadonlySet<string>;
}

/** A declaration whose `@spec` tag names the definition that it transcribes. */
export interface Counterpart extends Declaration {
  readonly file: string;
}

/**
 * Reads the sources of a package, excluding tests.
 *
 * @throws InputError if the source directory is missing or a file has a syntax error
 */
export async function readTranscription(module: string, dir: string): Promise<Transcription> {
  const moduleDir = join(dir, 'src', module);
  const sourceDir = existsSync(moduleDir) ? moduleDir : join(dir, 'src');
  const names = await readdir(sourceDir, { recursive: true }).catch((cause: unknown) => {
    throw new InputError(
      'no-sources',
      'no sources to compare: specrefs needs a clone of synod',
      { file: sourceDir },
      { cause },
    );
  });
  const sourceNames = names.filter((name) => name.endsWith('.ts') && !name.endsWith('.test.ts')).toSorted();
  const sources = await Promise.all(
    sourceNames.map(async (name) =>
      readSource(await readFile(join(sourceDir, name), 'utf8'), join(sourceDir, name)),
    ),
  );
  const index = sources.find(({ file }) => file === join(sourceDir, 'index.ts'));
  const exported = [...(index?.reexports ?? []), ...(index?.declarations.map(({ name }) => name) ?? [])];
  return { module, dir, sourceDir, sources, exported: new Set(exported) };
}
