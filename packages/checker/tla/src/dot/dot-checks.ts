import { ByteTable, hashBytes } from '../bytes/byte-table.js';
import type { ReadOptions } from '../chunks.js';
import { strictDecoder } from '../decode-text.js';
import { InputError, type Place } from '../error.js';
import type { DotEdgeKind, NodeStatement } from './dot-statement.js';

/** How many steps are looked at for two between the same states. Where so many differ, nothing is concluded. */
const mostPairs = 1_000_000;

/** Counts the states and steps of a graph, and checks that it is whole. */
export class DotChecks {
  /** The ids of the states as they are written, numbered in the order in which they are first named. */
  readonly ids: ByteTable = new ByteTable(2 ** 31 - 1);
  readonly #decode = strictDecoder();
  readonly #options: DotOptions;
  /** For each state that was printed, the hash of its values. */
  readonly #hashes: (number | undefined)[] = [];
  readonly #lines: number[] = [];
  readonly #leaves: boolean[] = [];
  /** With its option `strict`, TLC drops a step if the exclusive or of its ends' numbers has occurred before. */
  #pairs: Set<bigint> | undefined = new Set();
  #selfLoops = 0;
  #aliased = false;
  readonly #tally = { nodes: 0, initial: 0, edges: 0, stuttering: 0, outside: 0, excluded: 0 };

  constructor(options: DotOptions) {
    this.#options = options;
  }

  /** The number of the state whose id stands there. */
  number(bytes: Uint8Array, start: number, end: number, line: number): number {
    const hash = hashBytes(bytes, start, end);
    const known = this.ids.find(bytes, start, end, hash);
    if (known >= 0) return known;
    this.#lines.push(line);
    this.#hashes.push(undefined);
    this.#leaves.push(false);
    return this.ids.add(bytes, start, end, hash);
  }

  id(node: number): string {
    return this.#decode(this.ids.bytes(node)) ?? '';
  }

