import { key } from '@synod/tla';
import { lazily } from '../cache.js';
import { similarName } from '../diagnose/names.js';
import type { Formula } from '../ir/formula.js';
import type { Lowered } from '../ir/model.js';
import { subformulas } from '../ir/traverse.js';
import { reachableFormulas } from '../ir/used-formulas.js';

/** The strings that a comparison expects, as in `x = "a"` and `x \in {"a", "b"}`. */
function expectedStrings(formula: Formula): readonly string[] {
  if (formula.op !== 'builtin' || !['=', '#', '\\in', '\\notin'].includes(formula.name)) return [];
  return formula.arguments
    .flatMap((side) => (side.op === 'set' ? subformulas(side) : [side]))
    .flatMap((side) => (side.op === 'constant' && typeof side.value === 'string' ? [side.value] : []));
}

function computesStrings(formula: Formula): boolean {
  if (formula.op !== 'builtin') return false;
  return ['\\o', 'SubSeq', 'Tail'].includes(formula.name)
    ? formula.arguments.some((operand) => operand.op === 'constant' && typeof operand.value === 'string')
    : /^ToString|Json|Deserialize|^IO|^CSV/.test(formula.name);
}

/** The strings that a state can hold, or null if the model may compute others. */
function knownStrings({ init, next }: Lowered): ReadonlySet<string> | null {
  // An assignment is a step of the plan, so each comparison that is left is only a test.
  const formulas = reachableFormulas([init, next ?? []].flat(), (formula) =>
    expectedStrings(formula).length > 0 && formula.op === 'builtin' && formula.name === '=' ? [] : undefined,
  );
  if (formulas.some(computesStrings)) return null;
  return new Set(
    formulas.flatMap((formula) => {
      if ('fields' in formula) return formula.fields.map(({ name }) => name);
      if (formula.op !== 'constant') return [];
      if (typeof formula.value === 'string') return [formula.value];
      return Array.from(key(formula.value).matchAll(/"([^"]*)"/g), ([, text = '']) => text);
    }),
  );
}

/** Returns a function that explains why a comparison is probably misspelt: no step produces the string that it expects. */
export function misspellings(lowered: Lowered): (comparison: Formula) => string | undefined {
  const strings = lazily(() => ({ known: knownStrings(lowered) }));
  return (comparison) => {
    const expected = expectedStrings(comparison);
    const [first] = expected;
    if (first === undefined) return undefined;
    const { known } = strings();
    if (known === null || expected.some((text) => known.has(text))) return undefined;
    const similar = similarName(first, known);
    return `the model never assigns "${first}"${similar === undefined ? '' : ` (did you mean "${similar}"?)`}`;
  };
}
