import { key } from '@synod/tla';
import { lazily } from '../cache.js';
import { similarName } from '../diagnose/names.js';
import type { Formula } from '../ir/formula.js';
import type { Lowered } from '../ir/model.js';
import { subformulas } from '../ir/traverse.js';
import { reachableFormulas } from '../ir/used-formulas.js';
import { isBuiltin } from './conditions.js';

/** The strings in a value that is written out, as in `"a"` and `<<"a", 1>>`. */
function stringsIn(value: Formula): readonly string[] {
  if (value.op === 'constant') return typeof value.value === 'string' ? [value.value] : [];
  if (value.op === 'call')
    return value.definition.body.op === 'constant' ? stringsIn(value.definition.body) : [];
  if (value.op === 'function') return stringsIn(value.body);
  return value.op === 'tuple' || value.op === 'record' ? subformulas(value).flatMap(stringsIn) : [];
}

/** For `x = "a"` and `x \in {"a", "b"}`: the strings of each value that would match, and the other side. */
function expectation(
  formula: Formula,
): { readonly values: (readonly string[])[]; readonly actual: Formula } | undefined {
  if (!isBuiltin(formula, '=', '#', '\\in', '\\notin')) return undefined;
  const sides = subformulas(formula);
  const literals = sides.map((side) => (side.op === 'set' ? side.elements : [side]).map(stringsIn));
  const [isLeft, isRight] = literals.map((values) => values.flat().length > 0);
  if (isLeft === isRight) return undefined;
  const index = isLeft === true ? 0 : 1;
  return { values: literals[index] ?? [], actual: sides[1 - index] as Formula };
}

interface Vocabulary {
  readonly known: readonly string[];
  readonly mayOccur: (text: string) => boolean;
}

/** The strings that a state can hold, or that a check derives from it. */
function vocabularyOf({ init, next }: Lowered, checks: readonly Formula[]): Vocabulary {
  // An assignment is a step of the plan, so each comparison that is left is only a test.
  const formulas = reachableFormulas([init, next ?? [], checks].flat(), (formula) => {
    const actual = formula.op === 'let' ? formula.body : expectation(formula)?.actual;
    return actual && [actual];
  });
  const known = formulas.flatMap((formula) => {
    if ('fields' in formula) return formula.fields.map(({ name }) => name);
    if (formula.op !== 'constant') return [];
    if (typeof formula.value === 'string') return [formula.value];
    return Array.from(key(formula.value).matchAll(/"([^"]*)"/g), ([, text = '']) => text);
  });
  const uses = (names: RegExp): boolean =>
    formulas.some((part) => part.op === 'builtin' && names.test(part.name));
  const [invents, joins, cuts] = [
    /^ToString|^STRING|Json|Deserialize|^IO|^CSV/,
    /^\\o$/,
    /^SubSeq$|^Tail$/,
  ].map(uses);
  const mayYield = (source: string, text: string): boolean =>
    source === text ||
    (joins === true && source !== '' && text.endsWith(source)) ||
    (cuts === true && source.includes(text));
  return { known, mayOccur: (text) => invents === true || known.some((source) => mayYield(source, text)) };
}

/** Returns a function that explains why a comparison is probably misspelt: nothing produces the string that it expects. */
export function misspellings(
  lowered: Lowered,
  checks: readonly Formula[] = [],
): (comparison: Formula) => string | undefined {
  const vocabulary = lazily(() => vocabularyOf(lowered, checks));
  return (comparison) => {
    const unknown = expectation(comparison)?.values.map((texts) =>
      texts.find((text) => !vocabulary().mayOccur(text)),
    );
    const [first] = unknown ?? [];
    if (first === undefined || unknown?.includes(undefined) === true) return undefined;
    const similar = similarName(first, new Set(vocabulary().known));
    return `the model never assigns "${first}"${similar === undefined ? '' : ` (did you mean "${similar}"?)`}`;
  };
}
