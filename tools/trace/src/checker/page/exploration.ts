import { readFileSync, writeFileSync } from 'node:fs';
import type { Modules } from '@synod/compiler';
import { type CheckRun, strictVerdict } from '@synod/explorer/internal';
import { type ModelSource, pageText } from '@synod/page';
import { toBehaviour } from '@synod/page/internal';
import { decodeText, formatError } from '@synod/tla';

/**
 * Writes an HTML report with a specification and its counterexample.
 *
 * @param checkerOutput the model checker's text output
 */
export function writeExplorationReport(file: string, run: CheckRun, checkerOutput: string): void {
  const { source, result } = run;
  const { modules, root, cfg } = source;
  const error =
    result.verdict === 'inconclusive' && result.error !== undefined ? [formatError(result.error)] : [];
  const specification = {
    source: modelSource(modules, root, cfg),
    ...toBehaviour(result),
    says: [checkerOutput, ...error].join('\n'),
    verdict: strictVerdict(run),
  };
  writeFileSync(file, pageText({ specification }));
}

/** Returns the source of a specification and its cfg file, except for the standard modules, which the page already has. */
function modelSource(modules: Modules, root: string, cfg: string): ModelSource {
  const userModules = [...modules.values()].filter(({ isBuiltIn }) => isBuiltIn !== true);
  const files = Object.fromEntries(userModules.map(({ name, lines }) => [`${name}.tla`, lines.join('\n')]));
  return { root, files, cfg: decodeText(readFileSync(cfg), { file: cfg }) };
}
