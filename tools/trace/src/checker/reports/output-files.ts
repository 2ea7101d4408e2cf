// Tells an output file from an input. In `--junit $UNSET run.ndjson`, the option takes the user's trace for its value.
import { type BigIntStats, closeSync, mkdirSync, openSync, readSync, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { InputError } from '@synod/tla';
import type { Output, OutputFlag, ReportRequest } from './request.js';

const markup = { name: /\.(?:xml|html?|svg)$/i, start: /^</, inputName: /\.(?:tla|cfg|ndjson|jsonl|edn)$/i };
const moduleName = /\.(?:tla|cfg)$/i;

/** How each output is usually named, how it starts, and the names that only an input has. */
const formats: Readonly<Record<OutputFlag, typeof markup>> = {
  '--junit': markup,
  '--html': markup,
  '--picture': markup,
  '--out': { name: /\.json$/i, start: /^\{\s*"(?:format|coverage)": ?1,/, inputName: moduleName },
  '--save-trace': { name: /\.(?:ndjson|jsonl?)$/i, start: /^\{"trace"/, inputName: moduleName },
};

/** @throws InputError if an output has no name, cannot be written, or would replace an input or another output */
export function assertOutputs({ files }: ReportRequest): void {
  for (const [index, { flag, file }] of files.entries()) {
    const twin = files.slice(0, index).find((other) => resolve(other.file) === resolve(file));
    if (file === '') throw new InputError('options', `${flag} needs a file name, but its value is empty`);
    if (twin !== undefined && !isSpecialFile(file))
      throw new InputError('options', `${flag} and ${twin.flag} must be different files`);
    if (isInput({ flag, file }))
      throw new InputError(
        'options',
        `${flag} would overwrite ${file}, which is another kind of file: add the missing file name, or choose another`,
      );
    if (flag === '--junit' || flag === '--html') assertWritable(file);
  }
}

/** Creates the report's directory. Opening a pipe would wait for its reader, so that is left until there is a result. */
function assertWritable(file: string): void {
  try {
    if (isSpecialFile(file) && tryStat(file)?.isDirectory() === false) return;
    createDirectoryOf(file);
    closeSync(openSync(file, 'a'));
  } catch (cause) {
    throw new InputError(
      'cannot-write',
      `cannot write the report: ${(cause as Error).message}`,
      { file },
      { cause },
    );
  }
}

export function createDirectoryOf(file: string): void {
  // Below /proc, Node's recursive mkdir never returns.
  if (!isSpecialFile(file)) mkdirSync(dirname(file), { recursive: true });
}

export function isInput({ flag, file }: Output): boolean {
  const format = formats[flag];
  if (format.inputName.test(file)) return true;
  const start = isSpecialFile(file) ? '' : readStart(file);
  if (start === '' || format.start.test(start)) return false;
  return !format.name.test(file) || /^\{\s*"(?:trace|map|\$schema)"/.test(start);
}

/** Whether another argument names the same file, as in `coverage --merge all.json --out all.json`. */
export function isNamedTwice(file: string, words: readonly string[]): boolean {
  const identity = identityOf(file);
  return words.filter((word) => identityOf(word.replace(/^--\w+=/, '')) === identity).length > 1;
}

function identityOf(path: string): string {
  const stats = tryStat(path);
  return stats === undefined ? resolve(path) : `${stats.dev}:${stats.ino}`;
}

export function isSpecialFile(file: string): boolean {
  // `/dev/stdout` may be a link to a regular file.
  return /^\/(?:dev\/(?:std|fd\/)|proc\/)/.test(resolve(file)) || tryStat(file)?.isFile() === false;
}

function tryStat(path: string): BigIntStats | undefined {
  try {
    return statSync(path, { bigint: true });
  } catch {
    return undefined;
  }
}

/** Empty if the file is blank or cannot be read. */
function readStart(file: string): string {
  try {
    const fd = openSync(file, 'r');
    const buffer = Buffer.alloc(4096);
    const length = readSync(fd, buffer);
    closeSync(fd);
    return buffer.toString('utf8', 0, length).trim();
  } catch {
    return '';
  }
}
