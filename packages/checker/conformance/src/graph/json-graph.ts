import {
  type Chunks,
  decodeText,
  type ErrorTrace,
  fromJson,
  InputError,
  type Place,
  parseErrorTrace,
  readPrinted,
  type TlaValue,
  type TraceStep,
} from '@synod/tla';
import type { ExportedGraph, GraphSource, LabelMeaning } from './exported-graph.js';
import { traceDraft } from './read-printed-traces.js';
import {
  fieldsOf,
  isStateLine,
  type StateGraphReader,
  stateGraphReader,
  wrong,
} from './state-graph-reader.js';

/** Reads JSON in one piece: an error trace of TLC, or a state graph in this project's own format. */
export async function readJsonGraph(source: GraphSource): Promise<ExportedGraph> {
  const place: Place = { file: source.file };
  const text = await wholeText(source.chunks, place);
  const json = parse(text, place);
  if ('header' in json) return readDocument(json, place);
  if ('counterexample' in json || ('state' in json && 'action' in json)) {
    return readErrorTraceGraph(text, source);
  }
  const message =
    'vars' in json && 'states' in json
      ? 'This is a trace in the Informal Trace Format, and no graph: "synod validate" judges it.'
      : 'This JSON is neither an error trace that TLC wrote with -dumpTrace json nor a state graph.';
  throw new InputError('unknown-format', message, place);
}

function readDocument(json: object, place: Place): ExportedGraph {
  const { header, states, steps } = fieldsOf(json, 'A state graph', ['header', 'states', 'steps'], place);
  const reader = stateGraphReader(header, 'json', place);
  if (!Array.isArray(states)) throw wrong('"states" must be an array', place);
  if (!Array.isArray(steps)) throw wrong('"steps" must be an array', place);
  for (const state of states) reader.state(state, place);
  for (const step of steps) reader.step(step, place);
  return reader.finish(place);
}

function parse(text: string, place: Place): object {
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch (cause) {
    throw new InputError('json', 'This is not JSON, or it was cut.', place, { cause });
  }
  if (typeof json === 'object' && json !== null) return json;
  throw new InputError('json', 'Expected an object.', place);
}

/** The longest text that is read in one piece, in bytes. A string of JavaScript cannot be much longer. */
const longest = 500_000_000;

async function wholeText(chunks: Chunks, place: Place): Promise<string> {
  const parts: Uint8Array[] = [];
  let length = 0;
  for await (const chunk of chunks) {
    const part = typeof chunk === 'string' ? Buffer.from(chunk) : chunk;
    length += part.length;
    if (length > longest) {
      throw new InputError('too-long', 'The file is too long to be read in one piece: use NDJSON.', place);
    }
    parts.push(part);
  }
  return decodeText(Buffer.concat(parts), place);
}

/**
 * Reads an error trace that TLC wrote with `-dumpTrace json FILE`. Its values are not quite those of the
 * specification: sets, tuples and empty functions are all tuples here, and model values are strings, but for those given.
 */
function readErrorTraceGraph(text: string, source: GraphSource): ExportedGraph {
  const { file, modelValues } = source;
  const trace = parseErrorTrace(text, file);
  const value = (json: unknown): TlaValue => fromJson(json, { modelValues, place: { file } });
  const variables = source.variables ?? trace.variables.toSorted();
  const states = trace.states.map(({ values }) => variables.map((name) => value(values[name])));
  const label = (step: TraceStep): LabelMeaning => ({
    action: step.action,
    parameters: hasArguments(step) ? step.parameters.map((name) => value(step.arguments[name])) : [],
  });
  const draft = traceDraft(source.module, variables);
  draft.begin(states[0] as readonly TlaValue[]);
  trace.steps.forEach((step) => {
    if (step.to > step.from) draft.step(label(step), states[step.to - 1] as readonly TlaValue[]);
    else draft.loop(step.to - 1, label(step));
  });
  return {
    kind: 'error-trace',
    ...draft.finish(),
    known: {
      initial: true,
      steps: true,
      parameters: trace.steps.some((step) => step.parameters.length > 0 && hasArguments(step)),
      values: false,
      complete: false,
    },
    formals: formalsOf(trace),
    warnings: [
      'sets, tuples and empty functions are all tuples in a JSON error trace, and model values are strings: ' +
        "TLC's own output has them as they are",
    ],
  };
}

function hasArguments(step: TraceStep): boolean {
  return step.parameters.every((name) => Object.hasOwn(step.arguments, name));
}

function formalsOf({ steps }: ErrorTrace): ReadonlyMap<string, readonly string[]> {
  const named = steps.filter(({ parameters }) => parameters.length > 0);
  return new Map(named.map(({ action, parameters }) => [action, parameters]));
}

/** Reads a state graph in this project's own format, a line a state and a line a step. */
export async function readNdjsonGraph({ chunks, file }: GraphSource): Promise<ExportedGraph> {
  let reader: StateGraphReader | undefined;
  await readPrinted(
    chunks,
    {
      text(text, place) {
        if (reader?.line(text, place) === true) return;
        const json = parseLine(text, place);
        if (reader === undefined) reader = stateGraphReader(json, 'ndjson', place);
        else if (isStateLine(json)) reader.state(json, place);
        else reader.step(json, place);
      },
    },
    { file },
  );
  if (reader === undefined) throw new InputError('empty', 'The file is empty.', { file });
  return reader.finish({ file });
}

function parseLine(text: string, place: Place): unknown {
  try {
    return JSON.parse(text);
  } catch (cause) {
    throw new InputError('json', 'This line is not JSON, or it was cut.', place, { cause });
  }
}
