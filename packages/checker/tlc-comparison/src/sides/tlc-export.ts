import type { StateGraph } from '@synod/spec';
import { type OperatorTable, operatorTable, readDotGraph, type Signature } from '@synod/state-space/internal';
import type { TlcExportSource } from '@synod/state-space/node/internal';
import { InputError, key, parseValue } from '@synod/tla';
import { readPrintedBytes, type ValueInterner } from '@synod/tla/internal';
import { type KnownStates, StateLineParser } from './tlc-state-lines.js';

/** TLC's results: the state graph, and the value of each operator in each state. */
export interface TlcExport {
  readonly graph: StateGraph;
  readonly operators: OperatorTable;
  /** The properties that TLC verified, according to the export's manifest. Absent if TLC only exported the graph. */
  readonly verifiedProperties?: readonly string[] | undefined;
}

/**
 * Reads TLC's export of a model.
 *
 * @throws InputError if a file is truncated or belongs to another model, or the graph and the operator values disagree
 */
export async function readTlcExport(source: TlcExportSource): Promise<TlcExport> {
  const { graph, builder } = await readDotGraph({ ...source, ...source.steps });
  return { graph, operators: await readOperators(source.operators, source.states, builder) };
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
  const valueIds = operators.map(() => new Int32Array(states.size).fill(-1));
  const parser = new StateLineParser(
    states,
    states.variables.map((_, i) => (text, place) => {
      // TLC usually prints values in canonical form, so parsing can be skipped.
      const id = states.componentOfKey(i, text);
      return id < 0 ? states.component(i, parseValue(text, place)) : id;
    }),
    columns.map(({ intern }) => intern),
    file,
  );
  const hasValues = new Uint8Array(states.size);
  let statesWithValues = 0;
  await readPrintedBytes(
    chunks,
    (block, start, end, line) => {
      const state = parser.read(block, start, end, line);
      for (let i = 0; i < valueIds.length; i++) {
        (valueIds[i] as Int32Array)[state] = parser.operators[i] as number;
      }
      statesWithValues += hasValues[state] === 1 ? 0 : 1;
      hasValues[state] = 1;
    },
    { file },
  );
  if (statesWithValues !== states.size) {
    const message = `has operator values for ${statesWithValues} states, but the graph has ${states.size}; export the model again`;
    throw new InputError('incomplete-export', message, { file });
  }
  return operatorTable(
    operators,
    operators.map(() => 1),
    columns.map(({ texts }, i) => ({ texts, numbers: valueIds[i] as Int32Array })),
  );
}

/** Interns values by canonical text, in order of first occurrence. */
function createValueInterner(): { readonly texts: string[]; readonly intern: ValueInterner } {
  const texts: string[] = [];
  const idsByText = new Map<string, number>();
  return {
    texts,
    intern(text, place) {
      const value = key(parseValue(text, place));
      const id = idsByText.get(value) ?? texts.push(value) - 1;
      idsByText.set(value, id);
      return id;
    },
  };
}
