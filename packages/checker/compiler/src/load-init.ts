import type { ProgramData } from './codegen/program.js';
import { bindInternTable, copyConstants, createTable } from './codegen/run.js';
import type { Engine } from './engine.js';
import type { StateLayout } from './memo/state-layout.js';
import { copierFrom } from './values/copy.js';
import { InitLoops, TableFull } from './values/init-loops.js';
import { internTable, type WithTable } from './values/intern-table.js';
import type { ConcreteValue } from './values/types.js';

/** The generated code of Init. It passes each variable to a `write` function before it calls `emit`. */
export type GeneratedInit = (emit: Parameters<Engine['init']>[0], loops: InitLoops) => void;

/**
 * Enumerates the initial states in bounded memory. Init starts in the engine's intern table. If it creates many values,
 * it continues in a series of temporary tables, from which only the initial states are copied.
 *
 * @param instantiate runs the program again in the current table, with other `write` functions
 */
export function createInit(
  init: GeneratedInit,
  data: ProgramData,
  write: StateLayout['write'],
  withTable: WithTable,
  instantiate: (write: StateLayout['write']) => GeneratedInit,
): Engine['init'] {
  const resume = (emit: Parameters<Engine['init']>[0], loops: InitLoops): boolean => {
    const [main, table] = [internTable, createTable(data)];
    const copy = copierFrom(table);
    const state: ConcreteValue[] = [];
    const emitCopy = (label: number): void => {
      for (const [index, value] of state.entries()) write[index]?.(copy(value));
      emit(label);
    };
    return bindInternTable(table)(() => {
      copyConstants(main, data);
      const resumed = instantiate(write.map((_, index) => (value) => void (state[index] = value)));
      return finishes(
        resumed,
        (label) => void (loops.isRepeating || withTable(() => emitCopy(label))),
        loops,
      );
    });
  };
  return (emit) =>
    withTable(() => {
      const loops = new InitLoops(data.isInitPure);
      let isFinished = finishes(init, emit, loops);
      while (!isFinished) isFinished = resume(emit, loops);
    });
}

function finishes(init: GeneratedInit, emit: Parameters<Engine['init']>[0], loops: InitLoops): boolean {
  try {
    loops.begin();
    init(emit, loops);
    return true;
  } catch (error) {
    if (error instanceof TableFull) return false;
    throw error;
  }
}
