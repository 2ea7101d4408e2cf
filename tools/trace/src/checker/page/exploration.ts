import type { Modules } from '@synod/compiler';
import { type CheckRun, strictVerdict } from '@synod/explorer/internal';
import { type ModelSource, pageText } from '@synod/page';
import { toBehaviour } from '@synod/page/internal';
import { formatError } from '@synod/tla';

/**
 * Returns an HTML report with a specification and its counterexample.
 *
 * @param checkerOutput the model checker's text output
 */
export function explorationPage(run: CheckRun, checkerOutput: string): string {
  const { source, result } = run;
  const { modules, root, cfgText } = source;
  const error =
    result.verdict === 'inconclusive' && result.error !== undefined ? [formatError(result.error)] : [];
  const specification = {
    source: modelSource(modules, root, cfgText),
    ...toBehaviour(result),
    says: [checkerOutput, ...error].join('\n'),
    verdict: strictVerdict(run),
  };
  return pageText({ specification });
}

/** Returns the source of a specification and its cfg file, except for the standard modules, which the page already has. */
function modelSource(modules: Modules, root: string, cfg: string): ModelSource {
  const userModules = [...modules.values()].filter(({ isBuiltIn }) => isBuiltIn !== true);
  const files = Object.fromEntries(userModules.map(({ name, lines }) => [`${name}.tla`, lines.join('\n')]));
  return { root, files, cfg };
}
