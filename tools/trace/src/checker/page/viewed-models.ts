import { statSync } from 'node:fs';
import type { Modules } from '@synod/compiler';
import { loadModel } from '@synod/compiler/node/internal';
import type { CheckRun } from '@synod/explorer/internal';
import type { PageContent } from '@synod/page';
import type { ModelSource } from '@synod/page/internal';
import { toBehaviour } from '@synod/page/internal';
import { formatError, InputError } from '@synod/tla';

export type ViewedModel = NonNullable<PageContent['specification']>;

/**
 * A checked model with its counterexample, as the web UI shows it.
 *
 * @param checkerOutput the model checker's text output
 */
export function viewedModel(run: CheckRun, checkerOutput: string): ViewedModel {
  const { source, result } = run;
  const { modules, root, cfgText } = source;
  const error =
    result.verdict === 'inconclusive' && result.error !== undefined ? [formatError(result.error)] : [];
  return {
    source: modelSource(modules, root, cfgText),
    ...toBehaviour(result),
    says: [checkerOutput, ...error].join('\n'),
    verdict: run.conclusion.verdict,
  };
}

/** The user's model that each trace was validated against, if there is one and it can be read again. */
export async function traceModels(
  reports: readonly { readonly against: string; readonly cfg?: string | undefined }[],
  { constant, library }: { readonly constant?: readonly string[]; readonly library?: readonly string[] },
): Promise<readonly (ViewedModel | undefined)[]> {
  const loaded = new Map<string, Promise<ViewedModel | undefined>>();
  const load = async (module: string, cfg: string): Promise<ViewedModel | undefined> => {
    // A pipe has been read already, and a second reading would block.
    if (![module, cfg].every((file) => statSync(file, { throwIfNoEntry: false })?.isFile())) return undefined;
    try {
      const { modules, root, cfgText } = await loadModel(module, { cfg, constant, libraries: library });
      return { source: modelSource(modules, root, cfgText), path: [] };
    } catch (error) {
      if (error instanceof InputError) return undefined;
      throw error;
    }
  };
  return Promise.all(
    reports.map(async ({ against, cfg = '' }) =>
      loaded.getOrInsertComputed(`${against}\n${cfg}`, () => load(against.replace(/, compiled$/, ''), cfg)),
    ),
  );
}

/** Returns the source of a specification and its cfg file, except for the standard modules, which the page already has. */
function modelSource(modules: Modules, root: string, cfg: string): ModelSource {
  const userModules = [...modules.values()].filter(({ isBuiltIn }) => isBuiltIn !== true);
  const files = Object.fromEntries(userModules.map(({ name, lines }) => [`${name}.tla`, lines.join('\n')]));
  return { root, files, cfg };
}
