import { existsSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import {
  assertExactExport,
  type Chunks,
  type Config,
  InputError,
  outcomeReader,
  type TlcOutcome,
} from '@synod/tla';
import { byteBlocks, checkOptions, decodeLossy, isComplete } from '@synod/tla/internal';
import { readBytes } from '@synod/tla/node';
import type { ExportedGraph, GraphKind, GraphSource, RunCounts } from '../graph/exported-graph.js';
import { packGraph, unpackGraph } from '../graph/pack.js';
import { readGraphAs, recogniseGraph } from '../graph/read/any-format.js';
import { readPrintedTraces } from '../graph/read/error-traces.js';
import { openExportDirectory } from '../graph/read/export-directory.js';
import { assertNoAlias, isConstrained, modelValuesOf } from './config.js';
import { graphBytes, readConfig, standardInput } from './files.js';
import type { ResultCache } from './model.js';

/** Information about a graph file that its content does not provide. */
export interface OpenGraphOptions {
  /** A file with the console output of the TLC run that wrote the graph. */
  readonly log?: string | undefined;
  /** The cfg file of that run. */
  readonly cfg?: string | undefined;
  /** Whether the caller needs the cfg file for another purpose. If so, `cfg` is accepted even where the graph does not use it. */
  readonly sharedCfg?: boolean | undefined;
  /** The names of the state variables, in order. */
  readonly variables?: readonly string[] | undefined;
  /** A cache for the graph of a `synod export` directory. */
  readonly keep?: ResultCache | undefined;
}

/**
 * Opens a graph: any file to which TLC writes states, transitions or an error trace, a `synod export` directory, or a
 * file in Synod's state graph format.
 *
 * @param path a file or directory; `-` is standard input
 * @throws InputError if it cannot be read, or is known not to represent the specification exactly
 */
export async function openGraph(path: string, options: OpenGraphOptions = {}): Promise<ExportedGraph> {
  checkOptions(
    options,
    { cfg: 'path', log: 'path', variables: 'strings', sharedCfg: 'boolean', keep: 'function' },
    'openGraph',
  );
  const config = options.cfg === undefined ? undefined : await readConfig(options.cfg);
  const dir = exportDirectory(path);
  if (dir !== undefined) return openExport(dir, path, options, config);
  const file = path === '-' ? standardInput : path;
  const { kind, chunks } = await recogniseGraph(graphBytes(path), file);
  if (kind === 'output') return openOutput(chunks, file, options, config);
  const counts = options.log === undefined ? undefined : await readRunLog(options.log);
  if (config !== undefined && kind !== 'json') assertExactExport(config);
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
    rejectOption('--tlc-output', options.log, 'an error trace is self-contained', file);
  } else if (exported.kind === 'ndjson' || exported.kind === 'json') {
    rejectOption('--tlc-output', options.log, 'a state graph records whether it is complete', file);
    const cfg = options.sharedCfg === true ? undefined : options.cfg;
    rejectOption('--cfg', cfg, 'the cfg file was already applied when the state graph was created', file);
    rejectOption('--variables', options.variables, 'a state graph already names its variables', file);
  }
  return exported;
}

/** Returns the export directory that a path refers to, if any. */
export function exportDirectory(path: string): string | undefined {
  if (path === '-') return undefined;
  if (statSync(path, { throwIfNoEntry: false })?.isDirectory() === true) return path;
  const isGraphFile = basename(path) === 'steps.dot' || basename(path) === 'steps.dot.gz';
  return isGraphFile && existsSync(join(dirname(path), 'manifest.json')) ? dirname(path) : undefined;
}

async function openExport(
  dir: string,
  path: string,
  options: OpenGraphOptions,
  config: Config | undefined,
): Promise<ExportedGraph> {
  const source = await openExportDirectory(dir);
  if (config !== undefined) assertExactExport(config);
  rejectOption('--tlc-output', options.log, "the export's manifest already has TLC's counts", path);
  const variables = options.variables ?? source.variables;
  const { steps, module, labels, counts } = source;
  const read = (): Promise<ExportedGraph> =>
    readGraphAs('dot', { ...steps, module, labels, counts, variables });
  const inputs = options.keep && exportBytes(dir);
  if (options.keep === undefined || inputs === undefined) return read();
  const cached = await options.keep(['graph', variables.join(), ...inputs], async () => {
    const { kind, graph, known, formals, behaviours, warnings } = await read();
    return { kind, graph: packGraph(graph), known, formals, behaviours, warnings };
  });
  return { ...cached, graph: unpackGraph(cached.graph) };
}

/**
 * The contents of an export's manifest and graph file, for the cache key. Undefined if the graph is not gzipped or a
 * file is unreadable; the graph reader reports any error.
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
  rejectOption('--tlc-output', options.log, "the file is already TLC's output", file);
  const { trace, success, errors } = await readOutcome(chunks);
  if (trace.length === 0) {
    const [error] = errors;
    const detail = success
      ? ', because TLC found no error'
      : error === undefined
        ? ''
        : ` (${firstLine(error)})`;
    const message = `This is TLC console output without an error trace${detail}. Run TLC with -dump to get a state graph.`;
    throw new InputError('no-trace', message, { file });
  }
  if (config !== undefined) assertNoAlias(config);
  return readPrintedTraces(trace, { file, variables: options.variables });
}

/** The state counts from TLC's output that the graph file must match. */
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
    const message = `${error.message} If the model has constraints, pass its cfg file with --cfg.`;
    throw new InputError(error.code, message, error.place, { cause: error });
  }
}

function rejectOption(option: string, value: unknown, detail: string, file: string): void {
  if (value !== undefined)
    throw new InputError('useless-option', `${option} does not apply here: ${detail}.`, { file });
}

/** Reads TLC's console output, with or without `-tool`. */
async function readOutcome(chunks: Chunks): Promise<TlcOutcome> {
  const reader = outcomeReader();
  for await (const block of byteBlocks(chunks, undefined)) {
    // Only the counts matter, so what the specification prints may be in any encoding.
    const text = decodeLossy(block);
    for (const line of text.replace(/[ \t]*\r?\n$/, '').split(/[ \t]*\r?\n/)) reader.line(line);
  }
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
    const message = `${incompleteRunReason(outcome)}, so the export may be incomplete. Export again, and pass the output of that run.`;
    throw new InputError('incomplete-run', message, { file });
  }
  // TLC's graph has each initial state once, however often it was generated.
  const repeated = (initial?.generated ?? 0) - (initial?.distinct ?? 0);
  return { distinct: counts.distinct, generated: counts.generated - repeated, initial: initial?.distinct };
}

function incompleteRunReason({ version, counts, errors, success }: TlcOutcome): string {
  if (version === undefined && counts === undefined) return 'This is not the output of a TLC run';
  const [error] = errors;
  if (error !== undefined) return `TLC failed with an error (${firstLine(error)})`;
  if (counts !== undefined && counts.left > 0)
    return `TLC stopped with ${counts.left} states left on the queue`;
  return success ? 'TLC did not report its state counts' : 'TLC did not report that it finished';
}

/** The first line of a message, without its final punctuation. */
function firstLine(message: string): string {
  return message.split('\n', 1)[0]?.replace(/[.:]\s*$/, '') ?? '';
}
