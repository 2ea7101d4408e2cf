import {
  type Chunks,
  type ErrorTrace,
  fromJson,
  InputError,
  type Place,
  parseErrorTrace,
  readPrinted,
  type TlaValue,
  type TraceStep,
} from '@synod/tla';
import { decodeText, validText } from '@synod/tla/internal';
import type { ExportedGraph, GraphSource, ParsedLabel } from '../exported-graph.js';
import { createBehaviourGraphBuilder } from './error-traces.js';
import {
  createStateGraphReader,
  fieldsOf,
  invalidGraph,
  isStateLine,
  type StateGraphReader,
} from './synod-format.js';

/** Reads a single JSON document: a TLC error trace, or a graph in Synod's state graph format. */
export async function readJsonGraph(source: GraphSource): Promise<ExportedGraph> {
  const location: Place = { file: source.file };
  const text = await readAllText(source.chunks, location);
  const json = parse(text, location);
  if ('header' in json) return readDocument(json, location);
  if ('counterexample' in json || ('state' in json && 'action' in json)) {
    return readErrorTraceGraph(text, source);
  }
  const message =
    'vars' in json && 'states' in json
      ? 'This is a trace in the Informal Trace Format, not a state graph. Use "synod validate" to check it.'
      : 'This JSON is neither a state graph nor an error trace written by TLC with -dumpTrace json.';
  throw new InputError('unknown-format', message, location);
}

function readDocument(json: object, location: Place): ExportedGraph {
  const { header, states, steps } = fieldsOf(json, 'A state graph', ['header', 'states', 'steps'], location);
  const reader = createStateGraphReader(header, 'json', location);
  if (!Array.isArray(states)) throw invalidGraph('"states" must be an array', location);
  if (!Array.isArray(steps)) throw invalidGraph('"steps" must be an array', location);
  for (const state of states) reader.state(state, location);
  for (const step of steps) reader.step(step, location);
  return reader.finish(location);
}

function parse(text: string, location: Place): object {
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch (cause) {
    throw new InputError('json', 'This is not JSON, or it is truncated.', location, { cause });
  }
  if (typeof json === 'object' && json !== null) return json;
  throw new InputError('json', 'Expected an object.', location);
}

/** A JavaScript string cannot be much longer than this. */
const maxDocumentBytes = 500_000_000;

async function readAllText(chunks: Chunks, location: Place): Promise<string> {
  const parts: Uint8Array[] = [];
  let length = 0;
  for await (const chunk of chunks) {
    const part = typeof chunk === 'string' ? Buffer.from(chunk) : chunk;
    length += part.length;
    if (length > maxDocumentBytes) {
      throw new InputError(
        'too-long',
        'The file is too large to read as a single JSON document. Use NDJSON.',
        location,
      );
    }
    parts.push(part);
  }
  return validText(decodeText(Buffer.concat(parts), location), location);
}

/**
 * Reads an error trace from TLC's `-dumpTrace json FILE`. Its values are lossy: sets, tuples and empty functions all
 * become tuples, and model values become strings unless they are listed in `source.modelValues`.
 */
function readErrorTraceGraph(text: string, source: GraphSource): ExportedGraph {
  const { file, modelValues } = source;
  const trace = parseErrorTrace(text, file);
  const value = (json: unknown): TlaValue => fromJson(json, { modelValues, place: { file } });
  const variables = source.variables ?? trace.variables.toSorted();
  const states = trace.states.map(({ values }) => variables.map((name) => value(values[name])));
  const label = (step: TraceStep): ParsedLabel => ({
    action: step.action,
    parameters: hasArguments(step) ? step.parameters.map((name) => value(step.arguments[name])) : [],
  });
  const builder = createBehaviourGraphBuilder(source.module, variables);
  builder.begin(states[0] as readonly TlaValue[]);
  trace.steps.forEach((step) => {
    if (step.to > step.from) builder.step(label(step), states[step.to - 1] as readonly TlaValue[]);
    else builder.loop(step.to - 1, label(step));
  });
  return {
    kind: 'error-trace',
    ...builder.finish(),
    known: {
      initial: true,
      steps: true,
      parameters: trace.steps.some((step) => step.parameters.length > 0 && hasArguments(step)),
      values: false,
      complete: false,
    },
    formals: formalParametersOf(trace),
    warnings: [
      'a JSON error trace represents sets, tuples and empty functions as tuples, and model values as strings; ' +
        "TLC's console output preserves their types",
    ],
  };
}

function hasArguments(step: TraceStep): boolean {
  return step.parameters.every((name) => Object.hasOwn(step.arguments, name));
}

function formalParametersOf({ steps }: ErrorTrace): ReadonlyMap<string, readonly string[]> {
  const withParameters = steps.filter(({ parameters }) => parameters.length > 0);
  return new Map(withParameters.map(({ action, parameters }) => [action, parameters]));
}

/** Reads Synod's state graph format as NDJSON, with one line per state and per transition. */
export async function readNdjsonGraph({ chunks, file }: GraphSource): Promise<ExportedGraph> {
  let reader: StateGraphReader | undefined;
  await readPrinted(
    chunks,
    {
      text(text, location) {
        if (reader?.line(text, location) === true) return;
        const json = parseLine(text, location);
        if (reader === undefined) reader = createStateGraphReader(json, 'ndjson', location);
        else if (isStateLine(json)) reader.state(json, location);
        else reader.step(json, location);
      },
    },
    { file },
  );
  if (reader === undefined) throw new InputError('empty', 'The file is empty.', { file });
  return reader.finish({ file });
}

function parseLine(text: string, location: Place): unknown {
  try {
    return JSON.parse(text);
  } catch (cause) {
    throw new InputError('json', 'This line is not JSON, or it is truncated.', location, { cause });
  }
}
