import { parseConfig } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import { compileModel, exploreEngine, loadModules } from '../src/index.js';

/** The outcome and the counts for a module T with these units. */
async function explored(
  units: string,
  cfg: string,
  others: Readonly<Record<string, string>> = {},
): Promise<unknown> {
  const text = `---- MODULE T ----\nEXTENDS Integers, Sequences, FiniteSets, TLC\n${units}\n====`;
  const texts: Readonly<Record<string, string>> = { T: text, ...others };
  const modules = await loadModules('T', (name) => Promise.resolve(texts[name]));
  const config = parseConfig(cfg, 'T.cfg');
  const { engine } = compileModel({ modules, root: 'T', config });
  const { ending, distinct, generated, depth } = await exploreEngine(engine);
  return [ending.type, distinct, generated, depth];
}

const counting = `Init == x = 0
Next == x < 3 /\\ x' = x + 1`;

describe('idioms from third-party specifications give the same state counts as TLC', () => {
  it('an unbounded CHOOSE that the cfg file replaces with a model value', async () => {
    const other = '---- MODULE O ----\nCONSTANT S, Gone\nVARIABLE w\nIsGone == w = Gone\n====';
    const units = `CONSTANT S
Gone == CHOOSE v : v \\notin S
Lost == CHOOSE <<v, w>> : v \\notin S
VARIABLE x
O == INSTANCE O WITH w <- x
${counting}
Here == ~O!IsGone`;
    const cfg = 'CONSTANTS S = {a, b}\nGone = Gone\nLost = Lost\nINIT Init\nNEXT Next\nINVARIANT Here\n';
    expect(await explored(units, `${cfg}CHECK_DEADLOCK FALSE`, { O: other })).toEqual(['complete', 4, 4, 4]);
  });

  it('Nat overridden by a definition that comes after an ASSUME that uses Nat', async () => {
    const units = `CONSTANT Max
ASSUME Max \\in Nat
Few == 0..Max
VARIABLE x
Init == x \\in Nat
Next == x' \\in Nat /\\ x' > x`;
    const cfg = 'CONSTANTS Max = 2\nNat <- Few\nINIT Init\nNEXT Next\nCHECK_DEADLOCK FALSE';
    expect(await explored(units, cfg)).toEqual(['complete', 3, 6, 1]);
  });

  it('a name that several modules define, or that is substituted in an INSTANCE', async () => {
    const others = {
      F: '---- MODULE F ----\nLOCAL INSTANCE Naturals\nUp(a) == a + 1\n====',
      G: '---- MODULE G ----\nCONSTANT N\nUp(b) == N\nTop == N\n====',
      H: '---- MODULE H ----\nEXTENDS F\nUpper(a) == Up(Up(a))\n====',
    };
    const units = `N == 3
INSTANCE F
INSTANCE H
INSTANCE G WITH N <- N
VARIABLE x
Init == x = 0
Next == x < Top /\\ x' \\in {Up(x), Upper(x)}`;
    const cfg = 'INIT Init\nNEXT Next\nCHECK_DEADLOCK FALSE';
    expect(await explored(units, cfg, others)).toEqual(['complete', 5, 7, 3]);
  });

  it('a variable that holds a model value, a function, a sequence, a record and a set in turn', async () => {
    const units = `CONSTANTS p, q, none
VARIABLES t, pc
Init == t = none /\\ pc = 0
Next == \\/ pc = 0 /\\ t' \\in [{p, q} -> 0..1] /\\ pc' = 1
        \\/ pc = 1 /\\ t[p] = 0 /\\ t' = [t EXCEPT ![p] = 1] /\\ pc' = 1
        \\/ pc = 1 /\\ (\\A e \\in DOMAIN t : t[e] = 1) /\\ t' = <<p, q>> /\\ pc' = 2
        \\/ pc = 2 /\\ t # <<>> /\\ t' = Tail(t) /\\ pc' = 2
        \\/ pc = 2 /\\ Len(t) < 2 /\\ t' = Append(t, p) /\\ pc' = 2
        \\/ pc = 2 /\\ t = <<>> /\\ t' = [a |-> {}, b |-> 1] /\\ pc' = 3
        \\/ pc = 3 /\\ t.b < 3 /\\ t' = [t EXCEPT !.a = @ \\cup {t.b}, !.b = @ + 1] /\\ pc' = 3
        \\/ pc = 3 /\\ t.b = 3 /\\ t' = UNION {t.a, {7}} /\\ pc' = 4
        \\/ pc = 4 /\\ Cardinality(t) > 1 /\\ (\\E e \\in t: t' = {f \\in t : f # e}) /\\ pc' = 4
        \\/ pc = 4 /\\ t \\subseteq {7} /\\ t' = none /\\ pc' = 0`;
    const cfg = 'CONSTANTS p = p q = q none = none\nINIT Init\nNEXT Next\nCHECK_DEADLOCK FALSE';
    expect(await explored(units, cfg)).toEqual(['complete', 21, 30, 11]);
  });

  it('a variable that is enumerated only in the states where it is a set', async () => {
    const units = `CONSTANTS p, q, none
VARIABLES t, pc
Init == t = none /\\ pc = 0
Next == \\/ pc = 0 /\\ t' = {p, q} /\\ pc' = 1
        \\/ /\\ pc = 1
           /\\ IF t # {} THEN \\E j \\in t : t' = t \\ {j} /\\ pc' = 1 ELSE pc' = 0 /\\ t' = none`;
    const cfg = 'CONSTANTS p = p q = q none = none\nINIT Init\nNEXT Next';
    expect(await explored(units, cfg)).toEqual(['complete', 5, 7, 4]);
  });

  it('a name that the cfg file overrides both in the root and in an instantiated module', async () => {
    const other = '---- MODULE O ----\nEXTENDS Naturals\nLast == 9\nIsLast(a) == a = Last\n====';
    const units = `O == INSTANCE O
Last == 8
Two == 2
Three == 3
VARIABLE x
Init == x = 0
Next == ~O!IsLast(x) /\\ x' \\in {x + 1, Last}`;
    const cfg = 'CONSTANTS Last <- Two Last <- [O] Three\nINIT Init\nNEXT Next\nCHECK_DEADLOCK FALSE';
    expect(await explored(units, cfg, { O: other })).toEqual(['complete', 4, 6, 3]);
  });

  it('UNCHANGED of an empty tuple in a property', async () => {
    const units = `VARIABLE x
${counting}
P == [][x' = x + 1 /\\ UNCHANGED <<>>]_x
Same == [][\\/ x' > 2 \\/ ~(UNCHANGED <<>> /\\ x > 5)]_x`;
    const cfg = 'INIT Init\nNEXT Next\nPROPERTY P Same\nCHECK_DEADLOCK FALSE';
    expect(await explored(units, cfg)).toEqual(['complete', 4, 4, 4]);
  });

  it('membership in a UNION of infinite or large sets', async () => {
    const units = `CONSTANT Null
VARIABLES x, f
Fields == [slots : UNION {[0..1 -> Int \\cup {Null}]}, names : UNION {[0..1 -> SUBSET (1..12)]}]
Lists == UNION {[1..n -> 1..9] : n \\in 0..4}
Init == x = <<>> /\\ f = [slots |-> [i \\in 0..1 |-> Null], names |-> [i \\in 0..1 |-> {}]]
Next == \\/ \\E i \\in 0..1 : f' = [f EXCEPT !.slots[i] = i - 5, !.names[i] = @ \\cup {i + 1}] /\\ x' = x
        \\/ Len(x) < 4 /\\ x' = Append(x, 5) /\\ f' = f
TypeOK == f \\in Fields /\\ x \\in Lists`;
    const cfg = 'CONSTANT Null = Null\nINIT Init\nNEXT Next\nINVARIANT TypeOK\nCHECK_DEADLOCK FALSE';
    expect(await explored(units, cfg)).toEqual(['complete', 20, 57, 7]);
  });
});

