/**
 * The operators of the standard and community modules that are implemented natively (like TLC's Java overrides),
 * as `name/arity`. Their TLA+ definitions are never evaluated, even in the user's copy of the module. All other
 * operators are defined in `library/`.
 */
const nativeOperators: Readonly<Record<string, string>> = {
  Naturals: '+/2 -/2 */2 ^/2 </2 >/2 <=/2 >=/2 %/2 \\div/2 ../2 Nat/0',
  Integers: 'Int/0 -./1',
  Reals: 'Real/0 //2 Infinity/0',
  FiniteSets: 'IsFiniteSet/1 Cardinality/1',
  Sequences: 'Seq/1 Len/1 \\o/2 Append/2 Head/1 Tail/1 SubSeq/3 SelectSeq/2',
  TLC:
    ':>/2 @@/2 Assert/2 Print/2 PrintT/1 Permutations/1 SortSeq/2 ToString/1 TLCEval/1 Any/0' +
    ' JavaTime/0 TLCGet/1 TLCSet/2 RandomElement/1',
  Bags: 'IsABag/1',
  Bitwise: '&/2 shiftR/2',
  Combinatorics: 'choose/2',
  CSV: 'CSVRead/3 CSVWrite/3',
  FiniteSetsExt: 'FoldSet/3 kSubset/2',
  Functions: 'FoldFunctionOnSet/4 AntiFunction/1 Injection/2',
  IOUtils: 'IOEnv/0 Serialize/3 Deserialize/2 atoi/1',
  Json: 'ToJson/1 ToJsonObject/1 JsonDeserialize/1 ndJsonDeserialize/1 JsonSerialize/2 ndJsonSerialize/2',
  Randomization: 'RandomSubset/2',
  SequencesExt: 'SetToSeq/1',
  SVG: 'NodeOfRingNetwork/5',
  TLCExt: 'TLCGetOrDefault/2 TLCModelValue/1 CounterExample/0 ToTrace/1',
};

/** Operators whose TLA+ definition is only a placeholder, and that have no native implementation here. */
const unsupportedOperators: Readonly<Record<string, string>> = {
  Apalache: 'Gen',
  GraphViz: 'DotDiGraph',
  IOUtils: 'IOExec IOEnvExec IOExecTemplate IOEnvExecTemplate IOSerialize IODeserialize',
  Statistics: 'ChiSquare',
  SVG: 'NodesOfDirectedMultiGraph',
  TLCExt: 'AssertError Trace TLCDefer TLCFP TLCEvalDefinition',
};

/** A natively implemented operator. */
export interface StandardOperator {
  readonly type: 'standard';
  readonly module: string;
  readonly name: string;
  readonly arity: number;
}

const operators: readonly StandardOperator[] = Object.entries(nativeOperators).flatMap(
  ([module, signatures]) =>
    signatures.split(' ').map((signature) => {
      const end = signature.lastIndexOf('/');
      return {
        type: 'standard',
        module,
        name: signature.slice(0, end),
        arity: Number(signature.slice(end + 1)),
      };
    }),
);

export const standardOperators: ReadonlyMap<string, StandardOperator> = new Map(
  operators.map((item) => [item.name, item]),
);

/** A standard module: its EXTENDS list, and the names of its native operators. */
type StandardModule = {
  readonly extends: readonly string[];
  readonly names: readonly string[];
};

const extended: Readonly<Record<string, readonly string[]>> = { Integers: ['Naturals'], Reals: ['Integers'] };

/** The modules that come with TLC. Of these, only Bags has TLA+ source in `library/`. */
export const standardModules: ReadonlyMap<string, StandardModule> = new Map(
  ['Naturals', 'Integers', 'Reals', 'FiniteSets', 'Sequences', 'TLC', 'Bags'].map((module) => {
    const names = operators.filter((item) => item.module === module).map(({ name }) => name);
    return [module, { extends: extended[module] ?? [], names }];
  }),
);

export function isUnsupportedOperator(module: string, name: string): boolean {
  return unsupportedOperators[module]?.split(' ').includes(name) === true;
}

/** SANY's levels: 0 constant, 1 state, 2 action, 3 temporal. */
export type Level = 0 | 1 | 2 | 3;

/** The built-in operators: their names, number of operands, highest operand level, and lowest result level. */
const languageTable = [
  ['TRUE FALSE STRING BOOLEAN', 0, 0, 0],
  ['SUBSET UNION DOMAIN', 1, 2, 0],
  ['= # \\in \\notin \\subseteq \\ \\cap \\cup \\X', 2, 2, 0],
  ['~', 1, 3, 0],
  ['/\\ \\/ => <=>', 2, 3, 0],
  ["' UNCHANGED", 1, 1, 2],
  ['ENABLED', 1, 2, 1],
  ['\\cdot', 2, 2, 2],
  ['[] <>', 1, 3, 3],
  ['~> -+->', 2, 3, 3],
] as const;

type LanguageOperator = Readonly<{ operands: number; maxLevel: Level; minLevel: Level }>;

/** The built-in operators. They are in scope in every module, and cannot be redefined. */
export const languageOperators: ReadonlyMap<string, LanguageOperator> = new Map(
  languageTable.flatMap(([names, operands, maxLevel, minLevel]) =>
    names.split(' ').map((name) => [name, { operands, maxLevel, minLevel }]),
  ),
);
