import { loadModules } from '@synod/compiler';
import { type Model, modulesModel } from '@synod/state-space/internal';
import { parseConfig } from '@synod/tla';
import { readExecutionSync } from '../src/read/any-format-sync.js';
import type { Trace } from '../src/trace.js';

/** Compiles a module and a cfg file that are given as text. */
export async function modelOfText(text: string, config: string): Promise<Model> {
  const root = /MODULE (\w+)/.exec(text)?.[1] as string;
  const modules = await loadModules(root, async (name) =>
    name === root ? { text, file: `${root}.tla` } : undefined,
  );
  return modulesModel(modules, root, parseConfig(config, `${root}.cfg`));
}

/** A trace in the file `run`, whose first event is on line 2. */
export function traceOfLines(header: object, events: readonly object[]): Trace {
  return readExecutionSync([header, ...events].map((line) => `${JSON.stringify(line)}\n`).join(''), 'run');
}

/** A partitioned log with one instance per run. */
export function partitionedTrace(header: object, runs: readonly (readonly object[])[]): Trace {
  const trace = traceOfLines(header, runs.flat());
  const keys = runs.flatMap((run, index) => run.map(() => String(index)));
  return {
    header: { ...trace.header, partition: { by: 'id', maxOpen: runs.length } },
    events: trace.events.map((event, index) => ({ ...event, key: keys[index] })),
    warnings: [],
  };
}
