import { join } from 'node:path';
import { folderOf, type ModelEntry, type Project } from '@synod/models/internal';
import { InputError } from '@synod/tla';

/** The file of a model, and its catalogue entry if it is a bundled one. */
export interface ResolvedModel {
  readonly file: string;
  readonly bundled?: { readonly project: Project; readonly entry: ModelEntry };
}

/**
 * Resolves a `<model>` argument, which is the path of a .tla file or the name of a bundled model.
 *
 * @throws InputError if there is no bundled model of that name
 */
export async function resolveModel(
  openProject: () => Promise<Project>,
  model: string,
  { constant }: { readonly constant?: readonly string[] | undefined },
): Promise<ResolvedModel> {
  if (/\.tla$/i.test(model)) return { file: model };
  const project = await openProject();
  const entry =
    project.models.find(({ name }) => name === model) ?? (await rejectUnknownModel(project, model));
  if (constant !== undefined)
    throw new InputError('options', '--constant cannot change a bundled model: name a .tla file');
  return { file: join(folderOf(project, entry), `${model}.tla`), bundled: { project, entry } };
}

/** Throws the error that other commands report for an unknown model, with a hint on how to check a .tla file. */
async function rejectUnknownModel(project: Project, name: string): Promise<never> {
  const { chooseModels } = await import('@synod/models/internal');
  try {
    chooseModels(project, [name], () => false);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    throw new InputError(
      error.code,
      `${error.message.replace(/[^?]$/, '$&.')} To check your own module, specify its file: FILE.tla`,
    );
  }
  throw new Error(`chooseModels accepted the unknown model ${name}`);
}
