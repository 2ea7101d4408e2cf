import { EvaluationError } from '@synod/tla';
import type { Shape } from './constants.js';

/** The MODULE, CONSTANTS and VARIABLES lines of a module. */
export interface Declarations {
  readonly name: string;
  readonly constants: { readonly [name: string]: Shape };
  readonly variables: readonly string[];
  /** The parameters that must be integers, each with its name in messages: `{ b: 'the ballot b' }`. */
  readonly integers?: { readonly [parameter: string]: string };
}

/** A signature such as `Phase2a(k, s, b, v)`, in which `k` is the constants, `s` a state and `b` a ballot. */
export interface Signature {
  readonly module: Declarations;
  readonly name: string;
  readonly parameters: readonly string[];
}

export function parseSignature(module: Declarations, text: string): Signature {
  const [name = '', ...parameters] = text.match(/\w+/g) ?? [];
  return { module, name, parameters };
}

/** Replaces the error of a call with one that names the wrong argument, if there is one. */
export function explainError(error: unknown, signature: Signature, args: readonly unknown[]): unknown {
  const mistake = findMistake(signature, args);
  if (mistake === undefined) return error;
  return error instanceof EvaluationError ? new EvaluationError(mistake) : new TypeError(mistake);
}

export function findMistake(signature: Signature, args: readonly unknown[]): string | undefined {
  const { module, name, parameters } = signature;
  const [problem] = parameters.flatMap((parameter, i) => problemOf(module, parameter, args[i]) ?? []);
  return problem === undefined ? undefined : `expected ${name}(${parameters.join(', ')}), but ${problem}`;
}

function problemOf(module: Declarations, parameter: string, value: unknown): string | undefined {
  const { name, constants, variables, integers } = module;
  if (value === undefined) return `${parameter} is missing`;
  const object: Record<string, unknown> = Object(value);
  const isConstants = Object.keys(constants).every(
    (field) => field in object && !Array.isArray(object[field]),
  );
  if (parameter === 'k' && !isConstants) return `k is not the result of ${name}.constants()`;
  if (integers?.[parameter] !== undefined && typeof value !== 'number' && typeof value !== 'bigint')
    return `${integers[parameter]} is not a number`;
  if (parameter !== 's' || variables.every((variable) => variable in object)) return undefined;
  if (isConstants) return 's is the constants, not a state';
  const isIterable = typeof value === 'object' && Symbol.iterator in object;
  if (isIterable) return 's is not a state. Init and the actions yield states: take one with single()';
  return `s is not a state of ${name}, which has ${variables.join(', ')}`;
}
