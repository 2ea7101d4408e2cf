import { existsSync, realpathSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import type { Conclusion } from '@synod/checklist/internal';
import { InputError } from '@synod/tla';
import { rejectOptions } from '@synod/tla/internal';
import { transcribe } from '@synod/transcribe/internal';
import { exists, writeAllOrNone } from '../../terminal/write-all.js';
import { type CompareOptions, compareFile } from '../conform/compare.js';
import { cfgOf } from '../open/specification.js';
import { testText } from './test-file.js';

/** The options of `synod transcribe`. */
export interface TranscribeOptions extends CompareOptions {
  readonly out: string;
  readonly force?: boolean;
}

const bug = 'This is a bug in Synod, so do not trust the generated code. Please report it, with the module.';

/** Runs `synod transcribe`, which writes a module as TypeScript, and then checks what it wrote. */
export async function transcribeCommand(file: string, options: TranscribeOptions): Promise<Conclusion> {
  if (options.out === '') rejectOptions('--out needs a directory, but its value is empty');
  // Node resolves symlinks before it imports a file, so the paths in that file must start from the real directory.
  const out = realPath(resolve(options.out));
  const result = await transcribe(file, { cfg: cfgOf(options), libraries: options.library, out });
  const name = result.files[0]?.name ?? '';
  const test = { name: name.replace(/\.ts$/, '.test.ts'), text: testText({ ...result, out, name }, options) };
  const files = [...result.files, test].map((one) => ({ path: join(options.out, one.name), text: one.text }));
  const paths = files.map(({ path }) => path);
  const existing = options.force === true ? [] : paths.filter(exists);
  if (existing.length > 0)
    rejectOptions(`no files were written, because only --force overwrites ${existing.join(', ')}`);
  writeAllOrNone('cannot-write', files, process.cwd());
  console.log([`wrote ${paths.join(', ')}`, ...result.notes.map((note) => `note: ${note}`)].join('\n'));
  return checkWritten(join(options.out, name), options);
}

async function checkWritten(file: string, options: CompareOptions): Promise<Conclusion> {
  const { conclusion, text, blamesModel, error } = await compareFile(file, options).catch(
    (cause: unknown) => {
      if (!(cause instanceof InputError)) throw cause;
      throw new InputError('transcription', `${cause.message}. ${bug}`, cause.place, { cause });
    },
  );
  const isWrong = conclusion.verdict === 'violated' ? !blamesModel : error?.code === 'transcription';
  console.log(isWrong ? `${text}\n\n${bug}` : text);
  return conclusion;
}

/** Like `realpath`, for a directory that may not exist yet. */
function realPath(path: string): string {
  const isKnown = existsSync(path) || dirname(path) === path;
  return isKnown ? realpathSync(path) : join(realPath(dirname(path)), basename(path));
}
