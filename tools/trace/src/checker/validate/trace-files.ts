import { type Dirent, readdirSync, realpathSync, type Stats, statSync } from 'node:fs';
import { join } from 'node:path';
import type { TraceReport } from '@synod/conformance';
import { InputError, whyUnreadable } from '@synod/tla';
import type { OtherFile, Reading } from './executions.js';

/** The files that arguments stand for. */
export interface TraceFiles {
  /** Those to be read, in the order of the arguments. */
  readonly files: readonly string[];
  /** Those of them that were found in folders and may be something else by their names: what is in them decides. */
  readonly perhaps: ReadonlySet<string>;
  /** Files of a folder that are not traces by their names. */
  readonly others: readonly string[];
}

/** Names that only traces have, and names that logs and traces have too. */
const [certain, possible] = [/\.(?:ndjson|jsonl)(?:\.gz)?$/i, /\.(?:json|log|txt)(?:\.gz)?$/i];

/** Files that systems and editors leave in folders: nobody gave us these. */
const litter = /^(?:\.DS_Store|\._.*|Thumbs\.db|desktop\.ini|\.git(?:ignore|keep|attributes)?)$/i;

/** Folders that belong to programs. They are named, not gone through. */
const ofPrograms = /^(?:\..+|node_modules)$/;

/** More files than this are a folder named by mistake. */
const mostFiles = 100_000;

/**
 * The files that arguments name: a folder stands for the traces in it and in its sub-folders, by their names.
 *
 * @param used files that other options name: these are neither traces nor left out
 * @throws InputError if there is no trace in a folder, or it cannot be read
 */
export function traceFiles(named: readonly string[], used: readonly (string | undefined)[] = []): TraceFiles {
  const files: string[] = [];
  const perhaps = new Set<string>();
  const others: string[] = [];
  const known = used.flatMap((file) => (file === undefined ? [] : (realPath(file) ?? [])));
  for (const name of named) {
    if (name === '-' || statOf(name)?.isDirectory() !== true) {
      files.push(name);
      continue;
    }
    const before = files.length;
    for (const file of filesIn(name, new Set(known))) {
      // A link that leads nowhere is told of when it is read; a pipe would be waited for.
      const isFile = statOf(file)?.isFile() ?? true;
      const isTrace = isFile && (certain.test(file) || possible.test(file));
      (isTrace ? files : others).push(file);
      if (isTrace && !certain.test(file)) perhaps.add(file);
    }
    if (files.length > before) continue;
    const message =
      'There is no trace in this folder: the names of traces end with .ndjson, .jsonl, .json, .log or .txt, and perhaps .gz.';
    throw new InputError('no-traces', message, { file: name });
  }
  return { files, perhaps, others };
}

/** The files of a folder, then of its sub-folders. Those that links lead to come last: they may stand here by their own names. */
function* filesIn(top: string, known: Set<string>): Generator<string> {
  let count = 0;
  const waiting = [top];
  for (let at = waiting.shift(); at !== undefined; at = waiting.shift()) {
    const real = realPath(at);
    if (real !== undefined) {
      if (at !== top && known.has(real)) continue;
      known.add(real);
    }
    const folders: string[] = [];
    for (const entry of entriesOf(at)) {
      const path = join(at, entry.name);
      // A link that leads nowhere has no real path, and is told of.
      if (litter.test(entry.name) || known.has(realPath(path) ?? '')) continue;
      const isFolder = statOf(path)?.isDirectory() === true && !ofPrograms.test(entry.name);
      if (isFolder) (entry.isSymbolicLink() ? waiting : folders).push(path);
      else yield path;
      count += 1;
      if (count <= mostFiles) continue;
      const message = `There are more than ${mostFiles} files in this folder: name the folder that has the traces.`;
      throw new InputError('no-traces', message, { file: top });
    }
    waiting.unshift(...folders);
  }
}

/** In an order that is the same on every machine. */
function entriesOf(folder: string): readonly Dirent[] {
  try {
    const entries = readdirSync(folder, { withFileTypes: true });
    return entries.toSorted((one, other) => (one.name < other.name ? -1 : 1));
  } catch (cause) {
    const message = `The folder cannot be read: ${whyUnreadable(cause)}`;
    throw new InputError('no-traces', message, { file: folder }, { cause });
  }
}

/** Whether these are files of less than a megabyte together. */
export function areShort(files: readonly string[]): boolean {
  return files.reduce((sum, file) => sum + (statOf(file)?.size ?? Infinity), 0) < 1_000_000;
}

function statOf(path: string): Stats | undefined {
  try {
    return statSync(path, { throwIfNoEntry: false });
  } catch {
    // A link to itself, say: whoever reads it says what is wrong.
    return undefined;
  }
}

function realPath(path: string): string | undefined {
  try {
    return realpathSync(path);
  } catch {
    return undefined;
  }
}

/** So many files are named where people read. */
const mostNamed = 5;

/** A file or folder that is its name is not that of a trace. */
export function othersOf({ others }: TraceFiles): readonly OtherFile[] {
  return others.map((file) => ({ file, reason: 'its name is not that of a trace' }));
}

/** Executions, and files of folders that turned out to be none. Where all are, something is wrong with each. */
export function withoutOthers(readings: readonly Reading[]): {
  readonly executions: readonly Reading[];
  readonly others: readonly OtherFile[];
} {
  const executions = readings.filter((reading) => !('error' in reading && reading.isOther === true));
  if (executions.length === 0) return { executions: readings, others: [] };
  const others = readings.flatMap((reading) =>
    'error' in reading && reading.isOther === true
      ? reading.files.map((file) => ({ file, reason: reading.error.message }))
      : [],
  );
  return { executions, others };
}

/** `2 files were left out: notes.md, run.bin`. Nothing if none was. */
export function filesLeftOut(others: readonly OtherFile[]): string | undefined {
  if (others.length === 0) return undefined;
  const names = others.slice(0, mostNamed).map(({ file }) => file);
  const more = others.length > names.length ? ` and ${others.length - names.length} more` : '';
  return `${others.length === 1 ? '1 file was' : `${others.length} files were`} left out: ${names.join(', ')}${more}`;
}

/** `3 lines left out`, to stand beside a verdict. Nothing if none was. */
export function linesLeftOut({ leftOut = [] }: Pick<TraceReport, 'leftOut'>): string | undefined {
  const count = leftOut.reduce((sum, some) => sum + some.count, 0);
  return count === 0 ? undefined : `${count} ${count === 1 ? 'line' : 'lines'} left out`;
}
