import { type Chunks } from '../chunks.js';
import { strictDecoder } from '../decode-text.js';
import { hashOfKey, type TlaValue } from '../tla-value.js';
import type { DotHandler, DotNode, DotOptions, DotSummary } from './dot-checks.js';
import { DotReader, type StateLabels } from './dot-reader.js';
import { type DotEdgeKind, unescapeLabel } from './dot-statement.js';
import { LabelReader } from './label-reader.js';

/**
 * Reads the graph that TLC writes with `-dump dot[,actionlabels,colorize,…] FILE`, in TLC 1.7.x and in later
 * versions.
 *
 * @throws InputError for what is no such file, is cut, has a step without its state or a state with two
 *   values, has not the counts given, was made with `strict` as far as that shows, or shows its initial states
 *   as ALIAS makes them. What does not show in a file: SYMMETRY, VIEW and a run that stopped early. Give counts,
 *   and look at the cfg.
 */
export function readDot(chunks: Chunks, handler: DotHandler, options: DotOptions = {}): Promise<DotSummary> {
  const ids: string[] = [];
  const id = (node: number): string => (ids[node] ??= reader.id(node));
  const reader: DotReader<string> = new DotReader(
    new StateTexts(),
    {
      node: (node, text, initial, more) => handler.node(id(node), text, initial, more),
      edge: (from, to, label, kind) => handler.edge(id(from), id(to), label, kind),
    },
    options,
  );
  return reader.read(chunks);
}

class StateTexts implements StateLabels<string> {
  state = '';
  hash = 0;
  readonly #decode = strictDecoder();

  read(bytes: Uint8Array, at: number): number {
    let end = at;
    for (let c = bytes[end]; c !== 34; c = bytes[++end]) {
      if (c === 92) end += 1;
      else if (c === 10 || c === undefined) return -1;
    }
    const raw = this.#decode(bytes.subarray(at, end));
    const text = raw === undefined ? undefined : unescapeLabel(raw);
    if (text === undefined) return -1;
    this.readText(text);
    return end;
  }

  readText(text: string): void {
    this.state = text;
    this.hash = hashOfKey(text);
  }
}

/** Receives a graph whose states are values. Edges may come before the nodes that they lead to. */
export interface DotValuesHandler {
  /** The variables, in the order in which a state's values are: once, before the first state. */
  variables?(names: readonly string[]): void;
  /**
   * A state, once.
   *
   * @param node its number: states are numbered from 0 as they are first named, by a node line or an edge
   * @param values of the variables; those that were read before are mostly the same objects
   */
  node(node: number, values: readonly TlaValue[], initial: boolean, more: DotNode): void;
  /** A line of the file, as `DotHandler` has it. Equal labels are mostly the same string. */
  edge(from: number, to: number, label: string | undefined, kind: DotEdgeKind): void;
}

/** How such a graph is read. */
export interface DotValuesOptions extends DotOptions {
  /** The variables in the order wanted, which must be those of the states. Nothing: by their names. */
  readonly variables?: readonly string[] | undefined;
}

/**
 * Reads what `readDot` reads, several times as fast, with states as values: what stands in them again and again, variables'
 * values and messages in them, is parsed once.
 *
 * @throws InputError as `readDot` does; for a state with other variables, or which cannot be read
 */
export function readDotValues(
  chunks: Chunks,
  handler: DotValuesHandler,
  options: DotValuesOptions = {},
): Promise<DotSummary> {
  const states = new LabelReader(options.variables, (names) => handler.variables?.(names));
  return new DotReader(states, handler, options).read(chunks);
}
