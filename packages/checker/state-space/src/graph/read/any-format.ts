import { type Chunks, InputError, type Place } from '@synod/tla';
import { checkOptions } from '@synod/tla/internal';
import { lookAhead } from '../../look-ahead.js';
import { type ExportedGraph, type GraphKind, type GraphSource, graphSourceKinds } from '../exported-graph.js';
import { readDotGraph } from './dot.js';

/**
 * Reads a state graph from any file that TLC writes, or from Synod's state graph format. The format is detected from
 * the content.
 *
 * @throws InputError if the format is unknown, or the file is truncated, corrupt or known to be incomplete. It also
 * throws for TLC's console output: use `readPrintedTraces` for that
 */
export async function readGraph(source: GraphSource): Promise<ExportedGraph> {
  checkOptions(source, graphSourceKinds, 'readGraph');
  const { kind, chunks } = await recogniseGraph(source.chunks, source.file);
  return readGraphAs(kind, { ...source, chunks });
}

/** Reads a file whose format is known. Readers for formats other than DOT are loaded on demand. */
export async function readGraphAs(kind: GraphKind, source: GraphSource): Promise<ExportedGraph> {
  switch (kind) {
    case 'dot': {
      const { builder: _, ...exported } = await readDotGraph(source);
      return exported;
    }
    case 'dump':
      return (await import('./printed-states.js')).readDumpGraph(source);
    case 'transitions':
      return (await import('./printed-states.js')).readTransitionsGraph(source);
    case 'ndjson':
      return (await import('./json.js')).readNdjsonGraph(source);
    case 'json':
    case 'error-trace':
      return (await import('./json.js')).readJsonGraph(source);
    case 'output': {
      const message = 'This is TLC console output. Use readPrintedTraces to read its error trace.';
      throw new InputError('tlc-output', message, { file: source.file });
    }
  }
}

/** A file's detected format, and its complete content. */
export interface RecognisedGraph {
  readonly kind: GraphKind;
  readonly chunks: Chunks;
}

/**
 * Detects the format of a graph file from its first lines.
 *
 * @throws InputError `empty` or `unknown-format`
 */
export async function recogniseGraph(chunks: Chunks, file?: string): Promise<RecognisedGraph> {
  const { head, allChunks } = await lookAhead(chunks, file);
  return { kind: detectKind(head, { file }), chunks: allChunks };
}

/** Markers of TLC's console output. Output from Java or wrapper scripts may precede them. */
const tlcOutputMarker = /^(?:TLC2 Version |@!@!@STARTMSG |State 1: <|Error: )/m;

function detectKind(head: string, location: Place): GraphKind {
  const start = head.trimStart();
  if (start === '') throw new InputError('empty', 'The file is empty.', location);
  if (/^(?:strict )?digraph DiskGraph\b/.test(start)) return 'dot';
  if (/^State \d+:\s/.test(start) && !start.startsWith('State 1: <')) return 'dump';
  if (start.startsWith('<<')) return 'transitions';
  if (start.startsWith('{')) return hasHeader(start) ? 'ndjson' : 'json';
  if (tlcOutputMarker.test(head)) return 'output';
  const problem = /^(?:di)?graph\b/.test(start)
    ? 'This DOT graph was not written by TLC.'
    : 'This is not a state graph or an error trace in a known format.';
  const supported =
    'Supported formats: TLC\'s -dump (plain or dot), <<"S", …>> and <<"T", …>> lines, error traces, and NDJSON or JSON state graphs.';
  throw new InputError('unknown-format', `${problem} ${supported}`, location);
}

/** Whether the first line is the header of a state graph. */
function hasHeader(start: string): boolean {
  const end = start.indexOf('\n');
  const line = end < 0 ? start : start.slice(0, end);
  try {
    const json: unknown = JSON.parse(line);
    return typeof json === 'object' && json !== null && 'graph' in json;
  } catch {
    // The header is truncated or longer than the lookahead.
    return /^\{\s*"graph"\s*:/.test(line);
  }
}
