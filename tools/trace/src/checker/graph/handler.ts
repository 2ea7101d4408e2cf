import {
  type Behaviour,
  behaviourTo,
  closestMatch,
  dotText,
  type ExportedGraph,
  graphStatistics,
  itfText,
  jsonText,
  type Numbering,
  ndjsonText,
  numberStates,
  openGraph,
  standardInput,
} from '@synod/conformance/internal';
import { InputError } from '@synod/tla';
import { colours } from '../../terminal/display.js';
import { successJson } from '../../terminal/json-result.js';
import { terminalProgress } from '../../terminal/progress.js';
import { writeToFile, writeToStandardOutput } from '../../terminal/write-output.js';
import { findState } from './find-state.js';
import { statisticsText } from './text.js';

/** Options of `synod graph`. */
export interface GraphOptions {
  readonly to?: string;
  readonly stats?: boolean;
  readonly json?: boolean;
  readonly out?: string;
  readonly path?: string;
  readonly tlcOutput?: string;
  readonly cfg?: string;
  readonly variables?: string;
  readonly color: boolean;
}

const formats = ['ndjson', 'json', 'itf', 'dot'] as const;

type Format = (typeof formats)[number];

/**
 * `synod graph FILE`: converts a TLC export to a machine-readable graph, or prints its statistics.
 *
 * @returns the exit code
 */
export async function graphCommand(path: string, options: GraphOptions): Promise<number> {
  const format = outputFormat(options);
  const file = path === '-' ? standardInput : path;
  const progress = terminalProgress();
  progress(`reading ${file}`);
  let exported: ExportedGraph;
  try {
    exported = await openGraph(path, {
      log: options.tlcOutput,
      cfg: options.cfg,
      variables: options.variables?.split(',').map((name) => name.trim()),
    });
  } finally {
    progress.done();
  }
  for (const warning of exported.warnings) console.error(`synod: warning: ${file}: ${warning}`);
  const numbering = numberStates(exported.graph);
  if (format !== undefined) {
    const chunks = formatGraph(exported, numbering, format, options.path, file);
    await (options.out === undefined ? writeToStandardOutput(chunks) : writeToFile(options.out, chunks));
  }
  if (options.stats === true) {
    const statistics = graphStatistics(exported, numbering);
    const text =
      options.json === true ? successJson(statistics) : statisticsText(statistics, colours(options.color));
    console.log(text);
  }
  return 0;
}

/** Returns the output format, or undefined if only statistics were requested. */
function outputFormat({ to, stats, json, out, path }: GraphOptions): Format | undefined {
  const format = formats.find((candidate) => candidate === to);
  if (to !== undefined && format === undefined) {
    const suggestion = closestMatch(to, formats);
    const hint = suggestion === undefined ? '' : `, did you mean ${suggestion}?`;
    const message = `unknown format ${to}${hint} (${formats.join(', ')})`;
    throw new InputError('unknown-format', message);
  }
  if (json === true && stats !== true) {
    throw new InputError('options', '--json requires --stats; to convert the graph to JSON, use --to json');
  }
  if (path !== undefined && format !== 'itf') {
    throw new InputError('options', '--path requires --to itf: it selects the last state of the trace');
  }
  if (stats !== true) return format ?? 'ndjson';
  if (format !== undefined && out === undefined) {
    const message = '--to and --stats both write to standard output; use --out to write the graph to a file';
    throw new InputError('options', message);
  }
  return out === undefined ? undefined : (format ?? 'ndjson');
}

function formatGraph(
  exported: ExportedGraph,
  numbering: Numbering,
  format: Format,
  path: string | undefined,
  file: string,
): Iterable<string> {
  switch (format) {
    case 'ndjson':
      return ndjsonText(exported, numbering);
    case 'json':
      return jsonText(exported, numbering);
    case 'dot':
      return dotText(exported, numbering);
    case 'itf':
      return [itfText(exported.graph, selectBehaviour(exported, numbering, path, file))];
  }
}

function selectBehaviour(
  { graph, known, behaviours }: ExportedGraph,
  { order }: Numbering,
  path: string | undefined,
  file: string,
): Behaviour {
  const [first] = behaviours;
  if (path === undefined) {
    if (first === undefined) {
      const message =
        'An ITF file holds a single trace, not a graph. Select the last state with --path, or use another format.';
      throw new InputError('no-trace', message, { file });
    }
    if (behaviours.length > 1) {
      console.error(`synod: warning: ${file}: found ${behaviours.length} error traces; using the first`);
    }
    return first;
  }
  if (!known.initial || !known.steps) {
    const missing = known.steps ? 'identify the initial states' : 'contain transitions';
    throw new InputError('no-path', `Cannot compute a path: the file does not ${missing}.`, { file });
  }
  const state = order[findState(graph, order, path)] as number;
  const behaviour = behaviourTo(graph, state);
  if (behaviour !== undefined) return behaviour;
  throw new InputError('no-path', 'This state is unreachable.', { file });
}
