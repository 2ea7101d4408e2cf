import { loadModules } from '@synod/compiler';
import { parseConfig } from '@synod/tla';
import { modulesModel } from '../src/model/from-spec.js';
import type { Model } from '../src/model/model.js';
import { readExecutionSync } from '../src/trace/read/any-format-sync.js';
import type { Trace } from '../src/trace/trace.js';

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
