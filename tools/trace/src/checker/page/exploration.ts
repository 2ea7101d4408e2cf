import { readFileSync, writeFileSync } from 'node:fs';
import type { Modules } from '@synod/compiler';
import type { TraceStep } from '@synod/explorer';
import type { CheckRun } from '@synod/explorer/internal';
import { type ModelSource, pageText } from '@synod/page';
import { decodeText, key } from '@synod/tla';

/**
 * Writes an HTML report with a specification and its counterexample.
 *
 * @param outcome the result of model checking, as text
 */
export function writeExploredPage(
  file: string,
  { modules, root, cfg }: CheckRun['source'],
  steps: readonly TraceStep[],
  outcome: string,
): void {
  const states = steps.map(({ state }) =>
    Object.fromEntries(Object.entries(state).map(([name, value]) => [name, key(value)])),
  );
  const path = steps.map(({ action = '' }) => action);
  const specification = {
    source: modelSource(modules, root, cfg),
    path,
    states,
    says: outcome,
  };
  writeFileSync(file, pageText({ specification }));
}

/** Returns the source of a specification and its cfg file, without the standard modules that the viewer includes. */
function modelSource(modules: Modules, root: string, cfg: string): ModelSource {
  const userModules = [...modules.values()].filter(({ isBuiltIn }) => isBuiltIn !== true);
  const files = Object.fromEntries(userModules.map(({ name, lines }) => [`${name}.tla`, lines.join('\n')]));
  return { root, files, cfg: decodeText(readFileSync(cfg), { file: cfg }) };
}
