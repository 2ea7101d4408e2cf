import { endOfComment, foreignCharacter, InputError } from '@synod/tla';

/** A word or a sign of a module. */
export interface Token {
  /** `name`, `number`, `string`, `step` of a proof, `rule` (`----`), `end`; all else is its own type, in one spelling: `\in` for `∈`. */
  readonly type: string;
  readonly text: string;
  /** Where it stands in the file's text. */
  readonly start: number;
  readonly line: number;
  /** As editors count it, from 1: a tab is one. */
  readonly column: number;
  /** As TLC counts it: a tab leads to the next column that is a multiple of 8 plus 1. It decides which bullets make a list. */
  readonly indent: number;
  /** The comments directly above it, without lines of stars, which are the edges of frames. */
  readonly above: readonly string[];
}

/** The text of a file, and what of it is TLA+. */
export interface Source {
  readonly file: string;
  readonly text: string;
  /** The same with blanks in place of comments, and of what stands before and behind its first module. */
  readonly code: string;
  /** Those of its first module; the last one is an `end`. */
  readonly tokens: readonly Token[];
}

/** Ends of lines: those of Windows, and those of old Macs, are TLC's too. */
export const lineEnd: RegExp = /\r\n|\r|\n/g;

/** How an operator is written, and how tightly it binds. */
export interface Operator {
  readonly name: string;
  readonly form: 'prefix' | 'infix' | 'postfix';
  readonly low: number;
  readonly high: number;
  /** Whether `a op b op c` may be written. */
  readonly associative: boolean;
}

/** SANY's table: commas between operators, and the spellings of each, of which the first is its name here. */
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

