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

/** The content of a TLC export, with its two files decompressed. */
export interface TlcExportSource {
  /** The name of the module. */
  readonly module: string;
  readonly variables: readonly string[];
  /** The meaning of each label in the graph. */
  readonly labels: ReadonlyMap<string, LabelMeaning>;
  /** The operators, in the order of their values on each line of `states`. */
  readonly operators: readonly Signature[];
  readonly counts: { readonly distinct: number; readonly generated: number };
  /** The graph, as `-dump dot,actionlabels` writes it. */
  readonly steps: { readonly chunks: Chunks; readonly file: string };
  /** One line per state: `<<"S", <<variables>>, operators…>>`. */
  readonly states: { readonly chunks: Chunks; readonly file: string };
}

/** TLC's results: the state graph, and the value of each operator in each state. */
export interface TlcExport {
  readonly graph: StateGraph;
  readonly operators: OperatorTable;
}

/**
 * Reads TLC's export of a model.
 *
 * @throws InputError if a file is truncated or belongs to another model, or the two files disagree
 */
export async function readTlcExport(source: TlcExportSource): Promise<TlcExport> {
  const { graph, builder } = await readDotGraph({ ...source, ...source.steps });
  return { graph, operators: await readOperators(source.operators, source.states, builder) };
}

/** Opens the files of an export directory, with the metadata from its manifest. */
export async function exportSource(dir: string): Promise<TlcExportSource> {
  const manifest = await readManifest(dir);
  const { module, variables, operators, counts } = manifest;
  const file = join(dir, 'manifest.json');
  const labels = manifest.labels.map(({ label, action, parameters }) => {
    const values = parameters.map((text) => parseValue(text, { file }));
    return [label, { action, parameters: values }] as const;
  });
  const openFile = (name: 'steps.dot' | 'states.txt'): TlcExportSource['steps'] => ({
    chunks: readExportFile(dir, manifest, name),
    file: join(dir, `${name}.gz`),
  });
  return {
    module,
    variables,
    operators,
    counts: { distinct: counts.distinct, generated: counts.generated },
    labels: new Map(labels),
    steps: openFile('steps.dot'),
    states: openFile('states.txt'),
  };
}

/**
 * Reads the operator values that TLC printed, one line per state: `<<"S", <<variables>>, operators…>>`.
 *
 * @throws InputError if a line is malformed, or the lines do not match the graph's states
 */
