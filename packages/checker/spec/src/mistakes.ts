// Messages for the usual mistakes in a transcription, which JavaScript would report as a TypeError or not at all.
import { InputError } from '@synod/tla';

/** Says which definition threw an error that is due to a value of the wrong kind. Returns other errors unchanged. */
export function explainMistake(error: unknown, where: string): unknown {
  const isBadValue = error instanceof InputError && error.code === 'not-a-value';
  if (!isBadValue && !(error instanceof TypeError)) return error;
  const hint = isBadValue ? '' : '. Is an array used as a set? Write a set as set([…]), from synod/tla';
  return new InputError('transcription', `in ${where}: ${error.message}${hint}`, {}, { cause: error });
}

/**
 * What is wrong with something that should be a state, if anything. This runs for every step.
 *
 * @param isExact whether other fields are a mistake too
 */
export function stateProblem(
  state: unknown,
  variables: readonly string[],
  isExact = true,
): string | undefined {
  if (typeof state !== 'object' || state === null) return `${String(state)}, which is not a state`;
  if (Symbol.iterator in state) return 'several states at once. Write "yield*" instead of "yield"';
  for (const variable of variables) {
    const value = (state as Record<string, unknown>)[variable];
    if (value instanceof Set)
      return `a state whose variable ${variable} is a JavaScript Set instead of a TLA+ set. Write set([…]), from synod/tla`;
    if (value !== undefined && value !== null) continue;
    return variable in state
      ? `a state in which ${variable} is ${value}`
      : `a state without ${variable}. Give every variable a value, or copy it with UNCHANGED`;
  }
  const fields = Object.keys(state);
  const extra =
    isExact && fields.length > variables.length && fields.find((name) => !variables.includes(name));
  return extra ? `a state with ${extra}, but the variables are ${variables.join(', ')}` : undefined;
}
