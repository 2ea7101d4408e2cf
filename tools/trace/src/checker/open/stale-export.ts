import { basename } from 'node:path';
import { type Project, transcribedModules } from '@synod/models/internal';
import type { Problem } from '@synod/specrefs';
import { InputError } from '@synod/tla';
import { compareTranscriptions, displayPath } from './compare-texts.js';

/** Says of an export that is stale what has changed, where that is known: the code's comments say what the module was. */
export async function withChange(error: InputError, model: string, project: Project): Promise<InputError> {
  const what = await whatChanged(error, project);
  if (what === undefined) return error;
  const message = `has changed since ${model} was exported: ${what}: run "synod export ${model}", or undo the change`;
  return new InputError(
    'stale-export',
    message,
    { file: displayPath(error.place.file ?? '') },
    { cause: error },
  );
}

/**
 * Describes the first change in a module that the code does not transcribe; undefined if the file is no
 * module that can be compared.
 */
async function whatChanged(error: InputError, project: Project): Promise<string | undefined> {
  const module = basename(error.place.file ?? '', '.tla');
  if (!transcribedModules.includes(module)) return undefined;
  try {
    const { problems } = await compareTranscriptions(project);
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
