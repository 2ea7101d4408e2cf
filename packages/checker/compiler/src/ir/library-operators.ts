import { type Definition, type Formula, isLibrary } from './formula.js';
import { reachableFormulas } from './used-formulas.js';

/** A definition in `library/` that visits a whole collection, and for which engines have a shortcut. */
export type LibraryOperator = 'Max' | 'Min' | 'addCopies' | 'removeCopies' | 'countCopies';

/** By file and name, with the operators that each uses. A cfg file may have replaced one of those. */
const known: ReadonlyMap<string, readonly [LibraryOperator, uses: string]> = new Map([
  ['FiniteSetsExt.tla Max', ['Max', '>= FoldSet']],
  ['FiniteSetsExt.tla Min', ['Min', '<= FoldSet']],
  ['Bags.tla \\oplus', ['addCopies', '+ CopiesIn DOMAIN \\cup \\in']],
  ['Bags.tla \\ominus', ['removeCopies', '- > CopiesIn DOMAIN \\in']],
  ['Bags.tla BagCardinality', ['countCopies', '+ DOMAIN FoldFunctionOnSet SumFunction SumFunctionOnSet']],
]);

const ownName = ({ name }: Definition): string => name.replace(/.*!/, '');

export function libraryOperatorOf(definition: Definition): LibraryOperator | undefined {
  if (!isLibrary(definition)) return undefined;
  const [operator, uses] = known.get(`${definition.body.span.file} ${ownName(definition)}`) ?? [];
  if (operator === undefined) return undefined;
  const used = new Set(reachableFormulas([definition.body]).flatMap(operatorName));
  return [...used].sort().join(' ') === uses ? operator : undefined;
}

function operatorName(formula: Formula): readonly string[] {
  if (formula.op === 'builtin') return [formula.name];
  if (formula.op !== 'call' || formula.definition.inner) return [];
  return [isLibrary(formula.definition) ? ownName(formula.definition) : 'a replacement'];
}
