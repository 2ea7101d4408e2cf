// The TLA+ forms of the words, operators and methods of programming languages.

/** Pairs each of some space-separated spellings with their remedy. */
function bySpelling(remedies: Readonly<Record<string, string>>): ReadonlyMap<string, string> {
  return new Map(
    Object.entries(remedies).flatMap(([spellings, remedy]) =>
      spellings.split(' ').map((spelling) => [spelling, remedy]),
    ),
  );
}

/** How the constructs of TLA+ are written. */
export const forms = {
  if: 'write `IF c THEN a ELSE b`',
  case: 'write `CASE p -> a [] q -> b [] OTHER -> c`',
  let: 'write `LET a == 1 b == 2 IN a + b`',
  quantifier: 'write `\\A x \\in S : P` for "every", or `\\E x \\in S : P` for "some"',
  definition: 'define an operator as `Name(a, b) == expression`, whose value is its result',
  record: 'write a record as `[a |-> 1, b |-> 2]`, with field names without quotes',
  except: 'write a changed copy as `[f EXCEPT ![i] = value]` or `[r EXCEPT !.field = value]`',
  collection: 'write a sequence as `<<1, 2>>`, a set as `{1, 2}`, and a map as `[k \\in Keys |-> 0]`',
  comment: 'write a comment as `\\* …` or `(* … *)`',
  assignment: "give a variable its next value as in `x' = x + 1`",
  types:
    'state a type as membership, as in `x \\in Nat`, `s \\in Seq(Nat)`, `S \\in SUBSET Nat` or `f \\in [Keys -> Nat]`',
  operators:
    'the usual operators are `\\in`, `\\notin`, `\\cup`, `\\cap`, `\\subseteq`, `\\A`, `\\E`, `/\\` (and), `\\/` (or) and `~` (not)',
  inequality: 'write "not equal" as `#` or `/=`',
  negation: 'write "not" as `~`',
} as const;

/** Keywords and operators. A module may define any of them, so they are mistakes only where it does not. */
export const foreignKeywords: ReadonlyMap<string, string> = bySpelling({
  '&& & and AND': 'write "and" as `/\\`',
  '|| or OR': 'write "or" as `\\/`',
  'not NOT Not': forms.negation,
  '//': `${forms.comment}, and integer division as \`\\div\``,
  '++': `${forms.assignment}, and join sequences with \`\\o\``,
  '--': `write \`x' = x - 1\` to count down, and \`\\*\` for a comment`,
  ':=': `${forms.assignment}, its first value as in \`x = 0\`, and define a name with \`==\``,
  '**': 'write a power with `^`',
  '...': `write a range as \`a..b\`. In place of spreading, use \`Append(s, x)\` or \`S \\cup {x}\`, or ${forms.except}`,
  '??': 'write a default as `IF k \\in DOMAIN f THEN f[k] ELSE default`',
  'if If then Then else Else': `${forms.if}, in capitals`,
  'ELSEIF ELSIF ELIF': 'write `ELSE IF`',
  'END ENDIF': 'remove it: an expression needs no terminator, and a module ends with `====`',
  'switch SWITCH case': forms.case,
  'let const var':
    'define a value as `Name == 1` or `LET name == 1 IN …`, and declare state as `VARIABLE name`',
  'function def return RETURN': forms.definition,
  'for FOR while WHILE': `there are no loops: build \`[x \\in S |-> e]\` or \`{e : x \\in S}\`, filter with \`{x \\in S : P}\`, or ${forms.quantifier}`,
  'forall FORALL exists EXISTS': forms.quantifier,
  'always eventually': 'write "always" as `[]P`, and "eventually" as `<>P`',
  'in of': 'write membership as `\\in`, and the keyword after LET as `IN`',
  'import IMPORT require': 'import modules with `EXTENDS Naturals, Sequences`, directly after the header',
  export: 'remove it: every definition is exported',
  'type enum interface': 'a type is a set, as in `Status == {"on", "off"}` or `Job == [tries : Nat]`',
  typeof: 'test a type by membership, as in `x \\in Int`',
  new: forms.collection,
  'mod MOD': 'write a remainder with `%`',
  'div DIV': 'write integer division as `\\div`',
  'union intersect': 'combine two sets with `\\cup` or `\\cap`',
  CONST: 'write `CONSTANT`',
  'VAR VARS': 'write `VARIABLES`',
  'INIT NEXT SPECIFICATION INVARIANT INVARIANTS PROPERTY':
    'that keyword belongs in the cfg file. In the module, write `Name == …`',
});

