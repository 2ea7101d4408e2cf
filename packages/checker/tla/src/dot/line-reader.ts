import { decodeUtf8, encodeText } from '@synod/text/internal';
import { InputError, type Place } from '../error.js';
import { ByteMemo, type ByteSpan } from '../text/byte-table.js';
import { byteBlocks, type Chunks, emptyFile, notUtf8 } from '../text/chunks.js';
import { DotChecks } from './checks.js';
import { DotHeaderAndFooter } from './header-and-footer.js';
import { type DotEdgeKind, type EdgeStatement, type NodeStatement, readStatement } from './statement.js';
import type { DotNode, DotOptions, DotSummary } from './types.js';

/** Parses node labels into states. */
export interface StateLabels<State> {
  /** The most recently read state. `hash` is its hash. */
  readonly state: State;
  readonly hash: number;
  /**
   * Fast path: reads the label at `offset` and returns the offset of its closing quote, or -1 to fall back to
   * `readText`.
   */
  read(bytes: Uint8Array, offset: number): number;
  readText(text: string, place: Place): void;
}

/** Receives a graph whose nodes are numbered from 0 in order of first occurrence. */
export interface GraphHandler<State> {
  node(node: number, state: State, initial: boolean, attributes: DotNode): void;
  edge(from: number, to: number, label: string | undefined, kind: DotEdgeKind): void;
}

const newline = 10;
const arrow = [32, 45, 62, 32]; // ` -> `
const label = [32, 91, 108, 97, 98, 101, 108, 61, 34]; // ` [label="`
const tooltip = [34, 44, 116, 111, 111, 108, 116, 105, 112, 61, 34]; // `",tooltip="`

/**
 * Reads one DOT graph. Typical node and edge lines take a fast path that works on bytes and decodes each distinct
 * suffix, such as an action label, only once. All other lines are decoded and parsed as text.
 */
export class DotReader<State> {
  readonly #states: StateLabels<State>;
  readonly #handler: GraphHandler<State>;
  readonly #file: string | undefined;
  readonly #headerAndFooter: DotHeaderAndFooter;
  readonly #checks: DotChecks;
  /** Caches of the line suffixes after an edge's nodes and after a node's label. A file has few distinct suffixes. */
  readonly #edgeSuffixes = new ByteMemo<EdgeStatement>();
  readonly #nodeSuffixes = new ByteMemo<NodeStatement>();
  readonly #span: ByteSpan = { end: 0, hash: 0 };
  #line = 0;
  #offset = 0;
  #from = -1;
  #to = -1;
  /** A statement whose label continues on the next line, as happens with TLC's `constrained` option. */
  #pending: { readonly text: string; readonly line: number; readonly lines: number } | undefined;

  constructor(states: StateLabels<State>, handler: GraphHandler<State>, options: DotOptions) {
    this.#states = states;
    this.#handler = handler;
    this.#file = options.file;
    this.#headerAndFooter = new DotHeaderAndFooter(options.file);
    this.#checks = new DotChecks(options);
  }

