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
import { packGraph, unpackGraph } from '../check/sides/packed-sides.js';
import type { ExportedGraph, GraphKind, GraphSource, RunCounts } from '../graph/exported-graph.js';
import { readGraphAs, recogniseGraph } from '../graph/read-any-graph.js';
import { readPrintedTraces } from '../graph/read-printed-traces.js';
import { exportSource } from '../read-export.js';
import { graphBytes, readConfig, standardInput } from './input-bytes.js';
import type { Keep } from './model.js';
import { isConstrained, modelValuesOf, plainTrace } from './model-config.js';

/** Facts about a file that its content does not tell. */
export interface OpenGraphOptions {
  /** A file with the output of the run of TLC that wrote it. */
  readonly log?: string | undefined;
  /** The cfg file of that run. */
  readonly cfg?: string | undefined;
  /** Whether the cfg file is given for something else too, so that it need not be of use for every file. */
  readonly sharedCfg?: boolean | undefined;
  /** The variables, in their order. */
  readonly variables?: readonly string[] | undefined;
  /** Keeps the graph of a folder of `synod export` for later runs. */
  readonly keep?: Keep | undefined;
}

/**
 * Opens a graph: any file that TLC writes states, steps or an error trace to, a folder that `synod export`
 * made, or a state graph.
 *
 * @param path a file or folder; `-` is standard input
 * @throws InputError if it cannot be read, or is known not to say what the specification allows
 */
export async function openGraph(path: string, options: OpenGraphOptions = {}): Promise<ExportedGraph> {
  const config = options.cfg === undefined ? undefined : await readConfig(options.cfg);
  const folder = exportFolder(path);
  if (folder !== undefined) return openExport(folder, path, options, config);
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
  const exported = await hinted(readGraphAs(kind, source), counts !== undefined && config === undefined);
  if (exported.kind === 'error-trace') {
    if (config !== undefined) plainTrace(config);
    refuse('--tlc-output', options.log, 'an error trace is whole by itself', file);
  } else if (exported.kind === 'ndjson' || exported.kind === 'json') {
    refuse('--tlc-output', options.log, 'a state graph says itself whether it is complete', file);
    const cfg = options.sharedCfg === true ? undefined : options.cfg;
    refuse('--cfg', cfg, 'a state graph was judged when it was made', file);
    refuse('--variables', options.variables, 'a state graph names its variables itself', file);
  }
  return exported;
}

/** The folder of an export, with its manifest, that a path means. */
export function exportFolder(path: string): string | undefined {
  if (path === '-') return undefined;
  if (statSync(path, { throwIfNoEntry: false })?.isDirectory() === true) return path;
  const isSteps = basename(path) === 'steps.dot' || basename(path) === 'steps.dot.gz';
  return isSteps && existsSync(join(dirname(path), 'manifest.json')) ? dirname(path) : undefined;
}

async function openExport(
  folder: string,
  path: string,
  options: OpenGraphOptions,
  config: Config | undefined,
): Promise<ExportedGraph> {
  const source = await exportSource(folder);
  if (config !== undefined) exactExport(config);
  refuse('--tlc-output', options.log, 'its manifest has the counts of the run', path);
  const variables = options.variables ?? source.variables;
  const read = (): Promise<ExportedGraph> => readGraphAs('dot', { ...source, ...source.steps, variables });
  const inputs = options.keep && exportBytes(folder);
  if (options.keep === undefined || inputs === undefined) return read();
  const kept = await options.keep(['graph', variables.join(), ...inputs], async () => {
    const { kind, graph, known, formals, behaviours, warnings } = await read();
    return { kind, graph: packGraph(graph), known, formals, behaviours, warnings };
  });
  return { ...kept, graph: unpackGraph(kept.graph) };
}

/** The files that an export's graph is read from; undefined if it is not packed, or cannot be read: the reader says why. */
function exportBytes(folder: string): readonly Uint8Array[] | undefined {
  try {
    return ['manifest.json', 'steps.dot.gz'].map((name) => readFileSync(join(folder, name)));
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
  refuse('--tlc-output', options.log, "the file is TLC's output itself", file);
  const { trace, success, errors } = await readOutcome(chunks);
  if (trace.length === 0) {
    const [error] = errors;
    const why = success ? ', as TLC found no error' : error === undefined ? '' : ` (${firstLine(error)})`;
    const message = `This is TLC's own output, and there is no error trace in it${why}: TLC writes a graph with -dump.`;
    throw new InputError('no-trace', message, { file });
  }
  if (config !== undefined) plainTrace(config);
  return readPrintedTraces(trace, { file, variables: options.variables });
}

/** Counts that a file must come to. */
function countsFor(kind: GraphKind, counts: RunCounts, config: Config | undefined): RunCounts {
  const constrained = config !== undefined && isConstrained(config, kind === 'transitions');
  return constrained ? { ...counts, generated: undefined } : counts;
}

/** Adds advice to an error about different counts, if it is not known whether the model has constraints. */
async function hinted<T>(work: Promise<T>, wanted: boolean): Promise<T> {
  try {
    return await work;
  } catch (error) {
    const differs = error instanceof InputError && (error.code === 'dot-counts' || error.code === 'counts');
    if (!wanted || !differs) throw error;
    const message = `${error.message} If the model has constraints, name its cfg file with --cfg.`;
    throw new InputError(error.code, message, error.place, { cause: error });
  }
}

function refuse(option: string, given: unknown, why: string, file: string): void {
  if (given !== undefined)
    throw new InputError('useless-option', `${option} is of no use here: ${why}.`, { file });
}

/** Reads TLC's own output, written with `-tool` or without. */
async function readOutcome(chunks: Chunks): Promise<TlcOutcome> {
  const reader = outcomeReader();
  await eachTextLine(chunks, (line) => reader.line(line));
  reader.end();
  return reader.outcome();
}

/**
 * The figures of the run whose output is in a file.
 *
 * @throws InputError if that is not the output of a run of TLC that came to its end without an error
 */
async function readRunLog(file: string): Promise<RunCounts> {
  const outcome = await readOutcome(readBytes(file));
  const { counts, initial } = outcome;
  if (counts === undefined || !isComplete(outcome, 0)) {
    const message = `${reason(outcome)}: such a run exports only a part. Export again, and give the output of that run.`;
    throw new InputError('incomplete-run', message, { file });
  }
  // TLC's graph has each initial state once, however many ways there are to compute it.
  const repeated = (initial?.generated ?? 0) - (initial?.distinct ?? 0);
  return { distinct: counts.distinct, generated: counts.generated - repeated, initial: initial?.distinct };
}

function reason({ version, counts, errors, success }: TlcOutcome): string {
  if (version === undefined && counts === undefined) return 'This is not the output of a run of TLC';
  const [error] = errors;
  if (error !== undefined) return `TLC ended with an error (${firstLine(error)})`;
  if (counts !== undefined && counts.left > 0)
    return `TLC stopped with ${counts.left} states left to look at`;
  return success ? 'TLC did not say what it counted' : 'TLC did not say that it finished';
}

/** The first line of a message, without the point at its end. */
function firstLine(message: string): string {
  return message.split('\n', 1)[0]?.replace(/[.:]\s*$/, '') ?? '';
}

/** The text of bytes, whole lines at a time. */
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
