/** The fixity and precedence range of an operator. */
export interface Operator {
  readonly name: string;
  readonly form: 'prefix' | 'infix' | 'postfix';
  readonly low: number;
  readonly high: number;
  /** Whether `a op b op c` is valid without parentheses. */
  readonly associative: boolean;
}

/**
 * SANY's operator table. Commas separate operators, and spaces separate the spellings of one operator, of which the
 * first is canonical.
 */
const table = String.raw`
prefix 4-4 ~ \lnot \neg ¬
prefix 4-15 ENABLED, UNCHANGED, [] □, <> ◇
prefix 10-13 SUBSET, UNION, DOMAIN
prefix 12-12 -.
infix 1-1 => ⇒
infix 2-2 -+-> ⇸, <=> \equiv ≡ ⇔, ~> ↝
associative 3-3 /\ \land ∧, \/ \lor ∨
infix 5-5 =, # /= ≠, <, >, <= =< \leq ≤, >= \geq ≥, := ≔, ::= ⩴
infix 5-5 \in ∈, \notin ∉, \subseteq ⊆, \subset ⊂, \supset ⊃, \supseteq ⊇
infix 5-5 |- ⊢, |= ⊨, -| ⊣, =| ⫤, \approx ≈, \asymp ≍, \cong ≅, \doteq ≐, \gg ≫, \ll ≪
infix 5-5 \prec ≺, \succ ≻, \preceq ⪯, \succeq ⪰, \sim ∼, \simeq ≃, \propto ∝
infix 5-5 \sqsubset ⊏, \sqsupset ⊐, \sqsubseteq ⊑, \sqsupseteq ⊒
associative 5-14 \cdot ⋅
associative 6-6 @@
infix 7-7 :>, <:
infix 8-8 \
associative 8-8 \cap \intersect ∩, \cup \union ∪
infix 9-9 .. ‥, ... …
infix 9-13 !! ‼
associative 9-13 ##, $, $$, ?? ⁇, \sqcap ⊓, \sqcup ⊔, \uplus ⊎
infix 9-14 \wr ≀
associative 10-10 +, ++, \oplus (+) ⊕
infix 10-11 %
associative 10-11 %%, |, || ‖
associative 10-13 \X \times ×
associative 11-11 -, --, \ominus (-) ⊖
infix 13-13 /, //, \div ÷, \oslash (/) ⊘
associative 13-13 *, **, &, &&, \o \circ ∘, \star ⋆, \bullet ●, \bigcirc ◯
associative 13-13 \odot (.) ⊙, \otimes (\X) ⊗
infix 14-14 ^, ^^
postfix 15-15 ', ^+ ⁺, ^*, ^#`;

/** Pairs each spelling in a list with its canonical name. */
export function spellingsIn(list: string): readonly (readonly [spelling: string, name: string])[] {
  return list.split(', ').flatMap((raw) => {
    const spellings = raw.split(' ');
    return spellings.map((spelling) => [spelling, spellings[0] as string] as const);
  });
}

/** The operators by each of their spellings. */
export const operators: ReadonlyMap<string, Operator> = new Map(
  [...table.matchAll(/^(\w+) (\d+)-(\d+) (.+)$/gm)].flatMap(([, kind, low, high, list = '']) => {
    const associative = kind === 'associative';
    const form = associative ? 'infix' : (kind as Operator['form']);
    return spellingsIn(list).map(([spelling, name]) => [
      spelling,
      { name, form, low: Number(low), high: Number(high), associative },
    ]);
  }),
);

/** Unary minus, which definitions spell `-.`. */
export const minus: Operator = operators.get('-.') as Operator;
