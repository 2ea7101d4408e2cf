import { vocabularyText } from '@synod/conformance';
import type { Project } from '@synod/models/internal';
import { writeToFile, writeToStandardOutput } from '../../terminal/write-output.js';
import { openNamed, refuseCombinations, type SpecificationOptions } from '../open/specification.js';

/** The options of `synod types`. */
export interface TypesOptions extends SpecificationOptions {
  readonly out?: string;
}

/** `synod types`: @returns the exit code */
export async function typesCommand(
  openTheProject: () => Promise<Project>,
  options: TypesOptions,
): Promise<number> {
  refuseCombinations(options);
  const model = await openNamed(openTheProject, options);
  const text = [vocabularyText(model, interfaceName(model.spec))];
  await (options.out === undefined ? writeToStandardOutput(text) : writeToFile(options.out, text));
  return 0;
}

/** The module's name; TypeScript has no names that begin with a digit. */
function interfaceName(module: string): string {
  return /^[A-Za-z_]\w*$/.test(module) ? module : 'Specification';
}
