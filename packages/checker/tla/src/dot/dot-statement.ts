import { InputError, type Place } from '../error.js';

/** The kind of an edge line: a step, a stuttering edge drawn for liveness, or a step out of the model. */
export type DotEdgeKind = 'step' | 'stuttering' | 'excluded';

export interface NodeStatement {
  readonly type: 'node';
  readonly id: string;
  readonly state: string;
  /** The label, where the state is in the tooltip, and is another text. */
  readonly alias: string | undefined;
  readonly initial: boolean;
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

/** The number of a state, of 64 bits with a sign. A longer one is none. */
const number = /-?\d{1,19}(?!\d)/y;

/**
 * Reads a line that says a state or a step. Nothing if its label is not closed.
 *
 * @throws InputError `dot-syntax` if it is neither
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
  #at = 0;

  constructor(text: string, place: Place) {
    this.#text = text;
    this.#place = place;
  }

  read(): NodeStatement | EdgeStatement | undefined {
    const id = this.#id('a state, a step or "}"');
    if (this.#take(' -> ')) return this.#edge(id, this.#id('the number of a state'));
    return this.#take(' [label="') ? this.#node(id) : this.#fail('" -> " or " [label="');
  }

  #edge(from: string, to: string): EdgeStatement | undefined {
    const rest = this.#text.slice(this.#at);
    if (rest === ';') return { type: 'edge', from, to, label: undefined, kind: 'step' };
    if (this.#take(' [label="')) {
      const raw = this.#label();
      if (raw === undefined) return undefined;
      this.#attributes('an edge');
      // If a constraint excludes the step, the place of the constraint is on a line of its own.
      const [name = '', ...constraint] = this.#unescaped(raw).split('\n');
      const kind = constraint.length > 0 ? 'excluded' : 'step';
      return { type: 'edge', from, to, label: name || undefined, kind };
    }
    if (rest.startsWith(' [style="') && attributes.test(`,${rest.slice(2)}`)) {
      return { type: 'edge', from, to, label: undefined, kind: 'stuttering' };
    }
    return this.#fail('the label of an edge');
  }

  #node(id: string): NodeStatement | undefined {
    const label = this.#label();
    const state = label !== undefined && this.#take(',tooltip="') ? this.#label() : label;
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

  #take(word: string): boolean {
    if (!this.#text.startsWith(word, this.#at)) return false;
    this.#at += word.length;
    return true;
  }

  #id(expected: string): string {
    number.lastIndex = this.#at;
    const id = number.exec(this.#text)?.[0] ?? this.#fail(expected);
    this.#at += id.length;
    return id;
  }

  /** The label that ends with the next quote; nothing if none follows. A backslash hides the character behind it. */
  #label(): string | undefined {
    for (let end = this.#at; end < this.#text.length; end++) {
      const c = this.#text.charCodeAt(end);
      if (c === 92) end += 1;
      else if (c === 34) {
        const label = this.#text.slice(this.#at, end);
        this.#at = end + 1;
        return label;
      }
    }
    return undefined;
  }

  #attributes(what: string): string {
    const rest = this.#text.slice(this.#at);
    return attributes.test(rest) ? rest : this.#fail(`the attributes of ${what}`);
  }

  #unescaped(raw: string): string {
    const label = unescapeLabel(raw);
    if (label !== undefined) return label;
    const message = 'A label has an escape other than \\n, \\" and \\\\.';
    throw new InputError('dot-syntax', message, this.#place);
  }

  #fail(expected: string): never {
    throw new InputError('dot-syntax', `Expected ${expected}.`, { ...this.#place, column: this.#at + 1 });
  }
}

/** A label without its escapes: `\n`, `\"` and `\\`, undone in one pass. Nothing if it has any other. */
export function unescapeLabel(raw: string): string | undefined {
  if (!raw.includes('\\')) return raw;
  let unknown = 0;
  const text = raw.replace(/\\([^]?)/gu, (_, c: string) => {
    if (c === '' || !'n"\\'.includes(c)) unknown += 1;
    return c === 'n' ? '\n' : c;
  });
  return unknown === 0 ? text : undefined;
}
