import { readFile } from 'node:fs/promises';
import { translateModule } from '@synod/compiler/node/internal';
import { untilInterrupted } from '@synod/signals/internal';
import { formatError, InputError } from '@synod/tla';
import { decodeText, describeFileError, withExcerpt } from '@synod/tla/internal';
import { editFile } from '../../terminal/write-output.js';
import { withChangedLines } from './changed-lines.js';

/** Options of `synod translate`. */
export interface TranslateFlags {
  readonly check?: boolean;
  readonly force?: boolean;
}

const states = {
  missing: 'the algorithm has no translation',
  stale: 'the translation does not match the algorithm',
  edited: 'the translation was edited after it was generated',
  unverified:
    'the translation does not match the algorithm, and has no checksum to show that it was not edited',
} as const;

const onDownload = (status: string): void => console.error(`synod: ${status}`);

/** `synod translate FILE…`. An error in one file does not keep the others from being translated. */
export async function translateCommand(files: readonly string[], flags: TranslateFlags): Promise<number> {
  let exitCode = 0;
  for (const file of files) {
    try {
      exitCode = Math.max(exitCode, await translateFile(file, flags));
    } catch (error) {
      if (!(error instanceof InputError) || error.code === 'no-java' || error.code === 'no-tlc') throw error;
      console.error(withExcerpt(`synod: ${formatError(error)}`, error.place));
      exitCode = 2;
    }
  }
  return exitCode;
}

async function translateFile(file: string, { check, force }: TranslateFlags): Promise<0 | 1> {
  const bytes = await readModule(file);
  const text = decodeText(bytes, { file });
  const result = await untilInterrupted((signal) => translateModule(text, file, { signal, onDownload }));
  if (result.was === 'current') {
    console.log(`${file}: up to date`);
    return 0;
  }
  if (check === true) {
    console.log(`${file}: ${states[result.was]}`);
    return 1;
  }
  if ((result.was === 'edited' || result.was === 'unverified') && force !== true)
    throw new InputError('pluscal', `${states[result.was]}. To discard it, pass --force`, { file });
  if (!bytes.equals(await readModule(file)))
    throw new InputError('pluscal', 'the file changed while it was being translated', { file });
  await editFile(file, withChangedLines(bytes, text, result.text));
  console.log(`${file}: translated`);
  const declaration = /^CONSTANT defaultInitValue\b/m;
  if (declaration.test(result.text) && !declaration.test(text))
    console.log(
      '  a variable has no initial value: add CONSTANT defaultInitValue = defaultInitValue to the cfg file',
    );
  return 0;
}

async function readModule(file: string): Promise<Buffer> {
  if (!file.endsWith('.tla')) throw new InputError('no-file', 'expected the path of a .tla file', { file });
  return readFile(file).catch((cause: unknown) => {
    throw new InputError(
      'no-file',
      `cannot read the module: ${describeFileError(cause)}`,
      { file },
      { cause },
    );
  });
}
