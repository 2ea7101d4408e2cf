import { writeFileSync } from 'node:fs';
import { checkTranscription } from '@synod/conformance';
import { compareFormulas } from '@synod/formula-comparison/internal';
import { afterAll, describe, expect, it } from 'vitest';
import { compare } from './compare.js';
import { transcribeShop } from './shop.js';

const shop = await transcribeShop('{a, b}', afterAll);

/** Pairs of a text and its replacement. */
function edit(...changes: readonly string[]) {
  let text = shop.code;
  for (let i = 0; i < changes.length; i += 2) {
    expect(text).toContain(changes[i]);
    text = text.replace(changes[i], () => changes[i + 1]);
  }
  return text;
}

const lineOf = (text: string) => shop.code.slice(0, shop.code.indexOf(text)).split('\n').length;
const forAll = 'if (!forAll(k.Client, (c) => at(s.owed, c) > 0)) return;';
const price = "return kind === 'tea' ? 1 : kind === 'cake' ? 2 : 0;";
const order = 'Append<ClientKindRecord>(s.queue, { client: c, kind })';

it('unedited code is the same formula', () => {
  expect(shop.report.formulas).toMatchObject({ same: 12, differences: [], unproven: [] });
  expect(shop.report.text).toMatch(
    /not checked: the order in which CHOOSE .*\nAll 12 definitions are the same/,
  );
});

describe('a wrong edit is reported at its line, for its definition', () => {
  it.each([
    ['Shop!Close', '!equal(s.served, k.Client)', 's.served.size !== 2'],
    ['Shop!Close', '!equal(s.served, k.Client)', 's.served !== k.Client'],
    ['Shop!Order', 'Len(s.queue) >= k.Max', 'Len(s.queue) >= 2'],
    ['Shop!Order', order, '[{ client: c, kind }, ...s.queue]'],
    ['Shop!Serve', 'Tail(s.queue)', 's.queue.slice(0, -1)'],
    ['Shop!Serve', 'Head(s.queue).client)', 's.queue[1].client)'],
    ['Shop!Serve', 'equal(s.queue, [])', 's.queue === []'],
    ['Shop!Serve', '{ ...s.till, sales:', '{ ...s.till, sold:'],
    ['Shop!Sum', 'at(f, c) + Sum', 'at(f, c) - Sum'],
    ['Shop!Sum', 'at(f, c) + Sum', 'f[c] + Sum'],
    ['Shop!Price', '? 2 : 0', '? 2 : 1'],
    ['Shop!Bounded', '<= 2 *', '<= 3 *'],
    ['Shop!Next', "'Order', { c, kind }", "'Order', { kind, c }"],
    ['Shop!Next', "steps('Serve'", "steps('Close'"],
    ['Shop!T', 'count: s.till.sales', 'count: s.served.size'],
    ['Shop!T', 'Limit: k.Client.size', 'Limit: k.Client.size + 1'],
    ['Shop', 'k.Max > 0', 'k.Max >= 0'],
    ['Shop', "variables: ['queue', ", 'variables: ['],
  ])('%s: %s to %s', (definition, before, after) => {
    const { differences } = shop.formulasOf(edit(before, after));
    expect(differences[0]).toMatchObject({ definition, code: { line: lineOf(before) } });
    expect(differences.filter((other) => other.definition !== definition)).toEqual([]);
    expect(differences[0].spec.file).toMatch(/Shop\.tla$/);
  });

  it('in the abstract specification', () => {
    const weaker = shop.files[1].text.replace('s.count >= k.Limit', 's.count > k.Limit');
    expect(shop.formulasOf(weaker, 'Tally.ts').differences).toMatchObject([{ definition: 'Tally!Next' }]);
  });
});

it.each([
  ['an index', 'Head(s.queue).client)', 's.queue[0].client)'],
  ['slice', 'Tail(s.queue)', 's.queue.slice(1)'],
  ['length', 'equal(s.queue, [])', 's.queue.length === 0', 'Len(s.queue) >=', 's.queue.length >='],
  ['let', 'const c = CHOOSE', 'let c = CHOOSE'],
  ['a filter', 'excluding(S, c)', 'S.filter((other) => other !== c)'],
  [
    'a spread',
    order,
    '[...s.queue, { kind, client: c }]',
    'including(s.served, ',
    'set([...s.served, ',
    'client),',
    'client]),',
  ],
  [
    'a pattern',
    'if (equal(s.queue, [])) return;',
    'if (s.queue.length < 1) return; const [, ...rest] = s.queue;',
    'Tail(s.queue)',
    'rest',
  ],
  ['a method', forAll, 'if ([...k.Client].some((c) => at(s.owed, c) <= 0)) return;'],
  ['a search', forAll, 'for (const c of k.Client) if (at(s.owed, c) < 1) return;'],
  ['a switch', price, "switch (kind) { case 'cake': return 2; case 'tea': return 1; default: return 0; }"],
  ['early returns', price, "if (kind === 'tea') return 1; if (kind !== 'cake') return 0; return 2;"],
  [
    'a guard in a loop',
    'difference(k.Client, union(s.served, Waiting(s)))) {',
    'k.Client) { if (s.served.has(c) || Waiting(s).has(c)) continue;',
  ],
  [
    'a conditional field',
    'if (s.till.open) {',
    'yield { ...s, till: s.till.open ? { ...s.till, open: false } : s.till }; return; {',
    '} else {',
    '} {',
  ],
  [
    'other parameters',
    'Sum(f: TlaFunction<Client, number>,\n  S: TlaSet<Client>)',
    'Sum(f, S, unused)',
    'S, c))',
    'S, c), unused)',
    'k.Client) <=',
    'k.Client, 0) <=',
  ],
])('%s keeps the formula', (_, ...changes) => {
  expect(shop.formulasOf(edit(...changes))).toMatchObject({ differences: [], unproven: [] });
});

