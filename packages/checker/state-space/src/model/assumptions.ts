import type { Engine } from '@synod/compiler';
import { assumptionEvaluator, falsePremises } from '@synod/compiler/internal';
import { EvaluationError, formatError, InputError } from '@synod/tla';
import { limitOf } from '@synod/tla/internal';
import { once } from '../memoize.js';
import type { SpaceChecks } from '../space/state-space.js';
import type { OpenedModule } from './module.js';

type Assumptions = SpaceChecks['assumptions'];

/** Any other evaluation error is a mistake in the ASSUME or in the constants. */
function isInfinite(outcome: unknown): boolean {
  const kind = limitOf(outcome)?.kind;
  return kind === 'enumeration' || kind === 'set-size';
}

/**
 * Evaluates the ASSUMEs of a compiled specification.
 *
 * @throws InputError `assumption` if one is false
 */
export function engineAssumptions({ assumptions = [] }: Engine, spec: OpenedModule): Assumptions {
  const { modules, root, config } = spec;
  assertPremises(spec);
  const lenient = once(() => config && assumptionEvaluator(modules, root, config));
  const retry = (index: number): boolean | string | Error | undefined => {
    const assumption = lenient()?.linked.assumptions[index];
    return assumption && lenient()?.evaluate(assumption);
  };
  return assumptions.map(({ name, holds }, index) => {
    const first = attempt(holds);
    const outcome = isInfinite(first) ? (retry(index) ?? first) : first;
    if (outcome === false) throw falseAssumption(name, spec);
    return outcome === true ? { name } : { name, error: reasonOf(outcome), isInfinite: isInfinite(outcome) };
  });
}

/**
 * Evaluates the ASSUMEs of the module of a TLC export. Such a module may use constructs that only TLC supports.
 *
 * @throws InputError `assumption` if one is false
 */
export function exportAssumptions(spec: OpenedModule): Assumptions {
  assertPremises(spec);
  const outcome = attempt(() => spec.text?.assumptions() ?? []);
  // TLC evaluated them when it exported the graph.
  if (outcome instanceof Error) return [{ name: 'the assumptions' }];
  return outcome.map(({ place, name = `the assumption on line ${place.line}`, holds }) => {
    if (!holds) throw falseAssumption(name, spec);
    return { name };
  });
}

/** @throws InputError `assumption` if the model uses an instance with a false one, which TLC ignores */
export function assertPremises(spec: Pick<OpenedModule, 'modules' | 'root' | 'config'>): void {
  const premise = attempt(() => spec.config && falsePremises(spec.modules, spec.root, spec.config)[0]);
  if (premise === undefined || premise instanceof Error) return;
  throw new InputError('assumption', `${premise.name} is false: ${premise.advice}`, {
    file: spec.config?.file,
  });
}

/** Returns the value, or the error that explains why there is none. */
function attempt<T>(evaluate: () => T): T | Error {
  try {
    return evaluate();
  } catch (error) {
    if (error instanceof EvaluationError || error instanceof InputError || error instanceof RangeError)
      return error;
    throw error;
  }
}

function reasonOf(failure: string | Error): string {
  if (failure instanceof EvaluationError || failure instanceof InputError) return formatError(failure);
  return typeof failure === 'string' ? failure : failure.message;
}

/** With a false ASSUME, the constants are not a model of the specification, so there is nothing to conform to. */
function falseAssumption(name: string, { root, config }: OpenedModule): InputError {
  const subject = name.includes(' ') ? name : `assumption ${name}`;
  const message = `${subject} is false with these constants, so they are not a model of ${root}`;
  return new InputError('assumption', message, { file: config?.file });
}
