// Turns the names and strings of TLA+ into those of TypeScript.

const words = (text: string): readonly string[] => text.split(' ');

/** What generated code may import, by entry point. */
export const imports: Readonly<Record<string, readonly string[]>> = {
  'synod/spec': words(
    'anyValue boolean functionOf integer recordOf scalar sequenceOf setOf specification Step steps UNCHANGED',
  ),
  'synod/tla': words(
    'Append Assert at BOOLEAN concat difference div DOMAIN ENABLED equal except excluding exists fail filter forAll functionOn functions Head ' +
      'implies including Int intersection interval IsABag IsFiniteSet isSubset kSubset lazy Len map mapping merge mod ModelValue Nat once ' +
      'Permutations power range records recursive SelectSeq Seq sequenceOn sequences set SortSeq STRING strings SubSeq SUBSET Tail tlcOrder TlaFunction ' +
      'TlaMapping TlaSet TlaValue tuples union UNION',
  ),
};
export const importedTypes: readonly string[] = words(
  'Step ModelValue TlaFunction TlaMapping TlaSet TlaValue',
);

/** The operators whose values depend on TLC's order of values. */
export const orderedOperators: readonly string[] = words(
  'CHOOSE FoldFunctionOnSet FoldSet SetToSeq ToString',
);

const keywords = words(
  'arguments await break case catch class const continue debugger default delete do else enum eval export extends false finally for function if ' +
    'implements import in instanceof interface let new null package private protected public return static super switch this throw true try ' +
    'typeof undefined var void while with yield',
);

export const reservedValues: readonly string[] = [
  ...Object.values(imports).flat(),
  ...orderedOperators,
  ...keywords,
  ...words('Array k s'),
];
export const reservedTypes: readonly string[] = [
  ...reservedValues,
  ...words(
    'any as bigint Constants Iterable keyof never number object Omit Pick readonly State string symbol unknown',
  ),
];

const symbols: Readonly<Record<string, string>> = Object.fromEntries(
  words(
    '+plus -minus *times /slash ^hat &and |bar %percent #hash $dollar ?query <less >greater =equal :colon .dot @at ~tilde',
  ).map((entry) => [entry.slice(0, 1), entry.slice(1)]),
);

/** An identifier like the name that is not taken. `V!Init` becomes `V_Init`, and `\prec` `prec`. */
export function freeName(name: string, isTaken: (name: string) => boolean): string {
  const spelled = name.replaceAll(/[^\p{L}\p{N}_]/gu, (symbol) =>
    symbol === '!' ? '_' : (symbols[symbol] ?? ''),
  );
  // The parameters of an operator that is passed by name are numbered.
  const base = /^\d+!$/.test(name)
    ? `x${name.slice(0, -1)}`
    : /^[\p{L}_]/u.test(spelled)
      ? spelled
      : `_${spelled}`;
  let free = base;
  for (let count = 2; isTaken(free); count++) free = `${base}${count}`;
  return free;
}

export const capitalized = (text: string): string =>
  text.replaceAll(/(?:^|[^\p{L}\p{N}]+)(.?)/gu, (_, first: string) => first.toUpperCase());

export const quoted = (text: string): string =>
  `'${JSON.stringify(text)
    .slice(1, -1)
    .replaceAll(/\\.|'/g, (match) => ({ '\\"': '"', "'": "\\'" })[match] ?? match)}'`;

const isIdentifier = (name: string): boolean => /^[\p{L}_][\p{L}\p{N}_]*$/u.test(name);

/** The key in a type. */
export const propertyName = (name: string): string => (isIdentifier(name) ? name : quoted(name));

/** A property of an object literal. With a plain key, `__proto__` would set the prototype. */
export const property = (name: string, code: string): string =>
  name === '__proto__' ? `['__proto__']: ${code}` : name === code ? name : `${propertyName(name)}: ${code}`;

export const access = (name: string): string => (isIdentifier(name) ? `.${name}` : `[${quoted(name)}]`);