it.each([
  ['at(f, c) + Sum', 'at(f, c) % 9 + Sum', 'write mod(a, b)'],
  ['const c = CHOOSE(S, (c2) => true);', 'let c; for (c of S) break;', 'write const'],
  ['Tail(s.queue)', 's.queue.toSpliced(0, 1)', 'write the operator of synod/tla'],
  ['served: set([])', 'served: new Set()', 'write set([…])'],
  ['Order(k, s, c, kind));', 'Order(k, s, c, kind)); return;', 'write continue'],
  ['export const Shop', "import 'node:fs';\nexport const Shop", 'import only Synod'],
])('what is not understood says what to write: %s to %s', (before, after, advice) => {
  expect(shop.formulasOf(edit(before, after)).differences).toMatchObject([
    { note: expect.stringContaining(advice) },
  ]);
});

it.each([
  ["tlcOrder(['a', 'b'", "tlcOrder(['b', 'a'", 'may not choose as TLC does'],
  ["tlcOrder(['a', 'b'", "tlcOrder(['b'", 'may not choose as TLC does'],
  ['const c = CHOOSE', 'const first = at(f, 1); const c = CHOOSE', 'may fail'],
])('%s to %s is neither the same nor different', (before, after, note) => {
  expect(shop.formulasOf(edit(before, after))).toMatchObject({
    differences: [],
    unproven: [{ note: expect.stringContaining(note) }],
  });
});

it('TLA+ that cannot be read as a formula is neither the same nor different', () => {
  const config = { ...shop.sides.config, specification: 'Missing' };
  expect(compareFormulas([{ ...shop.sides, config }])).toMatchObject({
    differences: [],
    unproven: [{ note: expect.stringContaining('Missing') }],
  });
});

describe('the verdict', () => {
  const source = shop.source.replace(/Shop\.ts$/, 'Edited.ts');
  const check = (text: string, ...allow: `different-formula ${string}`[]) => {
    writeFileSync(source, text);
    return checkTranscription(shop.loaded(text), shop.file, { source, allow });
  };
  const forTwo = ['!equal(s.served, k.Client)', 's.served.size !== 2'];

  it('is a doubt with both lines, if the model shows no difference', async () => {
    const { verdict, text } = await check(edit(...forTwo));
    expect(verdict).toBe('could not tell');
    expect(text).toMatch(
      /Edited\.ts:\d+ +if \(s\.served\.size !== 2\) return;\n.*Shop\.tla:28 +Close == \/\\ served = Client/,
    );
    expect(text).toContain("allow: ['different-formula Shop!Close']");
  });

  it('is a violation that starts with the line, if the model confirms it', async () => {
    const { verdict, text } = await check(edit('? 2 : 0', '? 1 : 0'));
    expect([verdict, text.split('\n')[0]]).toEqual([
      'diverges',
      'Shop!Price is not the same formula as its TLA+:',
    ]);
  });

  it('accepts an allowed definition, but no other', async () => {
    const allowed = 'different-formula Shop!Close';
    expect((await check(edit(...forTwo), allowed)).verdict).toBe('conforms');
    const caller = edit(...forTwo, "yield* steps('Close'", "if (k.Max < 9) yield* steps('Close'");
    expect((await check(caller, allowed)).notCompared).toEqual([
      expect.stringContaining('formula Shop!Next'),
    ]);
    const callee = edit('queue: Tail(s.queue)', 'queue: s.queue.toSpliced(0, 1)', '? 2 : 0', '? 2 : 1');
    expect((await check(callee, 'different-formula Shop!Serve')).notCompared).toEqual([
      expect.stringContaining('formula Shop!Price'),
    ]);
  });

  it('holds only for the model, without the source', async () => {
    const { verdict, text } = await shop.edited('!equal(s.served, k.Client)', 's.served.size !== 2');
    expect([verdict, text]).toEqual([
      'conforms',
      expect.stringMatching(/not checked: the formulas: .* only for this model/),
    ]);
  });
});