  /** A node line. Returns whether the state is printed for the first time. */
  node(node: number, hash: number, { initial, outside, alias }: NodeStatement, line: number): boolean {
    const before = this.#hashes[node];
    if (before === undefined) {
      this.#hashes[node] = hash;
      this.#tally.nodes += 1;
      if (initial) this.#tally.initial += 1;
      if (outside) this.#tally.outside += 1;
      if (alias !== undefined) this.#aliased = true;
      return true;
    }
    if (before === hash) return false;
    const message =
      `State ${this.id(node)} stands there twice with different values (first in line ${this.#lines[node]}): two ` +
      'states were taken for one, as with SYMMETRY or VIEW. Export without them.';
    throw new InputError('dot-conflict', message, { file: this.#options.file, line });
  }

  edge(from: number, to: number, kind: DotEdgeKind): void {
    this.#tally[kind === 'step' ? 'edges' : kind] += 1;
    this.#leaves[from] = true;
    if (from === to) this.#selfLoops += 1;
    if (this.#pairs === undefined) return;
    const pair = BigInt(this.id(from)) ^ BigInt(this.id(to));
    if (this.#pairs.has(pair) || this.#pairs.size === mostPairs) this.#pairs = undefined;
    else this.#pairs.add(pair);
  }

  /**
   * At the end: what was in the file.
   *
   * @throws InputError if that is not to be trusted, as far as it shows
   */
  finish(writer: '1.7' | 'head'): DotSummary {
    const { file, counts, alias } = this.#options;
    const missing = this.#hashes.indexOf(undefined);
    if (missing >= 0) {
      const message =
        `State ${this.id(missing)} is named by a step but never printed: the export is incomplete (TLC was ` +
        'stopped, or ran with the option "strict").';
      throw new InputError('dot-missing-node', message, { file, line: this.#lines[missing] });
    }
    const terminal = this.#leaves.filter((leaves) => !leaves).length;
    const summary = { writer, ...this.#tally, terminal };
    if (summary.nodes === 0) {
      throw new InputError('dot-empty', 'The graph has no state: TLC found no initial one.', { file });
    }
    if (counts) compareCounts(summary, counts, file);
    const suspicious =
      writer === 'head' && this.#pairs !== undefined && terminal > 0 && this.#selfLoops === 1;
    if (suspicious && counts?.generated === undefined) {
      const message =
        'TLC seems to have dropped steps (its option "strict"), or to have stopped early. Export without ' +
        '"strict", or give the counts of the run.';
      throw new InputError('dot-strict', message, { file });
    }
    if (this.#aliased && alias !== true) {
      const message = 'The states are printed as ALIAS makes them (or as differences): export without it.';
      throw new InputError('dot-alias', message, { file });
    }
    return summary;
  }
}

function compareCounts(summary: DotSummary, counts: DotCounts, file: string | undefined): void {
  const compare = (what: string, actual: number, expected: number): void => {
    if (actual === expected) return;
    const message =
      `The graph has ${actual} ${what}, TLC counted ${expected}: the file is incomplete, or of another run ` +
      '(the option "strict" drops steps too).';
    throw new InputError('dot-counts', message, { file });
  };
  compare('states', summary.nodes - summary.outside, counts.distinct);
  if (counts.generated !== undefined)
    compare('initial states and steps', summary.initial + summary.edges, counts.generated);
}

/** The other facts on the line of a node. */
export interface DotNode {
  /** The label, where it is not the state: what ALIAS made of it. */
  readonly alias: string | undefined;
  /** Whether a CONSTRAINT excludes the state; such states are only printed with the option `constrained`. */
  readonly outside: boolean;
  readonly place: Place;
}

/** Receives a graph. Edges may come before the nodes that they lead to. */
export interface DotHandler {
  /** A state, once. `text` is as `stateReader` and `parseState` take it. */
  node(id: string, text: string, initial: boolean, more: DotNode): void;
  /**
   * A line of the file: one for every successor that TLC generated. `label` is the action's name, with its
   * arguments in parentheses if TLC printed them; nothing without the option `actionlabels`.
   */
  edge(from: string, to: string, label: string | undefined, kind: DotEdgeKind): void;
}

/** How a graph is read. */
export interface DotOptions extends ReadOptions {
  /**
   * The numbers that TLC counted, if they are known. A graph with other numbers of states or steps is
   * refused.
   */
  readonly counts?: DotCounts | undefined;
  /** Read a graph whose initial states are only printed as ALIAS makes them; otherwise it is refused. */
  readonly alias?: boolean | undefined;
}

/** Numbers from the end of TLC's own output. */
export interface DotCounts {
  /** Distinct states. */
  readonly distinct: number;
  /** States generated, the initial ones included; leave it out if the model has constraints. */
  readonly generated?: number | undefined;
}

/** A summary of the file. */
export interface DotSummary {
  /** Which TLC wrote it: one of the 1.7 releases, or a later one. */
  readonly writer: '1.7' | 'head';
  readonly nodes: number;
  readonly initial: number;
  /** Lines that are steps, those that stutter or leave the model not counted. */
  readonly edges: number;
  readonly stuttering: number;
  /** States that a constraint excludes, and the steps to them. */
  readonly outside: number;
  readonly excluded: number;
  /** States that no step leaves. Where TLC checked for deadlock, they were never expanded. */
  readonly terminal: number;
}

const opening = /^(?:strict )?digraph DiskGraph \{$/;
const headLine =
  /^(?:node \[[^\]]*\]|edge \[[^\]]*\]|nodesep=[\d.]+;|subgraph cluster_graph \{|color="white";)$/;
const rankLine = /^\{rank = same; [-\d;]*\}$/;
const legendStart = /^subgraph cluster_legend \{.*$/;
const legendLine = /^(?:node \[.*\]|\S+ \[label="[^"]*",fillcolor=\d+\])$/;

/** The lines around the statements of a graph, in their order. */
export class DotFrame {
  /** Which TLC writes such a frame. */
  writer: '1.7' | 'head' = '1.7';
  /** The last line that was seen, here or by whoever reads statements. */
  line = 0;
  #stage: 'first' | 'head' | 'body' | 'closing' | 'legend' | 'end' = 'first';
  readonly #file: string | undefined;

  constructor(file: string | undefined) {
    this.#file = file;
  }

  /** Whether statements may stand in the next line. */
  get inBody(): boolean {
    return this.#stage === 'body';
  }

  /** Whether a line is a statement. What is none must be a part of the frame that may stand there. */
  isStatement(text: string, line: number): boolean {
    this.line = line;
    if (this.#stage !== 'body') this.#frameLine(text);
    else if (text === '}') this.#stage = 'closing';
    else if (!text.startsWith('{')) return true;
    else if (!rankLine.test(text)) this.#fail('a line that gives states one rank');
    return false;
  }

  #frameLine(text: string): void {
    const stage = this.#stage;
    if (stage === 'first') {
      const message = 'This is not a graph that TLC wrote with -dump dot: its first line is another.';
      if (!opening.test(text))
        throw new InputError('dot-foreign', message, { file: this.#file, line: this.line });
      this.#stage = 'head';
    } else if (stage === 'head') {
      if (!headLine.test(text)) this.#fail('the head of a graph, as TLC writes it');
      if (text.startsWith('node ')) this.writer = 'head';
      if (text === 'color="white";') this.#stage = 'body';
    } else if (stage === 'closing') {
      if (text === '}') this.#stage = 'end';
      else if (legendStart.test(text)) this.#stage = 'legend';
      else this.#fail('"}", behind which the graph ends');
    } else if (stage === 'legend') {
      if (text === '}}') this.#stage = 'end';
      else if (!legendLine.test(text)) this.#fail('a line of the legend');
    } else if (text !== '') this.#fail('nothing more: the graph has ended');
  }

  #fail(expected: string): never {
    throw new InputError('dot-syntax', `Expected ${expected}.`, { file: this.#file, line: this.line });
  }

  finish(): void {
    if (this.#stage === 'end') return;
    const message = 'The graph is not closed: TLC was stopped, or the file was cut. Export again.';
    throw new InputError('dot-incomplete', message, { file: this.#file, line: this.line });
  }
}