/** Properties, methods and functions. */
export const foreignMembers: ReadonlyMap<string, string> = bySpelling({
  'length size len': 'write `Len(s)` for a sequence, or `Cardinality(S)` for a set',
  'push append': "write `s' = Append(s, x)`",
  'pop shift':
    '`Head(s)` is the first element, `Tail(s)` the rest, and `SubSeq(s, 1, Len(s) - 1)` drops the last',
  'concat unshift': 'join sequences as in `<<x>> \\o s`',
  last: 'write `s[Len(s)]`, or add SequencesExt to EXTENDS for `Last(s)`',
  isempty: 'compare with `<<>>` or `{}`',
  range: 'define `Range(f) == {f[k] : k \\in DOMAIN f}`, or write a range of numbers as `a..b`',
  slice: 'write `SubSeq(s, first, last)`',
  'has includes contains': 'write `x \\in S` for a set, or `\\E i \\in DOMAIN s : s[i] = x` for a sequence',
  add: "write `S' = S \\cup {x}`",
  'delete remove': "write `S' = S \\ {x}`",
  'every some foreach': forms.quantifier,
  filter: 'write `{x \\in S : P}` for a set, or `SelectSeq(s, LAMBDA x : P)` for a sequence',
  map: 'write `{e : x \\in S}` for a set, or `[i \\in DOMAIN s |-> e]` for a sequence',
  find: 'write `CHOOSE x \\in S : P`',
  'keys values': 'the keys of f are `DOMAIN f`, and its values are `{f[k] : k \\in DOMAIN f}`',
  'get at': 'write `f[key]`',
  with: forms.except,
  max: 'define `Max(a, b) == IF a > b THEN a ELSE b`',
  min: 'define `Min(a, b) == IF a < b THEN a ELSE b`',
  abs: 'define `Abs(n) == IF n < 0 THEN -n ELSE n`',
  floor: '`a \\div b` divides and rounds down',
  random: "write a choice as `x' \\in 1..6`, and every value is checked",
  'assert expect': 'write the condition alone, in a definition that the cfg file lists under INVARIANT',
  log: 'print with `PrintT(value)` of the module TLC',
});

/** Names that parse, but are not defined. */
export const foreignNames: ReadonlyMap<string, string> = bySpelling({
  'true True': 'write `TRUE`',
  'false False': 'write `FALSE`',
  'null undefined nil NULL None':
    'there is no built-in null. Declare `CONSTANT None`, and make it a model value with `None = None` in the cfg file',
  'number Number int Integer Integers Naturals':
    'the sets of numbers are `Nat`, `Int` and ranges such as `0..9`',
  'boolean Boolean bool Bool BOOL': 'write `BOOLEAN`',
  'string String': 'write `STRING`',
  'Array Set Map': `${forms.collection}; ${forms.types}`,
  this: 'refer to a variable by its name alone',
  'WF SF': 'write fairness as `WF_vars(Action)` or `SF_vars(Action)`',
  Infinity: 'use a finite bound, such as a CONSTANT. For real numbers, add Reals to EXTENDS',
  default: 'the last arm of a CASE is `[] OTHER -> value`',
  '/': 'write integer division as `\\div`, and set difference as `\\`. For real numbers, add Reals to EXTENDS',
  '&': 'write "and" as `/\\`, or add Bitwise to EXTENDS for the operator on bits',
  '|': 'write "or" as `\\/`, alternative values as a set `{"a", "b"}`, and a filter as `{x \\in S : P}`',
  '\\subset': 'write `\\subseteq`',
});
