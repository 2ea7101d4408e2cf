import { decodeUtf8 } from '@synod/text/internal';
import { InputError } from '../error.js';
import { ByteTable, hashBytes } from '../text/byte-table.js';
import type { DotEdgeKind, NodeStatement } from './statement.js';
import type { DotCounts, DotOptions, DotSummary } from './types.js';

/** Detection of TLC's `strict` dump option is abandoned after this many distinct edges. */
const maxTrackedEdges = 1_000_000;

/** Counts the nodes and edges of a graph, and checks that it is complete and consistent. */
export class DotChecks {
  /** Numbers the node ids in order of first occurrence. */
  readonly ids: ByteTable = new ByteTable(2 ** 31 - 1);
  readonly #options: DotOptions;
  /** The hash of each declared node's state. */
  readonly #hashes: (number | undefined)[] = [];
  readonly #lines: number[] = [];
  readonly #hasSuccessor: boolean[] = [];
  /**
   * With its `strict` option, TLC drops an edge if the XOR of its two node ids has occurred before. A repeated XOR
   * therefore rules `strict` out, and this field is then set to undefined.
   */
  #edgeXors: Set<bigint> | undefined = new Set();
  #selfLoops = 0;
  #hasAlias = false;
  readonly #counts = { nodes: 0, initial: 0, edges: 0, stuttering: 0, outside: 0, excluded: 0 };

  constructor(options: DotOptions) {
    this.#options = options;
  }

  /** Interns the node id from `start` to `end`, and returns the node's number. */
  intern(bytes: Uint8Array, start: number, end: number, line: number): number {
    const hash = hashBytes(bytes, start, end);
    const known = this.ids.find(bytes, start, end, hash);
    if (known >= 0) return known;
    this.#lines.push(line);
    this.#hashes.push(undefined);
    this.#hasSuccessor.push(false);
    return this.ids.add(bytes, start, end, hash);
  }

  id(node: number): string {
    return decodeUtf8(this.ids.bytes(node)) ?? '';
  }

  /** Records a node statement. Returns whether this is the node's first declaration. */
  node(node: number, hash: number, { initial, outside, alias }: NodeStatement, line: number): boolean {
    const previous = this.#hashes[node];
    if (previous === undefined) {
      this.#hashes[node] = hash;
      this.#counts.nodes += 1;
      if (initial) this.#counts.initial += 1;
      if (outside) this.#counts.outside += 1;
      if (alias !== undefined) this.#hasAlias = true;
      return true;
    }
    if (previous === hash) return false;
    const message =
      `State ${this.id(node)} appears twice with different values (first on line ${this.#lines[node]}): TLC ` +
      'merged two states, as it does with SYMMETRY or VIEW. Export without them.';
    throw new InputError('dot-conflict', message, { file: this.#options.file, line });
  }

  edge(from: number, to: number, kind: DotEdgeKind): void {
    this.#counts[kind === 'step' ? 'edges' : kind] += 1;
    this.#hasSuccessor[from] = true;
    if (from === to) this.#selfLoops += 1;
    if (this.#edgeXors === undefined) return;
    const xor = BigInt(this.id(from)) ^ BigInt(this.id(to));
    if (this.#edgeXors.has(xor) || this.#edgeXors.size === maxTrackedEdges) this.#edgeXors = undefined;
    else this.#edgeXors.add(xor);
  }

  /**
   * Runs the final checks and returns the summary.
   *
   * @param writer the TLC version that wrote the file: a 1.7 release, or a later development build (`head`)
   * @throws InputError if the graph is detectably incomplete or inexact
   */
  finish(writer: '1.7' | 'head'): DotSummary {
    const { file, counts, alias } = this.#options;
    const missing = this.#hashes.indexOf(undefined);
    if (missing >= 0) {
      const message =
        `A transition refers to state ${this.id(missing)}, which is not in the graph: the export is incomplete ` +
        '(TLC was interrupted, or ran with the "strict" option).';
      throw new InputError('dot-missing-node', message, { file, line: this.#lines[missing] });
    }
    const terminal = this.#hasSuccessor.filter((hasSuccessor) => !hasSuccessor).length;
    const summary = { writer, ...this.#counts, terminal };
    if (summary.nodes === 0) {
      throw new InputError('dot-empty', 'The graph is empty: TLC found no initial state.', { file });
    }
    if (counts) compareCounts(summary, counts, file);
    const looksStrict =
      writer === 'head' && this.#edgeXors !== undefined && terminal > 0 && this.#selfLoops === 1;
    if (looksStrict && counts?.generated === undefined) {
      const message =
        'TLC appears to have dropped transitions (the "strict" option) or stopped early. Export without ' +
        '"strict", or provide the state counts of the run.';
      throw new InputError('dot-strict', message, { file });
    }
    if (this.#hasAlias && alias !== true) {
      const message = 'The states were printed with ALIAS or -difftrace. Export without these options.';
      throw new InputError('dot-alias', message, { file });
    }
    return summary;
  }
}

function compareCounts(summary: DotSummary, counts: DotCounts, file: string | undefined): void {
  const compare = (noun: string, actual: number, expected: number): void => {
    if (actual === expected) return;
    const message =
      `The graph has ${actual} ${noun}, but TLC counted ${expected}: the file is incomplete or from another run ` +
      '(the "strict" option also drops transitions).';
    throw new InputError('dot-counts', message, { file });
  };
  compare('states', summary.nodes - summary.outside, counts.distinct);
  if (counts.generated !== undefined)
    compare('initial states and transitions', summary.initial + summary.edges, counts.generated);
}