async function readOperators(
  operators: readonly Signature[],
  { chunks, file }: TlcExportSource['states'],
  states: KnownStates,
): Promise<OperatorTable> {
  if (operators.length === 0) return operatorTable([], [], []);
  const columns = operators.map(() => createValueInterner());
  const numbers = operators.map(() => new Int32Array(states.size).fill(-1));
  const lines = new StateLines(
    states,
    states.variables.map((_, i) => (text, place) => {
      // TLC usually prints values in canonical form, so parsing can be skipped.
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

/** Interns values by canonical text, in order of first occurrence. */
function createValueInterner(): { readonly texts: string[]; readonly number: Understand } {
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

/** The states of the graph. Each variable's values have IDs. */
export interface KnownStates {
  readonly variables: readonly string[];
  readonly size: number;
  /** Returns the ID of a variable's value, or -1. */
  component(variable: number, value: TlaValue): number;
  /** Like `component`, given canonical text. Also returns -1 if the text alone is not enough. */
  componentOfKey(variable: number, key: string): number;
  /** Returns the state whose variables have these value IDs, or -1. */
  find(components: ArrayLike<number>): number;
}

const linePrefix = bytesOf('<<"S", <<');

/**
 * Parses lines `<<"S", <<variables>>, operators…>>` from bytes. Most of a line equals the previous one, so unchanged
 * values are only compared and not parsed again.
 */
export class StateLines {
  /** The value IDs of the last line: the variables, then the operators. */
  readonly #valueIds: Int32Array;
  readonly #components: Int32Array;
  /** The operators' part of the value IDs. */
  readonly operators: Int32Array;
  readonly #columns: readonly PrintedColumn[];
  /** The separator that follows each value. */
  readonly #separators: readonly Uint8Array[];
  /** The start offset of each value in the last line, followed by the end of that line. */
  readonly #starts: Int32Array;
  /** The block that holds the last line, and a view of it. */
  #block: Uint8Array | undefined;
  #view: DataView = new DataView(new ArrayBuffer(0));
  readonly #states: KnownStates;
  readonly #file: string;

  /**
   * @param variables for each variable, maps a text to its value ID
   * @param operators for each operator, maps a text to its value ID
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
    this.#separators = this.#columns.map((_, i) =>
      bytesOf(`${i === width - 1 ? '>>' : ''}${i === last ? '>>' : ', '}`),
    );
    this.#starts = new Int32Array(this.#columns.length + 1);
    this.#valueIds = new Int32Array(this.#columns.length);
    this.#components = this.#valueIds.subarray(0, width);
    this.operators = this.#valueIds.subarray(width);
  }

  /**
   * Parses the line from `start` to `end`, and returns its state ID.
   *
   * @param block may be the same object as in the last call only if the earlier bytes are unchanged
   * @throws InputError if the line is malformed or its state is unknown
   */
  read(block: Uint8Array, start: number, end: number, line: number): number {
    const starts = this.#starts;
    const count = this.#columns.length;
    let offset = this.#expect(linePrefix, block, start, line);
    let i = 0;
    while (i < count) {
      if (block === this.#block) {
        const before = starts[i] as number;
        const same =
          before + commonPrefixLength(this.#view, before, offset, (starts[count] as number) - before);
        const moved = offset - before;
        for (; i < count && (starts[i + 1] as number) <= same; i++) starts[i] = (starts[i] as number) + moved;
        offset = (starts[i] as number) + moved;
        if (i === count) break;
      }
      starts[i] = offset;
      offset = this.#read(i, block, offset, end, line);
      i++;
    }
    if (offset !== end) throw this.#malformed(line);
    starts[count] = offset;
    if (block !== this.#block) {
      this.#block = block;
      this.#view = new DataView(block.buffer, block.byteOffset, block.length);
    }
    const state = this.#states.find(this.#components);
    if (state < 0) throw lineError('has a state that the graph does not have', this.#file, line);
    return state;
  }

  /** Reads a value and its separator, and returns the next offset. */
  #read(index: number, block: Uint8Array, offset: number, end: number, line: number): number {
    const column = this.#columns[index] as PrintedColumn;
    this.#valueIds[index] = column.read(block, offset, end, line);
    if (column.end < 0) throw this.#malformed(line);
    return this.#expect(this.#separators[index] as Uint8Array, block, column.end, line);
  }

  /** Checks that the expected bytes are at the offset, and returns the offset after them. */
  #expect(expected: Uint8Array, block: Uint8Array, offset: number, line: number): number {
    for (let i = 0; i < expected.length; i++)
      if (block[offset + i] !== expected[i]) throw this.#malformed(line);
    return offset + expected.length;
  }

  #malformed(line: number): InputError {
    return lineError(`is not <<"S", state, ${this.operators.length} values>>`, this.#file, line);
  }
}

function bytesOf(text: string): Uint8Array {
  return Uint8Array.from(text, (c) => c.charCodeAt(0));
}

function lineError(problem: string, file: string, line: number): InputError {
  return new InputError('strange-line', `this line ${problem}; export the model again`, { file, line });
}

/** Returns the length of the common prefix at two offsets of one block, comparing four bytes at a time. */
function commonPrefixLength(block: DataView, left: number, right: number, maxBytes: number): number {
  const limit = Math.min(maxBytes, block.byteLength - Math.max(left, right));
  let count = 0;
  while (count + 4 <= limit && block.getInt32(left + count, true) === block.getInt32(right + count, true)) {
    count += 4;
  }
  while (count < limit && block.getUint8(left + count) === block.getUint8(right + count)) count++;
  return count;
}
