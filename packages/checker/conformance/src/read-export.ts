import { join } from 'node:path';
import type { StateGraph } from '@synod/spec';
import {
  type Chunks,
  InputError,
  key,
  PrintedColumn,
  parseValue,
  readPrintedBytes,
  type TlaValue,
  type Understand,
} from '@synod/tla';
import { readExportFile, readManifest } from '@synod/tla/node';
import { type OperatorTable, operatorTable, type Signature } from './check/operators/operator-table.js';
import { readDotGraph } from './graph/dot-graph.js';
import type { LabelMeaning } from './graph/exported-graph.js';

/** The content of an export, with its two files unpacked. */
export interface TlcExportSource {
  /** The module. */
  readonly module: string;
  readonly variables: readonly string[];
  /** The meaning of each label in the graph. */
  readonly labels: ReadonlyMap<string, LabelMeaning>;
  /** The operators, in the order in which a line of `states` has their values. */
  readonly operators: readonly Signature[];
  readonly counts: { readonly distinct: number; readonly generated: number };
  /** The graph, as `-dump dot,actionlabels` writes it. */
  readonly steps: { readonly chunks: Chunks; readonly file: string };
  /** One line a state: `<<"S", <<variables>>, operators…>>`. */
  readonly states: { readonly chunks: Chunks; readonly file: string };
}

/** The findings of TLC: the graph, and the value of each operator in each state. */
export interface TlcExport {
  readonly graph: StateGraph;
  readonly operators: OperatorTable;
}

/**
 * Reads what TLC exported for a model.
 *
 * @throws InputError if a file is cut, is not of this model, or the two do not fit together
 */
export async function readTlcExport(source: TlcExportSource): Promise<TlcExport> {
  const { graph, builder } = await readDotGraph({ ...source, ...source.steps });
  return { graph, operators: await readOperators(source.operators, source.states, builder) };
}

/** The files of an export, and what its manifest says of them. */
export async function exportSource(folder: string): Promise<TlcExportSource> {
  const manifest = await readManifest(folder);
  const { module, variables, operators, counts } = manifest;
  const file = join(folder, 'manifest.json');
  const labels = manifest.labels.map(({ label, action, parameters }) => {
    const values = parameters.map((text) => parseValue(text, { file }));
    return [label, { action, parameters: values }] as const;
  });
  const unpacked = (name: 'steps.dot' | 'states.txt'): TlcExportSource['steps'] => ({
    chunks: readExportFile(folder, manifest, name),
    file: join(folder, `${name}.gz`),
  });
  return {
    module,
    variables,
    operators,
    counts: { distinct: counts.distinct, generated: counts.generated },
    labels: new Map(labels),
    steps: unpacked('steps.dot'),
    states: unpacked('states.txt'),
  };
}

/**
 * Reads the values of operators that TLC printed, a line a state: `<<"S", <<variables>>, operators…>>`.
 *
 * @throws InputError if a line is another one, or the lines are not of these states
 */
async function readOperators(
  operators: readonly Signature[],
  { chunks, file }: TlcExportSource['states'],
  states: KnownStates,
): Promise<OperatorTable> {
  if (operators.length === 0) return operatorTable([], [], []);
  const columns = operators.map(() => numberedByKey());
  const numbers = operators.map(() => new Int32Array(states.size).fill(-1));
  const lines = new StateLines(
    states,
    states.variables.map((_, i) => (text, place) => {
      // TLC mostly prints what is the key already.
      const known = states.componentOfKey(i, text);
      return known < 0 ? states.component(i, parseValue(text, place)) : known;
    }),
    columns.map(({ number }) => number),
    file,
  );
  const done = new Uint8Array(states.size);
  let seen = 0;
  await readPrintedBytes(
    chunks,
    (block, start, end, line) => {
      const state = lines.read(block, start, end, line);
      for (let i = 0; i < numbers.length; i++) {
        (numbers[i] as Int32Array)[state] = lines.operators[i] as number;
      }
      seen += done[state] === 1 ? 0 : 1;
      done[state] = 1;
    },
    { file },
  );
  if (seen !== states.size) {
    const message = `holds the operators of ${seen} states, and the graph has ${states.size}; export the model again`;
    throw new InputError('incomplete-export', message, { file });
  }
  return operatorTable(
    operators,
    operators.map(() => 1),
    columns.map(({ texts }, i) => ({ texts, numbers: numbers[i] as Int32Array })),
  );
}

/** Numbers values by their keys, in the order in which they are met. */
function numberedByKey(): { readonly texts: string[]; readonly number: Understand } {
  const texts: string[] = [];
  const known = new Map<string, number>();
  return {
    texts,
    number(text, place) {
      const value = key(parseValue(text, place));
      const number = known.get(value) ?? texts.push(value) - 1;
      known.set(value, number);
      return number;
    },
  };
}

