// Theorems that need the prover's rules for witnesses and for action lemmas. Each template has choices, and its truth
// for each choice is computed here, without any code that the prover uses.
import type { GeneratedTheorem } from './generate-theorems.js';
import type { Pick } from './support.js';

type Template = (pick: Pick) => GeneratedTheorem;

const raw = String.raw;

/** The functions from `1..length` to `0..max`. */
const lists = (length: number, max: number): readonly (readonly number[])[] =>
  length === 0
    ? [[]]
    : lists(length - 1, max).flatMap((list) => Array.from({ length: max + 1 }, (_, item) => [...list, item]));

function constrainedFunction(pick: Pick): GeneratedTheorem {
  const [max, k] = [pick([1, 2]), pick([0, 1, 2])];
  const constraints: readonly (readonly [string, (f: readonly number[]) => boolean])[] = [
    [`f[1] = ${k}`, ([a]) => a === k],
    [`f[1] # ${k}`, ([a]) => a !== k],
    ['f[2] > 1', ([, b]) => b === 2],
    ['(f[1] = 5 \\/ f[2] = 5)', () => false],
    [raw`(\A i \in 1..2 : f[i] = i)`, ([a, b]) => a === 1 && b === 2],
    [raw`(\A i \in 2..3 : f[i - 1] = i - 2)`, ([a, b]) => a === 0 && b === 1],
    [raw`(\A i \in 0..1 : f[2 - i] = i)`, ([a, b]) => a === 1 && b === 0],
    [raw`(\A i, j \in 1..2 : f[i] >= j)`, ([a, b]) => a === 2 && b === 2],
  ];
  const chosen = [pick(constraints), pick(constraints)];
  return {
    text: raw`\E f \in [1..2 -> 0..${max}] : ${chosen.map(([text]) => text).join(' /\\ ')}`,
    isTrue: lists(2, max).some((f) => chosen.every(([, holds]) => holds(f))),
  };
}

const oneOf =
  (template: string, truths: readonly string[], falsehoods: readonly string[]): Template =>
  (pick) => {
    const choice = pick([...truths, ...falsehoods]);
    return { text: template.replaceAll('$', choice), isTrue: truths.includes(choice) };
  };

/** Formulas over the constants `C` and `S`, where `S \subseteq Int`. */
export const witnessTemplates: readonly Template[] = [
  constrainedFunction,
  constrainedFunction,
  oneOf(raw`\A c, d \in C : \E f \in [1..2 -> C] : f[1] = c /\ f[$] = d`, ['2'], ['1']),
  oneOf(
    raw`\A c, d \in C : \E f \in [C -> 0..1] : $`,
    [raw`f[c] = 0 /\ (c # d => f[d] = 1)`],
    [raw`f[c] = 0 /\ f[d] = 1`],
  ),
  oneOf(raw`\E f \in [S -> $] : \A i \in S : f[i] > i`, ['Int'], ['S', '0..9']),
  oneOf(
    raw`\A p, q \in Seq(C) : (Len(p) < Len(q) /\ \A i \in 1..Len(p) : p[i] = q[i]) => \E n \in $ : \E f \in [1..n -> C] : q = p \o f`,
    ['1..Len(q)'],
    ['2..Len(q)', '1..Len(p)'],
  ),
  oneOf(
    raw`\A n \in Nat : $ => \E m \in S : \A i \in S : i <= m`,
    [raw`S # {} /\ S \subseteq 0..n`],
    [raw`S \subseteq 0..n`, raw`S # {} /\ S \subseteq Nat`, 'n \\in S'],
  ),
  oneOf(raw`S # {} /\ S \subseteq $ => \E m \in S : \A i \in S : m <= i`, ['Nat'], ['Int', raw`Int \ Nat`]),
  oneOf(
    raw`\A n \in Nat : S # {} /\ S \subseteq 0..n => \E m \in S : \A i \in S : i $ m`,
    ['<='],
    ['<', '>'],
  ),
  oneOf(raw`\A i, j \in Int : 1..i = 1..j => $`, [raw`i = j \/ i < 1`], ['i = j', 'i < 1']),
];

export const stagedDeclarations = raw`
VARIABLES x, y
vars == <<x, y>>
Spec == x = 0 /\ y = 0 /\ [][(x' = x + 1 /\ y' = y) \/ (x' = x /\ y' = y - 1)]_vars
Up(k) == {i \in 0..(x + k) : TRUE}
Down == y
Both == x + y
THEOREM Types == Spec => [](x \in Nat /\ y \in Int)`;

/** Pairs of a true lemma and a false theorem that would follow if the lemma were misused. */
export const misusedLemmas: readonly (readonly [lemma: string, theorem: string])[] = [
  // The lemma is about another specification.
  [
    raw`x = 0 /\ y = 0 /\ [][x' = x /\ y' = y]_vars => [][Down' = Down]_vars`,
    "Spec => [][Down' = Down]_vars",
  ],
  // Its subscript exempts the steps of y.
  ["Spec => [][Both' > Both]_x", "Spec => [][Both' > Both]_vars"],
  // It says only that one of the variables changes.
  ["Spec => [][Both' # Both]_vars", raw`Spec => [][Down' # Down \/ Both' # Both => Down' # Down]_vars`],
  // Its premise is the invariant that is still to be proved for the next state.
  ["Spec => [][Down' >= 0 => Down' > -1]_vars", 'Spec => [](Down >= 0)'],
  // Hidden operators differ between states, between operands, and from each other.
  ["Spec => [][Down' <= Down]_vars", "Spec => [][Down' = Down]_vars"],
  [raw`Spec => [][Up(0) \subseteq Up(0)']_vars`, 'Spec => [](Up(0) = Up(1))'],
  ["Spec => [][Down' <= Down \\/ Both' = Both]_vars", 'Spec => [](Down = Both)'],
];