it('TLA+ without a translation is outside the scope, and hides no other difference', async () => {
  const M = String.raw`---- MODULE M ----
EXTENDS Naturals
VARIABLE x
Init == x = 0
Set[n \in 0..1] == x' = n
Jump == Set[1]
Reset == x = 1 /\ x' = 0
Next == Jump \/ Reset
====`;
  const { report, code, formulasOf } = await compare({ M }, 'INIT Init NEXT Next');
  expect([report.verdict, report.text]).toEqual(['conforms', expect.stringContaining('has no translation')]);
  expect(
    formulasOf(code.replace('x: 0,\n  };', 'x: 2,\n  };').replace('s.x !== 1', 's.x < 1')).differences.at(-1)
      ?.definition,
  ).toBe('M!Reset');
});

describe('a fault that shows only for other constants', () => {
  const formulas = async (definitions: string, before: RegExp, after: string, cfg = '') => {
    const M = `---- MODULE M ----\nEXTENDS Naturals, Sequences\nCONSTANTS Nil, N\nVARIABLES x, y\n${definitions}
Init == x = 0 /\\ y = <<>>\nNext == x < N /\\ x' = x + 1 /\\ y' = <<F>>\n====`;
    const { code, report, formulasOf } = await compare(
      { M },
      `CONSTANTS Nil = Nil N = 2 ${cfg} INIT Init NEXT Next CHECK_DEADLOCK FALSE`,
    );
    expect([report.formulas?.differences, report.formulas?.unproven]).toEqual([[], []]);
    expect(code).toMatch(before);
    return formulasOf(code.replace(before, after));
  };

  it.each([
    [
      'a copy of Nil',
      'G == IF x < 3 THEN [v |-> x] ELSE Nil\nF == G',
      /return (G\(k, s\))/,
      'return { ...$1 }',
    ],
    [
      'a negative end',
      'P == IF x < 3 THEN <<1>> ELSE <<>>\nF == SubSeq(<<7, 8>>, 1, Len(P) - 1)',
      /SubSeq<.*;/,
      '[7, 8].slice(0, P(s).length - 1);',
    ],
    [
      'an empty string',
      'G == IF x < 3 THEN "a" ELSE ""\nF == Len(G) = 0',
      /Len\(G\(s\)\) === 0/,
      'equal(G(s), [])',
    ],
    ['an ignored parameter', 'Add(a, b) == a + b\nF == Add(x, 1)', /return a \+ b/, 'return a + 1'],
    [
      '=== on a record or Nil',
      'G(n) == IF n < 3 THEN Nil ELSE <<n>>\nF == G(x) = G(N)',
      /equal\((G\(k, s.x\)), (G\(k, k.N\))\)/,
      '$1 === $2',
    ],
  ])('is not the same formula: %s', async (_, definitions, before, after) => {
    const { differences, unproven } = await formulas(definitions, before, after);
    expect([...differences, ...unproven]).toHaveLength(1);
  });

  it("is a difference: an override's value in place of its constant", async () => {
    const { differences } = await formulas(
      'Lim == 10\nF == x + Lim',
      /k\.Lim([^]*)Lim: integer/,
      '1$1',
      'Lim = 1',
    );
    expect(differences).toMatchObject([{ definition: 'M!F' }]);
  });

  it('belongs to its own instance, and to a function that the generator has renamed', async () => {
    const A = '---- MODULE A ----\nEXTENDS Naturals\nCONSTANT C\nG(n) == n + C\n====';
    const M = `---- MODULE M ----\nVARIABLE x\nI == INSTANCE A WITH C <- 1\nJ == INSTANCE A WITH C <- 2\nInit == x = 0
Step == x = 0 /\\ x' = I!G(x) /\\ J!G(x) # 0\nNext == Step\n====`;
    const { code, formulasOf } = await compare({ M, A }, 'INIT Init NEXT Next CHECK_DEADLOCK FALSE');
    const { differences } = formulasOf(code.replace('n + 2', 'n + 3').replace('s.x !== 0', 's.x > 0'));
    expect(differences.map(({ definition }) => definition).toSorted()).toEqual(['M!J!G', 'M!Step']);
  });
});

it('a specification without definitions is the same formula', async () => {
  const M = "---- MODULE M ----\nVARIABLE x\nSpec == x = 0 /\\ [][x' = 1]_x\n====";
  expect((await compare({ M }, 'SPECIFICATION Spec')).report.verdict).toBe('conforms');
});

it('an overridden operator is named as a limit of the pass', async () => {
  const M =
    "---- MODULE M ----\nCONSTANT Op(_)\nVARIABLE x\nA(n) == n\nInit == x = 0\nNext == x' = Op(1)\n====";
  const { report } = await compare({ M }, 'CONSTANT Op <- A INIT Init NEXT Next');
  expect(report.text).toContain('not checked: the override Op <- A');
});
