import { existsSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import {
  type Chunks,
  type Config,
  exactExport,
  InputError,
  isComplete,
  outcomeReader,
  type TlcOutcome,
} from '@synod/tla';
import { readBytes } from '@synod/tla/node';
import type { ExportedGraph, GraphKind, GraphSource, RunCounts } from '../graph/exported-graph.js';
import { packGraph, unpackGraph } from '../graph/pack.js';
import { readGraphAs, recogniseGraph } from '../graph/read/any-format.js';
import { readPrintedTraces } from '../graph/read/error-traces.js';
import { exportSource } from '../graph/read/export-directory.js';
import { assertNoAlias, isConstrained, modelValuesOf } from './config.js';
import { graphBytes, readConfig, standardInput } from './files.js';
import type { Keep } from './model.js';

/** Information about a graph file that its content does not provide. */
export interface OpenGraphOptions {
  /** A file with the console output of the TLC run that wrote the graph. */
  readonly log?: string | undefined;
  /** The cfg file of that run. */
  readonly cfg?: string | undefined;
  /** Whether the cfg file also serves another purpose, so that it is not an error if this format does not use it. */
  readonly sharedCfg?: boolean | undefined;
  /** The variables, in order. */
  readonly variables?: readonly string[] | undefined;
  /** A cache for the graph of a `synod export` directory. */
  readonly keep?: Keep | undefined;
}

/**
 * Opens a graph: any file to which TLC writes states, transitions or an error trace, a `synod export` directory, or a
 * file in Synod's state graph format.
 *
 * @param path a file or directory; `-` is standard input
 * @throws InputError if it cannot be read, or is known not to represent the specification exactly
 */
export async function openGraph(path: string, options: OpenGraphOptions = {}): Promise<ExportedGraph> {
  const config = options.cfg === undefined ? undefined : await readConfig(options.cfg);
  const dir = exportDirectory(path);
  if (dir !== undefined) return openExport(dir, path, options, config);
  const file = path === '-' ? standardInput : path;
  const { kind, chunks } = await recogniseGraph(graphBytes(path), file);
  if (kind === 'output') return openOutput(chunks, file, options, config);
  const counts = options.log === undefined ? undefined : await readRunLog(options.log);
  if (config !== undefined && kind !== 'json') exactExport(config);
  const source: GraphSource = {
    chunks,
    file,
    variables: options.variables,
    counts: counts && countsFor(kind, counts, config),
    modelValues: config && modelValuesOf(config),
  };
  const exported = await withConstraintHint(
    readGraphAs(kind, source),
    counts !== undefined && config === undefined,
  );
  if (exported.kind === 'error-trace') {
    if (config !== undefined) assertNoAlias(config);
    rejectOption('--tlc-output', options.log, 'an error trace is whole by itself', file);
  } else if (exported.kind === 'ndjson' || exported.kind === 'json') {
    rejectOption('--tlc-output', options.log, 'a state graph says itself whether it is complete', file);
    const cfg = options.sharedCfg === true ? undefined : options.cfg;
    rejectOption('--cfg', cfg, 'a state graph was judged when it was made', file);
    rejectOption('--variables', options.variables, 'a state graph names its variables itself', file);
  }
  return exported;
}

/** Returns the export directory that a path refers to, if any. */
export function exportDirectory(path: string): string | undefined {
  if (path === '-') return undefined;
  if (statSync(path, { throwIfNoEntry: false })?.isDirectory() === true) return path;
  const isSteps = basename(path) === 'steps.dot' || basename(path) === 'steps.dot.gz';
  return isSteps && existsSync(join(dirname(path), 'manifest.json')) ? dirname(path) : undefined;
}

async function openExport(
  dir: string,
  path: string,
  options: OpenGraphOptions,
  config: Config | undefined,
): Promise<ExportedGraph> {
  const source = await exportSource(dir);
  if (config !== undefined) exactExport(config);
  rejectOption('--tlc-output', options.log, 'its manifest has the counts of the run', path);
  const variables = options.variables ?? source.variables;
  const read = (): Promise<ExportedGraph> => readGraphAs('dot', { ...source, ...source.steps, variables });
  const inputs = options.keep && exportBytes(dir);
  if (options.keep === undefined || inputs === undefined) return read();
  const cached = await options.keep(['graph', variables.join(), ...inputs], async () => {
    const { kind, graph, known, formals, behaviours, warnings } = await read();
    return { kind, graph: packGraph(graph), known, formals, behaviours, warnings };
  });
  return { ...cached, graph: unpackGraph(cached.graph) };
}

/**
 * The files that an export's graph is read from. Undefined if they are uncompressed or unreadable; the reader reports
 * any error.
 */
function exportBytes(dir: string): readonly Uint8Array[] | undefined {
  try {
    return ['manifest.json', 'steps.dot.gz'].map((name) => readFileSync(join(dir, name)));
  } catch {
    return undefined;
  }
}

async function openOutput(
  chunks: Chunks,
  file: string,
  options: OpenGraphOptions,
  config: Config | undefined,
): Promise<ExportedGraph> {
  rejectOption('--tlc-output', options.log, "the file is TLC's output itself", file);
  const { trace, success, errors } = await readOutcome(chunks);
  if (trace.length === 0) {
    const [error] = errors;
    const detail = success ? ', as TLC found no error' : error === undefined ? '' : ` (${firstLine(error)})`;
    const message = `This is TLC's own output, and there is no error trace in it${detail}: TLC writes a graph with -dump.`;
    throw new InputError('no-trace', message, { file });
  }
  if (config !== undefined) assertNoAlias(config);
  return readPrintedTraces(trace, { file, variables: options.variables });
}

/** The counts that the file must match. */
function countsFor(kind: GraphKind, counts: RunCounts, config: Config | undefined): RunCounts {
  const constrained = config !== undefined && isConstrained(config, kind === 'transitions');
  return constrained ? { ...counts, generated: undefined } : counts;
}

/** Adds a hint about constraints to a count mismatch, if it is unknown whether the model has any. */
async function withConstraintHint<T>(work: Promise<T>, addHint: boolean): Promise<T> {
  try {
    return await work;
  } catch (error) {
    const differs = error instanceof InputError && (error.code === 'dot-counts' || error.code === 'counts');
    if (!addHint || !differs) throw error;
    const message = `${error.message} If the model has constraints, name its cfg file with --cfg.`;
    throw new InputError(error.code, message, error.place, { cause: error });
  }
}

function rejectOption(option: string, value: unknown, detail: string, file: string): void {
  if (value !== undefined)
    throw new InputError('useless-option', `${option} is of no use here: ${detail}.`, { file });
}

/** Reads TLC's console output, with or without `-tool`. */
async function readOutcome(chunks: Chunks): Promise<TlcOutcome> {
  const reader = outcomeReader();
  await eachTextLine(chunks, (line) => reader.line(line));
  reader.end();
  return reader.outcome();
}

/**
 * Reads the counts of a TLC run from its console output.
 *
 * @throws InputError unless the file is the output of a complete, successful run
 */
async function readRunLog(file: string): Promise<RunCounts> {
  const outcome = await readOutcome(readBytes(file));
  const { counts, initial } = outcome;
  if (counts === undefined || !isComplete(outcome, 0)) {
    const message = `${incompleteRunReason(outcome)}: such a run exports only a part. Export again, and give the output of that run.`;
    throw new InputError('incomplete-run', message, { file });
  }
  // TLC's graph has each initial state once, however often it was generated.
  const repeated = (initial?.generated ?? 0) - (initial?.distinct ?? 0);
  return { distinct: counts.distinct, generated: counts.generated - repeated, initial: initial?.distinct };
}

function incompleteRunReason({ version, counts, errors, success }: TlcOutcome): string {
  if (version === undefined && counts === undefined) return 'This is not the output of a run of TLC';
  const [error] = errors;
  if (error !== undefined) return `TLC ended with an error (${firstLine(error)})`;
  if (counts !== undefined && counts.left > 0)
    return `TLC stopped with ${counts.left} states left to look at`;
  return success ? 'TLC did not say what it counted' : 'TLC did not say that it finished';
}

/** The first line of a message, without its final punctuation. */
function firstLine(message: string): string {
  return message.split('\n', 1)[0]?.replace(/[.:]\s*$/, '') ?? '';
}

/** Decodes a stream and visits each line. */
async function eachTextLine(
  chunks: AsyncIterable<Uint8Array | string> | Iterable<Uint8Array | string>,
  visit: (line: string) => void,
): Promise<void> {
  const decoder = new TextDecoder();
  let rest = '';
  for await (const chunk of chunks) {
    const text = rest + (typeof chunk === 'string' ? chunk : decoder.decode(chunk, { stream: true }));
    const lines = text.split(/[ \t]*\r?\n/);
    rest = lines.pop() ?? '';
    lines.forEach(visit);
  }
  rest += decoder.decode();
  if (rest !== '') visit(rest);
}
