import { readFile } from 'node:fs/promises';
import { SourceMap } from 'node:module';
import { dirname, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Worker } from 'node:worker_threads';
import type { Conjunct } from '@synod/state-space/internal';

/**
 * Finds the guard that disables a TypeScript action at the end of a behaviour: the last guard that failed at least once.
 * The action runs once in a worker under V8 block coverage, so its code needs no instrumentation. A guard is
 * `if (…) continue;` or `if (…) return;`, and its trailing comments quote the corresponding TLA+ conjunct.
 *
 * @returns undefined if no guard failed
 */
export async function decidingGuard(task: GuardTask): Promise<Conjunct | undefined> {
  for (const counts of await measureInWorker(task)) {
    const file = fileURLToPath(counts.url);
    const source = await readFile(file, 'utf8');
    const guard = failedGuards(source, counts).at(-1);
    if (guard !== undefined)
      return { text: guard.text, ...(await originalLocation(file, source, guard.start)) };
  }
  return undefined;
}

function measureInWorker(task: GuardTask): Promise<readonly FunctionCounts[]> {
  return new Promise((resolvePromise) => {
    const worker = new Worker(new URL('./guard-worker.js', import.meta.url), {
      workerData: task,
      execArgv: [],
    });
    worker.once('message', resolvePromise);
    // A divergence is still reported if the code cannot run in another thread.
    worker.once('error', () => resolvePromise([]));
  });
}

/** A function's guards that failed at least once, in source order. */
function failedGuards(
  source: string,
  { ranges }: FunctionCounts,
): readonly { start: number; text: string }[] {
  const [body] = ranges;
  if (body === undefined) return [];
  // Ranges nest, and inner ones come later.
  const countAt = (offset: number): number =>
    ranges.findLast(({ startOffset, endOffset }) => startOffset <= offset && offset < endOffset)?.count ?? 0;
  const guards: { start: number; text: string }[] = [];
  const jump = /\b(?:continue|return);/g;
  jump.lastIndex = body.startOffset;
  for (
    let match = jump.exec(source);
    match !== null && match.index < body.endOffset;
    match = jump.exec(source)
  ) {
    const start = source.lastIndexOf('if (', match.index);
    const end = endOfLine(source, match.index);
    const after = source.slice(end).search(/\S/) + end;
    if (start < body.startOffset || countAt(start) <= countAt(after)) continue;
    guards.push({ start, text: trailingComments(source.slice(start, end)) });
  }
  return guards;
}

function endOfLine(source: string, offset: number): number {
  const end = source.indexOf('\n', offset);
  return end < 0 ? source.length : end;
}

/** Joins the trailing comments of the given lines. */
function trailingComments(text: string): string {
  return Array.from(text.matchAll(/\/\/(.*)$/gm), (match) => match[1]?.trim() ?? '')
    .join(' ')
    .replace(/^(?:\/\\|\\\/) */, '');
}

/** Maps an offset in a compiled file to its location in the TypeScript source. */
async function originalLocation(
  file: string,
  source: string,
  offset: number,
): Promise<{ file: string; line: number }> {
  const before = source.slice(0, offset).split('\n');
  const line = before.length;
  try {
    const map = new SourceMap(JSON.parse(await readFile(`${file}.map`, 'utf8')));
    const entry = map.findEntry(line - 1, before.at(-1)?.length ?? 0);
    if ('originalSource' in entry) {
      return { file: resolve(dirname(file), entry.originalSource), line: entry.originalLine + 1 };
    }
  } catch {
    // Without a source map, the compiled file is the best available location.
  }
  return { file, line };
}

/** The worker's input: a behaviour, and an action that is disabled in its last state. */
export interface GuardTask {
  /** The URL of the module that exports the specification; `exportName` is the name of that export. */
  readonly module: string;
  readonly exportName: string;
  /** The constants, as canonical text. */
  readonly constants: { readonly [name: string]: string };
  /** The states of the behaviour, each as the canonical text of its variables. */
  readonly behaviour: readonly (readonly string[])[];
  readonly action: string;
  /** The action's parameters, as canonical text. */
  readonly parameters: readonly string[];
}

/** V8 block coverage of one function. Inner ranges follow the ranges that enclose them. */
export interface FunctionCounts {
  readonly url: string;
  readonly functionName: string;
  readonly ranges: readonly {
    readonly startOffset: number;
    readonly endOffset: number;
    readonly count: number;
  }[];
}
