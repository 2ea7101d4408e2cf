import { decodeUtf8 } from '@synod/text/internal';
import { type Chunks } from '../text/chunks.js';
import { hashOfKey, type TlaValue } from '../values/value.js';
import { LabelReader } from './label-reader.js';
import { DotReader, type StateLabels } from './line-reader.js';
import { type DotEdgeKind, unescapeLabel } from './statement.js';
import type { DotHandler, DotNode, DotOptions, DotSummary } from './types.js';

/**
 * Reads the state graph that TLC 1.7.x or later writes with `-dump dot[,actionlabels,colorize,…] FILE`.
 *
 * The file does not reveal SYMMETRY, VIEW or a run that stopped early. To detect those, pass `counts` and check the cfg
 * file.
 *
 * @throws InputError if the file is not such a dump, is truncated, has an edge to an undeclared state, declares a state
 * twice with different values, disagrees with `counts`, appears to have been written with TLC's `strict` option, or prints its initial states
 * through an ALIAS
 */
export function readDot(chunks: Chunks, handler: DotHandler, options: DotOptions = {}): Promise<DotSummary> {
  const ids: string[] = [];
  const id = (node: number): string => (ids[node] ??= reader.id(node));
  const reader: DotReader<string> = new DotReader(
    new StateTexts(),
    {
      node: (node, text, initial, attributes) => handler.node(id(node), text, initial, attributes),
      edge: (from, to, label, kind) => handler.edge(id(from), id(to), label, kind),
    },
    options,
  );
  return reader.read(chunks);
}

class StateTexts implements StateLabels<string> {
  state = '';
  hash = 0;

  read(bytes: Uint8Array, offset: number): number {
    let end = offset;
    for (let c = bytes[end]; c !== 34; c = bytes[++end]) {
      if (c === 92) end += 1;
      else if (c === 10 || c === undefined) return -1;
    }
    const raw = decodeUtf8(bytes.subarray(offset, end));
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

/** Callbacks of {@link readDotValues}. An edge may be reported before its target node. */
export interface DotValuesHandler {
  /** Called once, before the first state, with the variable names in the order of a state's values. */
  variables?(names: readonly string[]): void;
  /**
   * Called once for each state.
   *
   * @param node the state's number, counted from 0 in order of first occurrence in a node or an edge
   * @param values the values of the variables; recurring values are usually the same objects
   */
  node(node: number, values: readonly TlaValue[], initial: boolean, attributes: DotNode): void;
  /** Like `DotHandler.edge`. Equal labels are usually the same string instance. */
  edge(from: number, to: number, label: string | undefined, kind: DotEdgeKind): void;
}

/** Options of {@link readDotValues}. */
export interface DotValuesOptions extends DotOptions {
  /** The variables of the states, in the order in which to return their values. By default they are sorted by name. */
  readonly variables?: readonly string[] | undefined;
}

/**
 * Like {@link readDot}, but returns states as values. It is several times faster than parsing each state's text,
 * because recurring values, and recurring elements such as the messages in a set, are parsed only once.
 *
 * @throws InputError as `readDot` does, and if a state is malformed or has different variables
 */
export function readDotValues(
  chunks: Chunks,
  handler: DotValuesHandler,
  options: DotValuesOptions = {},
): Promise<DotSummary> {
  const states = new LabelReader(options.variables, (names) => handler.variables?.(names));
  return new DotReader(states, handler, options).read(chunks);
}
