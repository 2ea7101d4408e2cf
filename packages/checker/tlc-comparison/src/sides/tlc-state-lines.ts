import { InputError, type TlaValue } from '@synod/tla';
import { PrintedColumn, type ValueInterner } from '@synod/tla/internal';

/** The states of TLC's state graph. A state is a tuple of components: one value ID per variable. */
export interface KnownStates {
  readonly variables: readonly string[];
  readonly size: number;
  /** Returns the ID of a variable's value, or -1. */
  component(variable: number, value: TlaValue): number;
  /** Like `component`, given canonical text. Also returns -1 if the text must be parsed to find the value. */
  componentOfKey(variable: number, key: string): number;
  /** Returns the state whose variables have these value IDs, or -1. */
  find(components: ArrayLike<number>): number;
}

const linePrefix = bytesOf('<<"S", <<');

/**
 * Parses the lines `<<"S", <<variables>>, operators…>>` that TLC prints. Consecutive lines are mostly identical, so
 * unchanged values are detected by comparing bytes and are not parsed again.
 */
export class StateLineParser {
  /** The value IDs of the most recent line: the variables, then the operators. */
  readonly #valueIds: Int32Array;
  readonly #components: Int32Array;
  /** The value IDs of the operators in the most recent line. */
  readonly operators: Int32Array;
  readonly #columns: readonly PrintedColumn[];
  /** The separator that follows each value. */
  readonly #separators: readonly Uint8Array[];
  /** The start offset of each value in the most recent line, followed by the end of that line. */
  readonly #starts: Int32Array;
  /** The input buffer that holds the most recent line, and a view of it. */
  #block: Uint8Array | undefined;
  #view: DataView = new DataView(new ArrayBuffer(0));
  readonly #states: KnownStates;
  readonly #file: string;

  /**
   * @param variables for each variable, maps a printed value to its value ID
   * @param operators for each operator, maps a printed value to its value ID
   */
  constructor(
    states: KnownStates,
    variables: readonly ValueInterner[],
    operators: readonly ValueInterner[],
    file: string,
  ) {
    const width = variables.length;
    this.#states = states;
    this.#file = file;
    this.#columns = [...variables, ...operators].map((intern) => new PrintedColumn(intern, file));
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
   * @param block may be the same object as in the previous call only if the bytes of the previous line are unchanged
   * @throws InputError if the line is malformed or its state is unknown
   */
  read(block: Uint8Array, start: number, end: number, line: number): number {
    const starts = this.#starts;
    const count = this.#columns.length;
    let offset = this.#expect(linePrefix, block, start, line);
    let i = 0;
    while (i < count) {
      if (block === this.#block) {
        const previousStart = starts[i] as number;
        const unchangedEnd =
          previousStart +
          commonPrefixLength(this.#view, previousStart, offset, (starts[count] as number) - previousStart);
        const shift = offset - previousStart;
        for (; i < count && (starts[i + 1] as number) <= unchangedEnd; i++)
          starts[i] = (starts[i] as number) + shift;
        offset = (starts[i] as number) + shift;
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
    if (state < 0) throw lineError('has a state that is not in the graph', this.#file, line);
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
    return lineError(
      `does not have the form <<"S", state, ${this.operators.length} values>>`,
      this.#file,
      line,
    );
  }
}

function bytesOf(text: string): Uint8Array {
  return Uint8Array.from(text, (c) => c.charCodeAt(0));
}

/** The code `strange-line` means that a line of TLC's output is malformed, or has a state that is not in the graph. */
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
