import { Checklist, type Unchecked, uncheckedLines } from '@synod/checklist/internal';
import { allowancesIn } from '@synod/compiler/internal';
import { generateTypes } from '@synod/conformance';
import type { Project } from '@synod/models/internal';
import { type ExtendedSpace, listDroppedGuards, listUnnamedSteps } from '@synod/state-space/internal';
import { warn } from '../../terminal/display.js';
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
  for (const warning of model.warnings) warn(warning);
  const text = [generateTypes(model, interfaceName(model.spec))];
  await (options.out === undefined ? writeToStandardOutput(text) : writeToFile(options.out, text));
  for (const line of uncheckedLines(eventDoubts(model))) console.error(`synod: ${line}`);
  return 0;
}

/** What a program that follows the generated types would leave unchecked. */
function eventDoubts({ space }: { readonly space: ExtendedSpace }): readonly Unchecked[] {
  const checklist = new Checklist([], allowancesIn(space.checks?.config));
  listUnnamedSteps(checklist, space);
  listDroppedGuards(checklist, space, 'innermost');
  return checklist.conclude().unchecked;
}

/** Uses the module's name unless it is not a TypeScript identifier, for example because it starts with a digit. */
function interfaceName(module: string): string {
  return /^[A-Za-z_]\w*$/.test(module) ? module : 'Specification';
}
