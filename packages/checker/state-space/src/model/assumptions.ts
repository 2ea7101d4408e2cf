import type { Engine } from '@synod/compiler';
import { EvaluationError, formatError, InputError } from '@synod/tla';
import type { SpaceChecks } from '../space/state-space.js';
import type { OpenedModule } from './module.js';

type Assumptions = SpaceChecks['assumptions'];

/**
 * Evaluates the ASSUMEs of a compiled specification.
 *
 * @throws InputError `assumption` if one is false
 */
export function engineAssumptions({ assumptions = [] }: Engine, spec: OpenedModule): Assumptions {
  return assumptions.map(({ name, holds }) => {
    const outcome = attempt(holds);
    if (outcome === false) throw falseAssumption(name, spec);
    return outcome === true ? { name } : { name, error: outcome };
  });
}

/**
 * Evaluates the ASSUMEs of the module of a TLC export. Such a module may use constructs that only TLC supports.
 *
 * @throws InputError `assumption` if one is false
 */
export function exportAssumptions(spec: OpenedModule): Assumptions {
  const outcome = attempt(() => spec.text?.assumptions() ?? []);
  if (typeof outcome === 'string') return [{ name: 'the assumptions', error: outcome, isExported: true }];
  return outcome.map(({ place, name = `the assumption on line ${place.line}`, holds }) => {
    if (!holds) throw falseAssumption(name, spec);
    return { name };
  });
}

/** Returns the value, or the reason why there is none. */
function attempt<T>(evaluate: () => T): T | string {
  try {
    return evaluate();
  } catch (error) {
    if (error instanceof EvaluationError || error instanceof InputError) return formatError(error);
    if (error instanceof RangeError) return error.message;
    throw error;
  }
}

/** With a false ASSUME, the constants are not a model of the specification, so there is nothing to conform to. */
function falseAssumption(name: string, { root, config }: OpenedModule): InputError {
  const subject = name.includes(' ') ? name : `assumption ${name}`;
  const message = `${subject} is false with these constants, so they are not a model of ${root}`;
  return new InputError('assumption', message, { file: config?.file });
}