  async read(chunks: Chunks): Promise<DotSummary> {
    for await (const block of byteBlocks(chunks, this.#file)) this.#readBlock(block);
    if (this.#line === 0) throw emptyFile(this.#file);
    if (this.#pending !== undefined) throw this.#unclosedLabel(this.#pending.line);
    this.#headerAndFooter.finish();
    return this.#checks.finish(this.#headerAndFooter.writer);
  }

  id(node: number): string {
    return this.#checks.id(node);
  }

  #readBlock(bytes: Uint8Array): void {
    for (let offset = 0; offset < bytes.length;) {
      this.#line += 1;
      this.#offset = offset;
      if (this.#pending === undefined && this.#headerAndFooter.inBody && this.#readBytes(bytes)) {
        this.#headerAndFooter.line = this.#line;
        offset = this.#offset;
        continue;
      }
      const newlineIndex = bytes.indexOf(newline, offset);
      const end = newlineIndex < 0 ? bytes.length : newlineIndex;
      this.#readText(bytes.subarray(offset, end));
      offset = end + 1;
    }
  }

  /**
   * The fast path for one line. Returns false, without having called the handler, if the line must be parsed as text.
   */
  #readBytes(bytes: Uint8Array): boolean {
    const from = this.#readId(bytes);
    if (from < 0) return false;
    this.#from = from;
    if (this.#consume(bytes, arrow)) {
      const to = this.#readId(bytes);
      if (to < 0) return false;
      this.#to = to;
      const edge = this.#readSuffix(this.#edgeSuffixes, bytes, '0 -> 0');
      if (edge !== undefined) this.#reportEdge(from, to, edge);
      return edge !== undefined;
    }
    if (!this.#consume(bytes, label)) return false;
    const first = this.#offset;
    const quote = this.#states.read(bytes, first);
    if (quote < 0) return false;
    this.#offset = quote;
    if (this.#consume(bytes, tooltip)) {
      // With an ALIAS, the label differs from the tooltip and is not a state.
      for (let i = first; i <= quote; i++) if (bytes[i] !== bytes[this.#offset++]) return false;
      this.#offset -= 1;
    }
    const node = this.#readSuffix(this.#nodeSuffixes, bytes, '0 [label="');
    if (node !== undefined) this.#reportNode(from, node, this.#line);
    return node !== undefined;
  }

  #consume(bytes: Uint8Array, expected: readonly number[]): boolean {
    for (let i = 0; i < expected.length; i++) if (bytes[this.#offset + i] !== expected[i]) return false;
    this.#offset += expected.length;
    return true;
  }

  /** Reads a node id and returns the node's number, or -1 if there is no id. */
  #readId(bytes: Uint8Array): number {
    // Most lines mention a node from the previous line.
    if (this.#consumeId(bytes, this.#from)) return this.#from;
    if (this.#consumeId(bytes, this.#to)) return this.#to;
    const start = this.#offset;
    const first = bytes[start] === 45 ? start + 1 : start;
    let end = first;
    while (isDigit(bytes[end])) end += 1;
    if (end === first || end > first + 19) return -1;
    this.#offset = end;
    return this.#checks.intern(bytes, start, end, this.#line);
  }

  #consumeId(bytes: Uint8Array, node: number): boolean {
    const end = node < 0 ? -1 : this.#checks.ids.endOf(node, bytes, this.#offset);
    if (end < 0 || isDigit(bytes[end])) return false;
    this.#offset = end;
    return true;
  }

  /** Parses the rest of the line as if it followed `prefix`. Returns undefined if the line must be parsed as text. */
  #readSuffix<Statement extends NodeStatement | EdgeStatement>(
    cache: ByteMemo<Statement>,
    bytes: Uint8Array,
    prefix: string,
  ): Statement | undefined {
    const start = this.#offset;
    const span = this.#span;
    // First try the suffix that the cache predicts from the previous match.
    const predicted = cache.again(bytes, start, span);
    if (predicted >= 0 && bytes[span.end] === newline) {
      this.#offset = span.end + 1;
      return cache.at(predicted);
    }
    let hash = 0;
    let end = start;
    for (let c = bytes[end]; c !== newline; c = bytes[++end]) {
      if (c === undefined) return undefined;
      hash = (Math.imul(hash, 31) + c) | 0;
    }
    this.#offset = end + 1;
    span.end = end;
    span.hash = hash;
    const cachedId = cache.find(bytes, start, span);
    if (cachedId >= 0) return cache.at(cachedId);
    const text = decodeUtf8(bytes.subarray(start, end));
    if (text === undefined) return undefined;
    try {
      const statement = readStatement(prefix + text.trimEnd(), this.#file, this.#line) as
        | Statement
        | undefined;
      if (statement !== undefined) cache.add(bytes, start, span, statement);
      return statement;
    } catch {
      // The text path parses the whole line again, and reports the error with the right column.
      return undefined;
    }
  }

  /** Reports a node whose label has just been read. */
  #reportNode(node: number, statement: NodeStatement, line: number): void {
    if (!this.#checks.node(node, this.#states.hash, statement, line)) return;
    const { initial, outside, alias } = statement;
    const place = { file: this.#file, line, inOneLine: true };
    this.#handler.node(node, this.#states.state, initial, { alias, outside, place });
  }

  #reportEdge(from: number, to: number, { label: name, kind }: EdgeStatement): void {
    this.#checks.edge(from, to, kind);
    this.#handler.edge(from, to, name, kind);
  }

  #readText(bytes: Uint8Array): void {
    const text = decodeUtf8(bytes)?.trimEnd();
    if (text === undefined) throw notUtf8(this.#file, this.#line);
    const pending = this.#pending;
    if (pending === undefined && !this.#headerAndFooter.isStatement(text, this.#line)) return;
    const { line, lines } = pending ?? { line: this.#line, lines: 0 };
    const joined = pending === undefined ? text : `${pending.text}\n${text}`;
    const statement = readStatement(joined, this.#file, line);
    this.#pending = statement === undefined ? { text: joined, line, lines: lines + 1 } : undefined;
    if (statement === undefined) {
      if (lines === 100 || joined.length > 10_000_000) throw this.#unclosedLabel(line);
    } else if (statement.type === 'edge') {
      const from = this.#intern(statement.from, line);
      this.#reportEdge(from, this.#intern(statement.to, line), statement);
    } else {
      this.#states.readText(statement.state, { file: this.#file, line, inOneLine: true });
      this.#reportNode(this.#intern(statement.id, line), statement, line);
    }
  }

  #intern(id: string, line: number): number {
    return this.#checks.intern(encodeText(id), 0, id.length, line);
  }

  #unclosedLabel(line: number): InputError {
    const message = 'Unterminated label: TLC was interrupted, or the file is truncated. Export again.';
    return new InputError('dot-cut', message, { file: this.#file, line });
  }
}

function isDigit(c: number | undefined): boolean {
  return c !== undefined && c >= 48 && c <= 57;
}
