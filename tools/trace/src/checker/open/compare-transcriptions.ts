import { dirname, isAbsolute, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type Project, transcribedModules, transcriptionOf } from '@synod/models/internal';
import type { Comparison } from '@synod/quotes/internal';

/**
 * Compares a project's TLA+ specifications with their transcriptions (line-by-line translations to TypeScript).
 * Reported paths are relative to the working directory.
 *
 * @throws InputError if a file cannot be read
 */
export async function compareTranscriptions({ specs }: Project): Promise<Comparison> {
  // Imported lazily: most commands do not need a TypeScript parser.
  const { compareText } = await import('@synod/quotes/internal');
  const dirs = transcribedModules.map((module) => [module, displayPath(packageDir(module))]);
  return compareText(displayPath(specs), Object.fromEntries(dirs));
}

/** Returns the directory of the package that transcribes a module. */
function packageDir(module: string): string {
  return dirname(dirname(fileURLToPath(transcriptionOf(module).url)));
}

/** Makes a path relative to the working directory. Paths outside that directory are returned unchanged. */
export function displayPath(path: string): string {
  const relativePath = relative(process.cwd(), path);
  return relativePath.startsWith('..') || isAbsolute(relativePath) ? path : relativePath;
}
