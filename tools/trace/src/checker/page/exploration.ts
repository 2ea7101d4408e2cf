import { readFileSync, writeFileSync } from 'node:fs';
import type { Modules } from '@synod/compiler';
import type { TraceStep } from '@synod/explorer';
import type { CheckRun } from '@synod/explorer/internal';
import { type ModelSource, pageText } from '@synod/page';
import { decodeText, key } from '@synod/tla';

/** Writes a page with a specification, and the way to what is wrong in it. @param says how its exploration ended */
export function writeExploredPage(
  file: string,
  { modules, root, cfg }: CheckRun['source'],
  steps: readonly TraceStep[],
  says: string,
): void {
  const states = steps.map(({ state }) =>
    Object.fromEntries(Object.entries(state).map(([name, value]) => [name, key(value)])),
  );
  const path = steps.map(({ action = '' }) => action);
  const specification = {
    source: modelSource(modules, root, cfg),
    path,
    states,
    says,
  };
  writeFileSync(file, pageText({ specification }));
}

/** The text of a specification and of its cfg file, without the modules that every page has. */
function modelSource(modules: Modules, root: string, cfg: string): ModelSource {
  const own = [...modules.values()].filter(({ isBuiltIn }) => isBuiltIn !== true);
  const files = Object.fromEntries(own.map(({ name, lines }) => [`${name}.tla`, lines.join('\n')]));
  return { root, files, cfg: decodeText(readFileSync(cfg), { file: cfg }) };
}