/** Each spelling in a list, with the name of what it stands for. */
function spellingsIn(list: string): readonly (readonly [spelling: string, name: string])[] {
  return list.split(', ').flatMap((written) => {
    const spellings = written.split(' ');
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

/** The minus sign before an operand: its own name in definitions is `-.`. */
export const minus: Operator = operators.get('-.') as Operator;

/** Keywords and signs that are no operators: commas between them, and the spellings of each, of which the first is its type. */
const fixed =
  'ACTION, ACTIONS, ASSUME, ASSUMPTION, AXIOM, BY, CASE, CHOOSE, CONSTANT, CONSTANTS, COROLLARY, DEF, DEFINE, DEFS, ELSE, ' +
  'EXCEPT, EXTENDS, HAVE, HIDE, IF, IN, INSTANCE, LAMBDA, LEMMA, LET, LOCAL, MODULE, NEW, OBVIOUS, OMITTED, ONLY, OTHER, PICK, ' +
  'PROOF, PROPOSITION, PROVE, QED, RECURSIVE, STATE, SUFFICES, TAKE, TEMPORAL, TEMPORALS, THEN, THEOREM, USE, VARIABLE, ' +
  'VARIABLES, WITH, WITNESS, WF_, SF_, _, ' +
  '(, ), [, ], ]_, {, }, ,, :, ., !, << ⟨ 〈, >> ⟩ 〉, >>_ ⟩_ 〉_, :: ∷, == ≜, -> →, <- ←, |-> ↦, \\A ∀ \\forall, \\E ∃ \\exists, \\AA, \\EE';

const types: ReadonlyMap<string, string> = new Map([
  ...spellingsIn(fixed),
  ...[...operators].map(([spelling, { name }]) => [spelling, name] as const),
]);

/** The types of all else but names, by their first character. */
const kinds: ReadonlyMap<string | undefined, string> = new Map(
  spellingsIn('string ", step <, number \\, rule -, ==== ='),
);

/** Of several signs, the longest counts. */
const anySign = [...types.keys()]
  .filter((type) => /^\W/.test(type))
  .toSorted((one, other) => other.length - one.length)
  .map((sign) => sign.replaceAll(/[^\w\s]/g, '\\$&'))
  .join('|');

/** Blanks, the beginning of a comment, or a token. `WF_vars` and `SF_vars` are two tokens each. */
const pieces = new RegExp(
  [
    String.raw`([ \t\r\n]+)|(\(\*|\\\*[^\r\n]*)|"(?:[^"\\\r\n]|\\["\\tnfr])*"|[WS]F_|_(?=_*\b)|\d+\.\d+|\w+|[ℕℤℝ]|@(?!@)`,
    String.raw`\\[oO][0-7]+|\\[bB][01]+|\\[hH][\dA-Fa-f]+|<(?:\d+|[*+])>(?:\w*\.*|[*-]\.*)|-{4,}|={4,}|${anySign}`,
  ].join('|'),
  'y',
);

/** Takes the first module of a text apart: `---- MODULE` begins it, and the `====` that belongs to it ends it. */
export function sourceOf(text: string, file: string): Source {
  const tokens: Token[] = [];
  let [at, line, lineStart, indent, depth] = [0, 1, 0, 1, 0];
  let above: string[] = [];
  const goTo = (end: number): void => {
    for (; at < end; at++) {
      const code = text.charCodeAt(at);
      if (code === 10 || (code === 13 && text.charCodeAt(at + 1) !== 10)) {
        line += 1;
        lineStart = at + 1;
        indent = 1;
      } else indent = code === 9 ? ((indent - 1) | 7) + 2 : indent + 1;
    }
  };
  const add = (type: string, written: string): void => {
    tokens.push({ type, text: written, start: at, line, column: at - lineStart + 1, indent, above });
    above = [];
    goTo(at + written.length);
  };
  goTo(/-{4,}[ \t]*MODULE\b/.exec(text)?.index ?? text.length);
  let code = blank(text.slice(0, at));
  while (at < text.length) {
    pieces.lastIndex = at;
    const [piece, blanks, opening] = pieces.exec(text) ?? [];
    const end = opening === '(*' ? endOfComment(text, at) : at + (piece ?? '').length;
    if (piece === undefined || end === undefined) {
      throw new InputError('tla-syntax', whyUnreadable(text, at), { file, line, column: at - lineStart + 1 });
    }
    const written = text.slice(at, end);
    code += opening === undefined ? written : blank(written);
    if (opening !== undefined) {
      // A remark at the end of a line of code belongs to that code.
      if (tokens.at(-1)?.line !== line && !/^\(\*+\)$/.test(written)) above.push(written);
    } else if (blanks !== undefined) {
      if ((blanks.match(lineEnd) ?? []).length > 1) above = [];
    } else {
      const type = types.get(piece) ?? kinds.get(piece[0]) ?? (/^[\d.]+$/.test(piece) ? 'number' : 'name');
      if (type === 'MODULE' && tokens.at(-1)?.type === 'rule') depth += 1;
      add(type, piece);
      if (type === '====' && --depth === 0) break;
    }
    goTo(end);
  }
  add('end', '');
  return { file, text, code: code + blank(text.slice(at)), tokens };
}

function whyUnreadable(text: string, at: number): string {
  const character = String.fromCodePoint(text.codePointAt(at) as number);
  if (character === '(') return 'the comment that begins here has no end';
  if (character === '"')
    return 'the string that begins here has no end in its line, or a `\\` that means nothing';
  return /[!-~]/.test(character) ? `\`${character}\` means nothing in TLA+` : foreignCharacter(character);
}

function blank(text: string): string {
  return text.replaceAll(/[^\t\r\n]/g, ' ');
}

/** The prose of the comments above a token, without their frames. */
export function documentationOf({ above }: Token): string {
  const prose = above.map((comment) => {
    const lines = comment.split(lineEnd).map((line) => line.trim().replaceAll(frames, '').trim());
    return lines.join('\n').trim();
  });
  return prose.join('\n').trim();
}

const frames = /^\(\*+\)$|^\(\*+|^\\\*|\*+\)$/g;
