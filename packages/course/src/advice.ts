// Advice on common mistakes, for which the checker's own message points elsewhere. It never affects a verdict.
import { type EvaluationError, InputError } from '@synod/tla';
import { sourceLineOf } from '@synod/tla/internal';

/** The model values of the course's cfg files. */
const quotedModelValue = /["']([antv]\d|red|blue|north|south|None)\b/;

/** @param answer the learner's own lines, without comments */
export function quoteAdvice(file: string, answer: string): string | undefined {
  const [, name] = quotedModelValue.exec(answer) ?? [];
  if (name === undefined) return undefined;
  const remedy =
    file.endsWith('.tla') && name !== 'None'
      ? 'A module has no name for it, so quantify over its set, with \\A or \\E.'
      : 'Write it without quotes.';
  return `"${name}" is a string, but ${name} is a model value, which equals only itself. ${remedy}`;
}

export function errorAdvice(error: InputError | EvaluationError, answer: string): string | undefined {
  if (error instanceof InputError) {
    const filtersAndMaps = /\{(?!\s*\w+\s*\\in\b)[^{}:]+:\s*\w+\s*\\in\s+\w+\s*\/\\/.test(answer);
    return filtersAndMaps
      ? 'One pair of braces either filters or maps. Filter in an inner pair, and map in the outer: {e : m \\in {n \\in S : P}}.'
      : undefined;
  }
  const rest = sourceLineOf(error.place)?.slice((error.place.column ?? 1) - 1) ?? '';
  const [field, record] = /^(\w+)\.(?:acc|val|mbal|mval)\b/.exec(rest) ?? [];
  return (
    field &&
    `Not every message has the field of ${field}: only 1b and 2b have acc, only 1b has mbal and mval, and only 2a and 2b have val. Conjuncts are evaluated in order, so ${record}.type must be tested, for such a type, before this point.`
  );
}
