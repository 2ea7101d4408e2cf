import { basename } from 'node:path';
import { type Project, transcribedModules } from '@synod/models/internal';
import type { Problem } from '@synod/quotes/internal';
import { InputError } from '@synod/tla';
import { compareTranscriptions, displayPath } from './compare-transcriptions.js';

/**
 * Extends a `stale-export` error (a module changed after TLC's results were exported) with what changed, if possible.
 * The module's earlier text is taken from the comments that quote it in its TypeScript transcription.
 */
export async function explainStaleExport(
  error: InputError,
  model: string,
  project: Project,
): Promise<InputError> {
  const change = await describeChange(error, project);
  if (change === undefined) return error;
  const message = `has changed since ${model} was exported: ${change}; run "synod export ${model}", or undo the change`;
  return new InputError(
    'stale-export',
    message,
    { file: displayPath(error.place.file ?? '') },
    { cause: error },
  );
}

/**
 * Describes the first difference between a module and its transcription. Returns undefined if the file is not a
 * transcribed module.
 */
async function describeChange(error: InputError, project: Project): Promise<string | undefined> {
  const module = basename(error.place.file ?? '', '.tla');
  if (!transcribedModules.includes(module)) return undefined;
  try {
    const { problems } = await compareTranscriptions(project);
    const [first, second] = problems.filter((problem) => problem.module === module);
    if (first === undefined) return 'no transcribed definition is affected';
    return second === undefined
      ? describeProblem(first)
      : `${describeProblem(first)}, among other differences`;
  } catch (failure) {
    // The module is missing or does not parse, so there is no detail to add.
    if (failure instanceof InputError) return undefined;
    throw failure;
  }
}

function describeProblem({ name, specText, specLine, codeText, file, line, message }: Problem): string {
  if (specText === undefined) return message;
  const spec =
    specText === '' ? `${name} ends (line ${specLine})` : `${name} has "${specText}" (line ${specLine})`;
  const code = codeText === undefined || codeText === '' ? 'nothing' : `"${codeText}"`;
  return `${spec} where the transcription has ${code} (${file}:${line})`;
}
