import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Modules } from '@synod/compiler';
import { loadSpecification } from '@synod/compiler/node/internal';
import type { Project } from './project.js';
import { transcriptionOf, transcriptions } from './transcriptions.js';

/**
 * For the comparison of formulas: each module, and the compiled file that exports its specification and definitions.
 *
 * @throws InputError if a module cannot be read
 */
export async function formulaSources(
  { specs }: Pick<Project, 'specs'>,
  names: readonly string[],
): Promise<readonly { file: string; name: string; root: string; modules: Modules }[]> {
  const sources = [];
  for (const name of names) {
    const { modules } = await loadSpecification(join(specs, `${name}.tla`), { searchForRoot: true });
    const { url, package: owner } = transcriptionOf(name);
    const entryPoint = fileURLToPath(url);
    const hasSiblings = transcriptions.filter((other) => other.package === owner).length > 1;
    const file = hasSiblings ? join(dirname(entryPoint), name, 'index.js') : entryPoint;
    sources.push({ file, name, root: name, modules });
  }
  return sources;
}
