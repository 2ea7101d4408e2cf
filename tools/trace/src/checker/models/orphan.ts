// Explains a cfg file whose name fits no module.

import { link } from '@synod/compiler/internal';
import { loadSpecification } from '@synod/compiler/node/internal';
import { type Config, InputError, modelValue, parseConfig } from '@synod/tla';
import { readTextSync } from '@synod/tla/node/internal';
import { moduleRemedy } from './find-models.js';

const definedNames = new Map<string, ReadonlySet<string>>();

/** @throws InputError if the cfg file is invalid */
export async function orphanError(
  cfg: string,
  modules: readonly string[],
  libraries: readonly string[] = [],
): Promise<InputError> {
  const wanted = namesIn(parseConfig(readTextSync(cfg), cfg));
  const fitting: string[] = [];
  for (const module of wanted.length > 0 ? modules : []) {
    const names = definedNames.get(module) ?? (await readNames(module, libraries));
    definedNames.set(module, names);
    if (wanted.every((name) => names.has(name))) fitting.push(module);
  }
  const hint = fitting.length === 0 ? '' : `. Everything in it is defined in ${fitting.join(', and in ')}`;
  const message = `its name begins with that of no module: ${moduleRemedy('NAME')}${hint}`;
  return new InputError('no-module', message, { file: cfg });
}

function namesIn(config: Config): readonly string[] {
  const { specification, init, next, symmetry, view, alias, constants, substitutions } = config;
  return [
    [specification, init, next, symmetry, view, alias],
    [
      config.invariants,
      config.properties,
      config.constraints,
      config.actionConstraints,
      config.postconditions,
    ],
    // `a = a` may only declare a model value.
    Object.keys(constants).filter((name) => constants[name] !== modelValue(name)),
    substitutions.map(({ constant, module, operator }) =>
      module === undefined ? [constant, operator] : operator,
    ),
  ]
    .flat(2)
    .filter((name) => name !== undefined);
}

async function readNames(module: string, libraries: readonly string[]): Promise<ReadonlySet<string>> {
  try {
    const { modules, root } = await loadSpecification(module, { libraries });
    return new Set(link(modules, root).scope.names.keys());
  } catch (error) {
    if (error instanceof InputError) return new Set();
    throw error;
  }
}
