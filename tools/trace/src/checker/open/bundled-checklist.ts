import { join } from 'node:path';
import type { Checklist } from '@synod/checklist/internal';
import type { Policy } from '@synod/compiler/internal';
import { engineChecklist, openEngine } from '@synod/conformance/internal';
import { folderOf, type ModelEntry, type Project } from '@synod/models/internal';

/**
 * The policy of `selfcheck certificate` and `synod simulate --model`, which use a model only for its states and transitions.
 * The TypeScript code that they run cannot apply a constraint.
 */
export const graphOnlyPolicy: Policy = {
  constants: 'apply',
  specification: 'apply',
  init: 'apply',
  next: 'apply',
  invariants: { remark: 'needs-search' },
  properties: { remark: 'needs-search' },
  checkDeadlock: { remark: 'needs-search' },
  postconditions: { remark: 'needs-search' },
  possible: { remark: 'needs-search' },
  constraints: 'reject',
  actionConstraints: 'reject',
  symmetry: 'reject',
  view: 'reject',
  alias: 'ignore',
  periodic: 'ignore',
};

/**
 * Lists the checks of a bundled model, with its ASSUMEs decided.
 *
 * @throws InputError if an ASSUME is false, or the policy rejects a section of the cfg file
 */
export async function bundledChecklist(
  project: Project,
  entry: Pick<ModelEntry, 'name' | 'folder'>,
  policy: Policy,
): Promise<Checklist> {
  const spec = join(folderOf(project, entry), `${entry.name}.tla`);
  return engineChecklist(await openEngine({ spec }), policy);
}
