import { generateTypes } from '@synod/conformance';
import type { Project } from '@synod/models/internal';
import { writeToFile, writeToStandardOutput } from '../../terminal/write-output.js';
import {
  assertSpecificationOptions,
  openFromOptions,
  type SpecificationOptions,
} from '../open/specification.js';

/** Options of `synod types`. */
export interface TypesOptions extends SpecificationOptions {
  readonly out?: string;
}

/**
 * `synod types`: writes a specification's signature as a TypeScript interface.
 *
 * @returns the exit code
 */
export async function typesCommand(
  openProject: () => Promise<Project>,
  options: TypesOptions,
): Promise<number> {
  assertSpecificationOptions(options);
  const model = await openFromOptions(openProject, options);
  const text = [generateTypes(model, interfaceName(model.spec))];
  await (options.out === undefined ? writeToStandardOutput(text) : writeToFile(options.out, text));
  return 0;
}

/** Uses the module's name unless it is not a TypeScript identifier, for example because it starts with a digit. */
function interfaceName(module: string): string {
  return /^[A-Za-z_]\w*$/.test(module) ? module : 'Specification';
}
