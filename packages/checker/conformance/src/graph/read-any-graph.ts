import { type Chunks, InputError, type Place } from '@synod/tla';
import { lookAhead } from '../trace/read/read-execution.js';
import { readDotGraph } from './dot-graph.js';
import type { ExportedGraph, GraphKind, GraphSource } from './exported-graph.js';

/**
 * Reads the graph of any specification from any file that TLC writes one to, or from a state graph in this
 * project's own format. What kind of file it is shows in its content.
 *
 * @throws InputError if the file is none of these, is cut or damaged, or is known not to be whole. TLC's own
 *   output (`output`) is to be taken apart first: see `readPrintedTraces`.
 */
export async function readGraph(source: GraphSource): Promise<ExportedGraph> {
  const { kind, chunks } = await recogniseGraph(source.chunks, source.file);
  return readGraphAs(kind, { ...source, chunks });
}

/** The same for a file whose kind is known. What reads kinds other than the usual one is loaded when it is needed. */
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
      return (await import('./json-graph.js')).readNdjsonGraph(source);
    case 'json':
    case 'error-trace':
      return (await import('./json-graph.js')).readJsonGraph(source);
    case 'output': {
      const message = "This is TLC's own output: its error trace is read with readPrintedTraces.";
      throw new InputError('tlc-output', message, { file: source.file });
    }
  }
}

/** A file, and what it seems to be; nothing of the content is lost. */
export interface Recognised {
  readonly kind: GraphKind;
  readonly chunks: Chunks;
}

/**
 * Tells by its first lines what kind of graph a file holds.
 *
 * @throws InputError `empty`, or `unknown-format` if it is none
 */
export async function recogniseGraph(chunks: Chunks, file?: string): Promise<Recognised> {
  const { head, whole } = await lookAhead(chunks);
  return { kind: kindOf(head, { file }), chunks: whole };
}

/** Words of TLC's own output. Something else may stand before them: Java and wrappers talk too. */
const talk = /^(?:TLC2 Version |@!@!@STARTMSG |State 1: <|Error: )/m;

function kindOf(head: string, place: Place): GraphKind {
  const start = head.trimStart();
  if (start === '') throw new InputError('empty', 'The file is empty.', place);
  if (/^(?:strict )?digraph DiskGraph\b/.test(start)) return 'dot';
  if (/^State \d+:\s/.test(start) && !start.startsWith('State 1: <')) return 'dump';
  if (start.startsWith('<<')) return 'transitions';
  if (start.startsWith('{')) return hasHeader(start) ? 'ndjson' : 'json';
  if (talk.test(head)) return 'output';
  const found = /^(?:di)?graph\b/.test(start)
    ? 'This is a graph, but not as TLC writes it.'
    : 'This is not a graph or an error trace in a known format.';
  const known =
    'TLC\'s -dump, with dot or without, lines <<"S", …>> and <<"T", …>>, error traces, and state graphs as NDJSON or JSON are.';
  throw new InputError('unknown-format', `${found} ${known}`, place);
}

/** Whether the first line is the header of a state graph. */
function hasHeader(start: string): boolean {
  const end = start.indexOf('\n');
  const line = end < 0 ? start : start.slice(0, end);
  try {
    const json: unknown = JSON.parse(line);
    return typeof json === 'object' && json !== null && 'graph' in json;
  } catch {
    // A header cut off, or longer than the glance.
    return /^\{\s*"graph"\s*:/.test(line);
  }
}
