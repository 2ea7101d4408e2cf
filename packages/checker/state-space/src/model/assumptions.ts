import type { Engine } from '@synod/compiler';
import { assumptionEvaluator } from '@synod/compiler/internal';
import { EvaluationError, formatError, InputError } from '@synod/tla';
import { once } from '../memoize.js';
import type { SpaceChecks } from '../space/state-space.js';
import type { OpenedModule } from './module.js';

type Assumptions = SpaceChecks['assumptions'];

/** Any other evaluation error is a mistake in the ASSUME or in the constants. */
const isInfinite = (outcome: boolean | string): boolean =>
  /infinite set|is infinite|too large to enumerate|iterating over/.test(String(outcome));

/**
 * Evaluates the ASSUMEs of a compiled specification.
 *
 * @throws InputError `assumption` if one is false
 */
export function engineAssumptions({ assumptions = [] }: Engine, spec: OpenedModule): Assumptions {
  const { modules, root, config } = spec;
  const lenient = once(() => config && assumptionEvaluator(modules, root, config));
  const retry = (index: number): boolean | string | undefined => {
    const assumption = lenient()?.linked.assumptions[index];
    return assumption && lenient()?.evaluate(assumption);
  };
  return assumptions.map(({ name, holds }, index) => {
    const first = attempt(holds);
    const outcome = isInfinite(first) ? (retry(index) ?? first) : first;
    if (outcome === false) throw falseAssumption(name, spec);
    return outcome === true ? { name } : { name, error: outcome, isInfinite: isInfinite(outcome) };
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
