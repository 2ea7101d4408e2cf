import { InputError, type Place } from '../error.js';

/**
 * The kind of an edge: a transition, a stuttering edge added for liveness checking, or a transition that a constraint
 * excludes.
 */
export type DotEdgeKind = 'step' | 'stuttering' | 'excluded';

export interface NodeStatement {
  readonly type: 'node';
  readonly id: string;
  readonly state: string;
  /** The label, if it differs from the state in the tooltip. */
  readonly alias: string | undefined;
  readonly initial: boolean;
  /** Whether a CONSTRAINT excludes the state. */
  readonly outside: boolean;
}

export interface EdgeStatement {
  readonly type: 'edge';
  readonly from: string;
  readonly to: string;
  readonly label: string | undefined;
  readonly kind: DotEdgeKind;
}

const attributes = /^(?:,(?:color|fontcolor|style|fillcolor) ?= ?(?:"[\w#]*"|\w+)|, fillcolor=\w+)*\];?$/;

/** A node id: a signed 64-bit fingerprint, so at most 19 digits. */
const nodeId = /-?\d{1,19}(?!\d)/y;

/**
 * Parses a DOT node or edge statement. Returns undefined if the text ends before the label's closing quote.
 *
 * @throws InputError `dot-syntax` if the text is neither a node nor an edge
 */
export function readStatement(
  text: string,
  file: string | undefined,
  line: number,
): NodeStatement | EdgeStatement | undefined {
  return new StatementReader(text, { file, line }).read();
}

class StatementReader {
  readonly #text: string;
  readonly #place: Place;
  #offset = 0;

  constructor(text: string, place: Place) {
    this.#text = text;
    this.#place = place;
  }

  read(): NodeStatement | EdgeStatement | undefined {
    const id = this.#id('a state, a transition or "}"');
    if (this.#consume(' -> ')) return this.#edge(id, this.#id('a state ID'));
    return this.#consume(' [label="') ? this.#node(id) : this.#fail('" -> " or " [label="');
  }

  #edge(from: string, to: string): EdgeStatement | undefined {
    const rest = this.#text.slice(this.#offset);
    if (rest === ';') return { type: 'edge', from, to, label: undefined, kind: 'step' };
    if (this.#consume(' [label="')) {
      const raw = this.#label();
      if (raw === undefined) return undefined;
      this.#attributes('an edge');
      // If a constraint excludes the transition, the label has a second line with the constraint's location.
      const [name = '', ...constraint] = this.#unescaped(raw).split('\n');
      const kind = constraint.length > 0 ? 'excluded' : 'step';
      return { type: 'edge', from, to, label: name || undefined, kind };
    }
    if (rest.startsWith(' [style="') && attributes.test(`,${rest.slice(2)}`)) {
      return { type: 'edge', from, to, label: undefined, kind: 'stuttering' };
    }
    return this.#fail('an edge label');
  }

  #node(id: string): NodeStatement | undefined {
    const label = this.#label();
    const state = label !== undefined && this.#consume(',tooltip="') ? this.#label() : label;
    if (label === undefined || state === undefined) return undefined;
    const rest = this.#attributes('a node');
    return {
      type: 'node',
      id,
      state: this.#unescaped(state),
      alias: label === state ? undefined : this.#unescaped(label),
      initial: rest === ',style = filled]',
      outside: rest.includes('fillcolor=lightyellow'),
    };
  }

  #consume(word: string): boolean {
    if (!this.#text.startsWith(word, this.#offset)) return false;
    this.#offset += word.length;
    return true;
  }

  #id(expected: string): string {
    nodeId.lastIndex = this.#offset;
    const id = nodeId.exec(this.#text)?.[0] ?? this.#fail(expected);
    this.#offset += id.length;
    return id;
  }

  /** Reads up to the next unescaped quote. Returns undefined if there is none. */
  #label(): string | undefined {
    for (let end = this.#offset; end < this.#text.length; end++) {
      const c = this.#text.charCodeAt(end);
      if (c === 92) end += 1;
      else if (c === 34) {
        const label = this.#text.slice(this.#offset, end);
        this.#offset = end + 1;
        return label;
      }
    }
    return undefined;
  }

  #attributes(owner: string): string {
    const rest = this.#text.slice(this.#offset);
    return attributes.test(rest) ? rest : this.#fail(`the attributes of ${owner}`);
  }

  #unescaped(raw: string): string {
    const label = unescapeLabel(raw);
    if (label !== undefined) return label;
    const message = 'Invalid escape in a label: only \\n, \\" and \\\\ are allowed.';
    throw new InputError('dot-syntax', message, this.#place);
  }

  #fail(expected: string): never {
    throw new InputError('dot-syntax', `Expected ${expected}.`, { ...this.#place, column: this.#offset + 1 });
  }
}

/** Decodes the escapes `\n`, `\"` and `\\` in a single pass. Returns undefined if there is any other escape. */
export function unescapeLabel(raw: string): string | undefined {
  if (!raw.includes('\\')) return raw;
  let invalidEscapes = 0;
  const text = raw.replace(/\\([^]?)/gu, (_, c: string) => {
    if (c === '' || !'n"\\'.includes(c)) invalidEscapes += 1;
    return c === 'n' ? '\n' : c;
  });
  return invalidEscapes === 0 ? text : undefined;
}