/** The states that there are. The values of each variable have numbers. */
export interface KnownStates {
  readonly variables: readonly string[];
  readonly size: number;
  /** The number of a variable's value, or -1. */
  component(variable: number, value: TlaValue): number;
  /** The same for a value that is given as its key; -1 also if that is not told from keys alone. */
  componentOfKey(variable: number, key: string): number;
  /** The number of the state whose variables have the values with these numbers, or -1. */
  find(components: ArrayLike<number>): number;
}

const head = bytesOf('<<"S", <<');

/**
 * Reads lines `<<"S", <<variables>>, operators…>>` from their bytes. Most of a line is as in the line before: what is,
 * is only compared with it, and not read again.
 */
export class StateLines {
  /**
   * The meanings of the values on the last line, as numbers: first those of the variables, then those of the
   * operators.
   */
  readonly #meanings: Int32Array;
  readonly #components: Int32Array;
  /** The part of the operators. */
  readonly operators: Int32Array;
  readonly #columns: readonly PrintedColumn[];
  /** The text that follows each value. */
  readonly #behind: readonly Uint8Array[];
  /** Where the values of the line read last begin, and where that line ends. */
  readonly #starts: Int32Array;
  /** The block that it stands in, and a view of it. */
  #block: Uint8Array | undefined;
  #view: DataView = new DataView(new ArrayBuffer(0));
  readonly #states: KnownStates;
  readonly #file: string;

  /**
   * @param variables what gives a text of each variable its number among the values of that variable
   * @param operators what numbers the texts of each operator
   */
  constructor(
    states: KnownStates,
    variables: readonly Understand[],
    operators: readonly Understand[],
    file: string,
  ) {
    const width = variables.length;
    this.#states = states;
    this.#file = file;
    this.#columns = [...variables, ...operators].map((understand) => new PrintedColumn(understand, file));
    const last = this.#columns.length - 1;
    this.#behind = this.#columns.map((_, i) =>
      bytesOf(`${i === width - 1 ? '>>' : ''}${i === last ? '>>' : ', '}`),
    );
    this.#starts = new Int32Array(this.#columns.length + 1);
    this.#meanings = new Int32Array(this.#columns.length);
    this.#components = this.#meanings.subarray(0, width);
    this.operators = this.#meanings.subarray(width);
  }

  /**
   * The number of the state of the line that stands from `start` to `end`.
   *
   * @param block the same object as long as what stood in it before still does
   * @throws InputError if it is another line, or there is no such state
   */
  read(block: Uint8Array, start: number, end: number, line: number): number {
    const starts = this.#starts;
    const count = this.#columns.length;
    let at = this.#pass(head, block, start, line);
    let i = 0;
    while (i < count) {
      if (block === this.#block) {
        const before = starts[i] as number;
        const same = before + sameBytes(this.#view, before, at, (starts[count] as number) - before);
        const moved = at - before;
        for (; i < count && (starts[i + 1] as number) <= same; i++) starts[i] = (starts[i] as number) + moved;
        at = (starts[i] as number) + moved;
        if (i === count) break;
      }
      starts[i] = at;
      at = this.#read(i, block, at, end, line);
      i++;
    }
    if (at !== end) throw this.#strange(line);
    starts[count] = at;
    if (block !== this.#block) {
      this.#block = block;
      this.#view = new DataView(block.buffer, block.byteOffset, block.length);
    }
    const state = this.#states.find(this.#components);
    if (state < 0) throw strangeLine('has a state that the graph does not have', this.#file, line);
    return state;
  }

  /** Reads a value and passes what must stand behind it. */
  #read(index: number, block: Uint8Array, at: number, end: number, line: number): number {
    const column = this.#columns[index] as PrintedColumn;
    this.#meanings[index] = column.read(block, at, end, line);
    if (column.end < 0) throw this.#strange(line);
    return this.#pass(this.#behind[index] as Uint8Array, block, column.end, line);
  }

  /** Behind what must stand there. */
  #pass(expected: Uint8Array, block: Uint8Array, at: number, line: number): number {
    for (let i = 0; i < expected.length; i++) if (block[at + i] !== expected[i]) throw this.#strange(line);
    return at + expected.length;
  }

  #strange(line: number): InputError {
    return strangeLine(`is not <<"S", state, ${this.operators.length} values>>`, this.#file, line);
  }
}

function bytesOf(text: string): Uint8Array {
  return Uint8Array.from(text, (c) => c.charCodeAt(0));
}

function strangeLine(what: string, file: string, line: number): InputError {
  return new InputError('strange-line', `this line ${what}; export the model again`, { file, line });
}

/**
 * How many bytes from `left` on are the same as those from `right` on, which stand in the same block. Four are compared
 * at a time.
 *
 * @param most how many are compared at most
 */
function sameBytes(block: DataView, left: number, right: number, most: number): number {
  const limit = Math.min(most, block.byteLength - Math.max(left, right));
  let count = 0;
  while (count + 4 <= limit && block.getInt32(left + count, true) === block.getInt32(right + count, true)) {
    count += 4;
  }
  while (count < limit && block.getUint8(left + count) === block.getUint8(right + count)) count++;
  return count;
}