it('membership in a union of sets of different kinds tests the enumerated set first, as in TLC', async () => {
  const units = `R == [id : 0..1, e : 0..1]
VARIABLE x
Init == x = -1
Next == x' = x
TypeOK == x \\in R \\union {-1}`;
  const cfg = 'INIT Init\nNEXT Next\nCHECK_DEADLOCK FALSE\nINVARIANT TypeOK';
  expect(await explored(units, cfg)).toEqual(['complete', 1, 2, 1]);
});

describe('the generated count is the same as in TLC', () => {
  it('when an invariant is violated', async () => {
    const units = `VARIABLES x, s
Init == x = 0 /\\ s = {}
Next == \\/ \\E i \\in 1..4 : s' = s \\cup {i} /\\ x' = Cardinality(s')
        \\/ \\E i \\in s : s' = s \\ {i} /\\ x' \\in {x, 0}
Inv == ~({1, 3} \\subseteq s /\\ x = 3)`;
    expect(await explored(units, 'INIT Init\nNEXT Next\nINVARIANT Inv')).toEqual(['invariant', 13, 32, 4]);
  });

  it('when a constant definition, which is evaluated once, contains an existential quantifier', async () => {
    const units = `Some(n) == \\E q \\in {1, 2, 3} : q > n
Known == Some(0)
VARIABLE x
Init == Known /\\ x = 0
Next == x < 2 /\\ (x = 0 \\/ Known) /\\ (x = 1 \\/ Some(0)) /\\ x' = x + 1`;
    expect(await explored(units, 'INIT Init\nNEXT Next\nCHECK_DEADLOCK FALSE')).toEqual([
      'complete',
      3,
      11,
      3,
    ]);
  });
});

