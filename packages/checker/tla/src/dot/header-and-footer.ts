import { InputError } from '../error.js';

const firstLinePattern = /^(?:strict )?digraph DiskGraph \{$/;
const headerLine =
  /^(?:node \[[^\]]*\]|edge \[[^\]]*\]|nodesep=[\d.]+;|subgraph cluster_graph \{|color="white";)$/;
const rankLine = /^\{rank = same; [-\d;]*\}$/;
const legendStart = /^subgraph cluster_legend \{.*$/;
const legendLine = /^(?:node \[.*\]|\S+ \[label="[^"]*",fillcolor=\d+\])$/;

/** Validates the header and footer lines around the node and edge statements. */
export class DotHeaderAndFooter {
  /** The TLC version, inferred from the header: 1.7.x, or `head` for a later build. */
  writer: '1.7' | 'head' = '1.7';
  /** The number of the last line read. The statement reader also updates it. */
  line = 0;
  #section: 'first' | 'header' | 'body' | 'closing' | 'legend' | 'end' = 'first';
  readonly #file: string | undefined;

  constructor(file: string | undefined) {
    this.#file = file;
  }

  /** Whether the next line may be a statement. */
  get inBody(): boolean {
    return this.#section === 'body';
  }

  /** Returns whether a line is a node or edge statement. Throws if it is neither a statement nor a valid header or footer line. */
  isStatement(text: string, line: number): boolean {
    this.line = line;
    if (this.#section !== 'body') this.#readHeaderOrFooterLine(text);
    else if (text === '}') this.#section = 'closing';
    else if (!text.startsWith('{')) return true;
    else if (!rankLine.test(text)) this.#fail('a "rank = same" line');
    return false;
  }

  #readHeaderOrFooterLine(text: string): void {
    const section = this.#section;
    if (section === 'first') {
      const message = 'Not a graph written by TLC with -dump dot: the first line does not match.';
      if (!firstLinePattern.test(text))
        throw new InputError('dot-foreign', message, { file: this.#file, line: this.line });
      this.#section = 'header';
    } else if (section === 'header') {
      if (!headerLine.test(text)) this.#fail("TLC's graph header");
      if (text.startsWith('node ')) this.writer = 'head';
      if (text === 'color="white";') this.#section = 'body';
    } else if (section === 'closing') {
      if (text === '}') this.#section = 'end';
      else if (legendStart.test(text)) this.#section = 'legend';
      else this.#fail('the closing "}" of the graph');
    } else if (section === 'legend') {
      if (text === '}}') this.#section = 'end';
      else if (!legendLine.test(text)) this.#fail('a legend line');
    } else if (text !== '') this.#fail('end of file after the graph');
  }

  #fail(expected: string): never {
    throw new InputError('dot-syntax', `Expected ${expected}.`, { file: this.#file, line: this.line });
  }

  finish(): void {
    if (this.#section === 'end') return;
    const message = 'Unterminated graph: TLC was interrupted, or the file is truncated. Export again.';
    throw new InputError('dot-incomplete', message, { file: this.#file, line: this.line });
  }
}
