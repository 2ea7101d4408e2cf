import { ByteMemo, type ByteSpan } from '../bytes/byte-table.js';
import { byteBlocks, type Chunks, emptyFile, notUtf8 } from '../chunks.js';
import { strictDecoder, utf8 } from '../decode-text.js';
import { InputError, type Place } from '../error.js';
import type { DotNode, DotOptions, DotSummary } from './dot-checks.js';
import { DotChecks, DotFrame } from './dot-checks.js';
import { type DotEdgeKind, type EdgeStatement, type NodeStatement, readStatement } from './dot-statement.js';

export interface StateLabels<State> {
  /** The state that was read last, and its hash. */
  readonly state: State;
  readonly hash: number;
  /** Reads the label that begins at `at`. Returns the place of the quote behind it; -1 if it is to be read as text. */
  read(bytes: Uint8Array, at: number): number;
  readText(text: string, place: Place): void;
}

/** Receives a graph whose states are numbered from 0 as they are first named. */
export interface GraphHandler<State> {
  node(node: number, state: State, initial: boolean, more: DotNode): void;
  edge(from: number, to: number, label: string | undefined, kind: DotEdgeKind): void;
}

const newline = 10;
const arrow = [32, 45, 62, 32]; // ` -> `
const label = [32, 91, 108, 97, 98, 101, 108, 61, 34]; // ` [label="`
const tooltip = [34, 44, 116, 111, 111, 108, 116, 105, 112, 61, 34]; // `",tooltip="`

/**
 * Reads one graph. Lines such as TLC writes for every state and step are read from their bytes, and what is new in them,
 * such as the name of an action, as text once. Any other line is read as text.
 */
export class DotReader<State> {
  readonly #states: StateLabels<State>;
  readonly #handler: GraphHandler<State>;
  readonly #file: string | undefined;
  readonly #frame: DotFrame;
  readonly #checks: DotChecks;
  readonly #decode = strictDecoder();
  /** The texts behind the states of an edge, and behind the label of a node: few different ones occur in a file. */
  readonly #edgeEnds = new ByteMemo<EdgeStatement>();
  readonly #nodeEnds = new ByteMemo<NodeStatement>();
  readonly #span: ByteSpan = { end: 0, hash: 0 };
  #line = 0;
  #at = 0;
  #from = -1;
  #to = -1;
  /** A statement whose label goes on in the next line, as the labels of `constrained` do. */
  #pending: { readonly text: string; readonly line: number; readonly lines: number } | undefined;

  constructor(states: StateLabels<State>, handler: GraphHandler<State>, options: DotOptions) {
    this.#states = states;
    this.#handler = handler;
    this.#file = options.file;
    this.#frame = new DotFrame(options.file);
    this.#checks = new DotChecks(options);
  }

