import { basename, dirname, isAbsolute, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type Project, transcribedModules, transcriptionOf } from '@synod/models/internal';
import type { Comparison, Problem } from '@synod/specrefs';
import { InputError } from '@synod/tla';

/**
 * Holds the text of a project's specifications and the packages that transcribe them against each other. Files are
 * named as somebody who stands in the current folder does.
 *
 * @throws InputError if a file cannot be read
 */
export async function compareTexts({ specs }: Project): Promise<Comparison> {
  // Loaded when it is needed: most commands have no use for a parser of TypeScript.
  const { compareText } = await import('@synod/specrefs');
  const folders = transcribedModules.map((module) => [module, shown(packageFolder(module))]);
  return compareText(shown(specs), Object.fromEntries(folders));
}

/** The folder of the package whose compiled entry point stands for a module. */
function packageFolder(module: string): string {
  return dirname(dirname(fileURLToPath(transcriptionOf(module).url)));
}

/** A path from the current folder if it lies in it, and else as it is. */
export function shown(path: string): string {
  const seen = relative(process.cwd(), path);
  return seen.startsWith('..') || isAbsolute(seen) ? path : seen;
}

/** Says of an export that is stale what has changed, where that is known: the code's comments say what the module was. */
export async function withChange(error: InputError, model: string, project: Project): Promise<InputError> {
  const what = await whatChanged(error, project);
  if (what === undefined) return error;
  const message = `has changed since ${model} was exported: ${what}: run "synod export ${model}", or undo the change`;
  return new InputError('stale-export', message, { file: shown(error.place.file ?? '') }, { cause: error });
}

/**
 * Describes the first change in a module that the code does not transcribe; undefined if the file is no
 * module that can be compared.
 */
async function whatChanged(error: InputError, project: Project): Promise<string | undefined> {
  const module = basename(error.place.file ?? '', '.tla');
  if (!transcribedModules.includes(module)) return undefined;
  try {
    const { problems } = await compareTexts(project);
    const [first, second] = problems.filter((problem) => problem.module === module);
    if (first === undefined) return 'not in anything that the code transcribes';
    return second === undefined ? told(first) : `${told(first)}, and there is more`;
  } catch (failure) {
    // A module that is gone or is not TLA+: that it has changed is all that can be said.
    if (failure instanceof InputError) return undefined;
    throw failure;
  }
}

function told({ name, specText, specLine, codeText, file, line, message }: Problem): string {
  if (specText === undefined) return message;
  const spec =
    specText === '' ? `${name} has ended (line ${specLine})` : `${name} has "${specText}" (line ${specLine})`;
  const code = codeText === undefined || codeText === '' ? 'nothing' : `"${codeText}"`;
  return `${spec} where the code transcribes ${code} (${file}:${line})`;
}
