import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { Project } from '@synod/models/internal';
import { InputError } from '@synod/tla';
import { compareTranscriptions, displayPath, resultJson } from '@synod/trace/internal';
import { counts, markdownPage, summary } from './references-page.js';

export interface SpecrefsOptions {
  readonly table?: boolean;
  readonly write?: boolean;
  readonly json?: boolean;
}

/**
 * Runs `selfcheck specrefs`, which checks that the comments in the TypeScript transcriptions quote the TLA+ specifications
 * exactly. Prints a summary, or one line per problem.
 */
export async function specrefsCommand(project: Project, options: SpecrefsOptions): Promise<number> {
  const comparison = await compareTranscriptions(project);
  const { entries, references, problems } = comparison;
  const exitCode = problems.length === 0 ? 0 : 1;
  if (options.json === true) {
    const exceptions = entries.flatMap(({ module, name, reason }) =>
      reason === undefined ? [] : [{ module, name, reason }],
    );
    const result = { counts: counts(entries), references, exceptions, problems };
    console.log(resultJson(exitCode, result));
    return exitCode;
  }
  for (const { file, line, message } of problems) console.log(`${file}:${line}: ${message}`);
  if (exitCode !== 0) return exitCode;
  const file = join(project.root, 'specs/spec-to-code.md');
  const page = (): string => markdownPage(comparison, project.root, dirname(file));
  if (options.write === true) await write(file, page());
  console.log(options.table === true ? page().trimEnd() : summary(comparison));
  return exitCode;
}

async function write(file: string, text: string): Promise<void> {
  try {
    await mkdir(dirname(file), { recursive: true });
    await writeFile(file, text);
  } catch (cause) {
    const message = `cannot write the file: ${(cause as Error).message}`;
    throw new InputError('not-written', message, { file: displayPath(file) }, { cause });
  }
}