  async read(chunks: Chunks): Promise<DotSummary> {
    for await (const block of byteBlocks(chunks, this.#file)) this.#block(block);
    if (this.#line === 0) throw emptyFile(this.#file);
    if (this.#pending !== undefined) throw this.#openLabel(this.#pending.line);
    this.#frame.finish();
    return this.#checks.finish(this.#frame.writer);
  }

  id(node: number): string {
    return this.#checks.id(node);
  }

  #block(bytes: Uint8Array): void {
    for (let at = 0; at < bytes.length; ) {
      this.#line += 1;
      this.#at = at;
      if (this.#pending === undefined && this.#frame.inBody && this.#statement(bytes)) {
        this.#frame.line = this.#line;
        at = this.#at;
        continue;
      }
      const found = bytes.indexOf(newline, at);
      const end = found < 0 ? bytes.length : found;
      this.#text(bytes.subarray(at, end));
      at = end + 1;
    }
  }

  /** Reads the line that begins here from its bytes. False if it is to be read as text: nothing has then been handed on. */
  #statement(bytes: Uint8Array): boolean {
    const from = this.#id(bytes);
    if (from < 0) return false;
    this.#from = from;
    if (this.#take(bytes, arrow)) {
      const to = this.#id(bytes);
      if (to < 0) return false;
      this.#to = to;
      const edge = this.#end(this.#edgeEnds, bytes, '0 -> 0');
      if (edge !== undefined) this.#edge(from, to, edge);
      return edge !== undefined;
    }
    if (!this.#take(bytes, label)) return false;
    const first = this.#at;
    const quote = this.#states.read(bytes, first);
    if (quote < 0) return false;
    this.#at = quote;
    if (this.#take(bytes, tooltip)) {
      // With an ALIAS, the two texts differ, and the label is not a state.
      for (let i = first; i <= quote; i++) if (bytes[i] !== bytes[this.#at++]) return false;
      this.#at -= 1;
    }
    const node = this.#end(this.#nodeEnds, bytes, '0 [label="');
    if (node !== undefined) this.#node(from, node, this.#line);
    return node !== undefined;
  }

  #take(bytes: Uint8Array, expected: readonly number[]): boolean {
    for (let i = 0; i < expected.length; i++) if (bytes[this.#at + i] !== expected[i]) return false;
    this.#at += expected.length;
    return true;
  }

  /** The number of the state whose id stands here; -1 if there is none. */
  #id(bytes: Uint8Array): number {
    // Most lines name a state that the line before has named.
    if (this.#isNamed(bytes, this.#from)) return this.#from;
    if (this.#isNamed(bytes, this.#to)) return this.#to;
    const start = this.#at;
    const first = bytes[start] === 45 ? start + 1 : start;
    let end = first;
    while (isDigit(bytes[end])) end += 1;
    if (end === first || end > first + 19) return -1;
    this.#at = end;
    return this.#checks.number(bytes, start, end, this.#line);
  }

  #isNamed(bytes: Uint8Array, node: number): boolean {
    const end = node < 0 ? -1 : this.#checks.ids.endOf(node, bytes, this.#at);
    if (end < 0 || isDigit(bytes[end])) return false;
    this.#at = end;
    return true;
  }

  /** The meaning of the end of a line, which begins here, behind such a beginning; undefined if it is none that is known. */
  #end<Statement extends NodeStatement | EdgeStatement>(
    known: ByteMemo<Statement>,
    bytes: Uint8Array,
    beginning: string,
  ): Statement | undefined {
    const start = this.#at;
    const span = this.#span;
    const guess = known.again(bytes, start, span);
    if (guess >= 0 && bytes[span.end] === newline) {
      this.#at = span.end + 1;
      return known.at(guess);
    }
    let hash = 0;
    let end = start;
    for (let c = bytes[end]; c !== newline; c = bytes[++end]) {
      if (c === undefined) return undefined;
      hash = (Math.imul(hash, 31) + c) | 0;
    }
    this.#at = end + 1;
    span.end = end;
    span.hash = hash;
    const found = known.find(bytes, start, span);
    if (found >= 0) return known.at(found);
    const text = this.#decode(bytes.subarray(start, end));
    if (text === undefined) return undefined;
    try {
      const read = readStatement(beginning + text.trimEnd(), this.#file, this.#line) as Statement | undefined;
      if (read !== undefined) known.add(bytes, start, span, read);
      return read;
    } catch {
      // It is read again with all of its line, where the column is known.
      return undefined;
    }
  }

  /** A state, whose label has been read. */
  #node(node: number, statement: NodeStatement, line: number): void {
    if (!this.#checks.node(node, this.#states.hash, statement, line)) return;
    const { initial, outside, alias } = statement;
    const place = { file: this.#file, line, inOneLine: true };
    this.#handler.node(node, this.#states.state, initial, { alias, outside, place });
  }

  #edge(from: number, to: number, { label: name, kind }: EdgeStatement): void {
    this.#checks.edge(from, to, kind);
    this.#handler.edge(from, to, name, kind);
  }

  #text(bytes: Uint8Array): void {
    const text = this.#decode(bytes)?.trimEnd();
    if (text === undefined) throw notUtf8(this.#file);
    const pending = this.#pending;
    if (pending === undefined && !this.#frame.isStatement(text, this.#line)) return;
    const { line, lines } = pending ?? { line: this.#line, lines: 0 };
    const whole = pending === undefined ? text : `${pending.text}\n${text}`;
    const read = readStatement(whole, this.#file, line);
    this.#pending = read === undefined ? { text: whole, line, lines: lines + 1 } : undefined;
    if (read === undefined) {
      if (lines === 100 || whole.length > 10_000_000) throw this.#openLabel(line);
    } else if (read.type === 'edge') {
      const from = this.#number(read.from, line);
      this.#edge(from, this.#number(read.to, line), read);
    } else {
      this.#states.readText(read.state, { file: this.#file, line, inOneLine: true });
      this.#node(this.#number(read.id, line), read, line);
    }
  }

  #number(id: string, line: number): number {
    return this.#checks.number(utf8(id), 0, id.length, line);
  }

  #openLabel(line: number): InputError {
    const message = 'A label is not closed: TLC was stopped, or the file was cut. Export again.';
    return new InputError('dot-cut', message, { file: this.#file, line });
  }
}

function isDigit(c: number | undefined): boolean {
  return c !== undefined && c >= 48 && c <= 57;
}