describe('on a failure, the result is the same as in TLC', () => {
  it('for a violation and an evaluation error, whichever comes first', async () => {
    const units = (next: string): string => `VARIABLE x
Init == x = "a"
Next == ${next}
Inv == x = "a"`;
    const cfg = 'INIT Init\nNEXT Next\nINVARIANT Inv';
    const [up, failing] = [`x' = "b"`, "x' = x + 1"];
    expect(await explored(units(`${up} \\/ ${failing}`), cfg)).toEqual(['invariant', 2, 2, 2]);
    expect(await explored(units(`TRUE /\\ (${up} \\/ ${failing})`), cfg)).toEqual(['invariant', 2, 2, 2]);
    expect(await explored(units(`${up} \\/ (Assert(FALSE, "") /\\ x' = x)`), cfg)).toEqual([
      'invariant',
      2,
      2,
      2,
    ]);
    expect(await explored(units(`${failing} \\/ ${up}`), cfg)).toEqual(['error', 1, 1, 1]);
  });

  it('for the depth, which is the level of the last state found', async () => {
    const units = `VARIABLE x
Init == x = 0
Next == \\/ x = 0 /\\ x' \\in {1, 2}
        \\/ x = 1 /\\ x' \\in {0, 3}
        \\/ x = 3 /\\ x' = 4
Up == [][x' > x]_x
Low == x < 4
Four == x # 4`;
    const cfg = 'INIT Init\nNEXT Next\n';
    expect(await explored(units, cfg)).toEqual(['deadlock', 4, 5, 3]);
    expect(await explored(units, `${cfg}PROPERTY Up`)).toEqual(['property', 3, 4, 2]);
    const cut = `${cfg}CHECK_DEADLOCK FALSE\nINVARIANT Low\nCONSTRAINT Four`;
    expect(await explored(units, cut)).toEqual(['invariant', 4, 6, 3]);
  });
});

it('an EXCEPT outside the domain still generates a state', async () => {
  const units = `VARIABLES f, n
Init == f = [i \\in 3..5 |-> 0] /\\ n = 2
Next == n < 7 /\\ n' = n + 1 /\\ f' = [f EXCEPT ![n] = n]`;
  expect(await explored(units, 'INIT Init\nNEXT Next\nCHECK_DEADLOCK FALSE')).toEqual(['complete', 6, 6, 6]);
});

it.each(['{i \\in Nat : i < 3} = {0, x, 2}', '[Nat -> {x}] = {}', '<<x>> \\in [Nat -> {1}]'])(
  'an invariant that needs to enumerate an infinite set is an error, not a violation: %s',
  async (invariant) => {
    const units = `VARIABLE x\nInit == x = 1\nNext == x' = 3 - x\nInv == ${invariant}`;
    expect(await explored(units, 'INIT Init\nNEXT Next\nINVARIANT Inv')).toEqual(['error', 1, 1, 1]);
  },
);

it('an INSTANCE may import names again that EXTENDS has already imported', async () => {
  const other = '---- MODULE O ----\nEXTENDS Integers\nVARIABLE x\nIsSmall == x \\in 0..9\n====';
  const units = `Few == 0..3
VARIABLE x
INSTANCE O
Init == x \\in Few
Next == x' = x /\\ IsSmall`;
  const cfg = 'INIT Init\nNEXT Next\nINVARIANT IsSmall\n';
  expect(await explored(units, cfg, { O: other })).toEqual(['complete', 4, 8, 1]);
});

it('the cfg file may override a constant operator of an INSTANCE with an action', async () => {
  const other = `---- MODULE O ----
EXTENDS Integers
CONSTANT Count(_, _)
VARIABLE x
Go == x < 3 /\\ Count(x, x')
====`;
  const units = `CONSTANT Count(_, _)
VARIABLES x, last
CountImpl(from, to) == to = from + 1 /\\ last' = from
O == INSTANCE O
Init == x = 0 /\\ last = 0
Next == O!Go`;
  const cfg = 'CONSTANT Count <- CountImpl\nINIT Init\nNEXT Next\nCHECK_DEADLOCK FALSE';
  expect(await explored(units, cfg, { O: other })).toEqual(['complete', 4, 4, 4]);
});
