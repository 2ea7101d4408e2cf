import { join } from 'node:path';
import { writeFiles } from '@synod/testing';
import { describe, expect, it } from 'vitest';
import { checkModel } from '../src/index.js';

/** The verdict on the module M, or the error. */
async function check(
  bodies: Record<string, string>,
  cfg = '',
  libraries: readonly string[] = [],
): Promise<string> {
  const files = Object.entries(bodies).map(([path, body]) => [
    `${path}.tla`,
    `---- MODULE ${path.split('/').at(-1)} ----\n${body}\n====\n`,
  ]);
  const dir = writeFiles({ ...Object.fromEntries(files), 'M.cfg': `${cfg}\nCHECK_DEADLOCK FALSE` });
  return checkModel(join(dir, 'M.tla'), { libraries: libraries.map((path) => join(dir, path)) }).then(
    ({ verdict, message }) => (verdict === 'inconclusive' ? message : verdict),
    (error: Error) => error.message,
  );
}

it.each([
  String.raw`Cardinality(SUBSET 1..3) = 8`,
  String.raw`Cardinality(SUBSET 1..1 + 1) = 4`,
  String.raw`SUBSET {1} \X {2} = {{}, {<<1, 2>>}}`,
  String.raw`UNION SUBSET 1..3 = 1..3`,
  String.raw`SUBSET DOMAIN <<1>> = {{}, {1}}`,
  String.raw`DOMAIN <<5>> \o <<6>> = 1..2`,
  String.raw`SUBSET 1..2 \ {{}} = {{1}, {2}, {1, 2}}`,
  String.raw`SUBSET {1} \cup {{2}} = {{}, {1}, {2}}`,
  String.raw`UNION {{1}} \cup {2} = 1..2 /\ DOMAIN <<1>> \cup {2} = 1..2`,
  String.raw`(SUBSET {1}) \X {2} = {<<{}, 2>>, <<{1}, 2>>}`,
  String.raw`IsFiniteSet(Seq({})) /\ IsFiniteSet(Seq(1..0)) /\ ~IsFiniteSet(Seq({1})) /\ ~IsFiniteSet(Seq(Seq({})))`,
  String.raw`Cardinality(Seq({})) = 1 /\ Seq({}) = {<<>>} /\ {s \in Seq({}) : TRUE} = {<<>>}`,
  String.raw`(\A s \in Seq({}) : Len(s) = 0) /\ <<1>> \notin Seq({}) /\ Cardinality(SUBSET Seq({})) = 2`,
  String.raw`Cardinality([1..2 -> Seq({})]) = 1 /\ Cardinality([Seq({}) -> 1..2]) = 2`,
  String.raw`[s \in Seq({}) |-> 1] \in [{<<>>} -> {1}] /\ IsFiniteSet(Seq({}) \cup {<<1>>})`,
])('%s', async (formula) => {
  expect(await check({ M: `EXTENDS Naturals, Sequences, FiniteSets\nASSUME ${formula}` })).toBe('holds');
});

describe('a primed @ is the entry in the next state', () => {
  const cfg = 'INIT Init NEXT Next INVARIANT Inv';
  const model = (value: string, invariant: string): Record<string, string> => ({
    M: String.raw`EXTENDS Naturals VARIABLES n, g
After(v) == v'
Via(v) == After(v)
Put(f) == [f EXCEPT !.a = @']
Init == n = 0 /\ g = [a |-> 0]
Next == n < 2 /\ n' = n + 1 /\ g' = ${value}
Inv == n > 0 => ${invariant}`,
  });
  it.each([
    "[[a |-> n] EXCEPT !.a = @']",
    "[[a |-> n] EXCEPT !.a = (@ + 1)' - 1]",
    "[[a |-> n] EXCEPT !.a = 2 * @' - @ - 1]",
    '[[a |-> n] EXCEPT !.a = Via(@)]',
    "[[a |-> n] EXCEPT !.a = LET old == @ IN old']",
    "[[a |-> 7] EXCEPT !.a = n, !.a = @']",
    "[<<[a |-> n]>> EXCEPT ![1] = [@ EXCEPT !.a = @']][1]",
    "[<<[a |-> n]>> EXCEPT ![1].a = @'][1]",
    '[[a |-> n] EXCEPT !.a = IF UNCHANGED @ THEN @ ELSE @ + 1]',
    'Put([a |-> n])',
  ])('%s', async (value) => {
    expect(await check(model(value, 'g.a < n'), cfg)).toBe('violated');
    expect(await check(model(value, 'g.a = n'), cfg)).toBe('holds');
  });

  it('cannot be primed twice', async () => {
    expect(await check(model("[[a |-> n'] EXCEPT !.a = @']", 'g.a = n'), cfg)).toContain('action');
  });
});

describe("one of Synod's own modules", () => {
  const cfg = String.raw`CONSTANTS Value = {x, y} SPECIFICATION Spec INVARIANT One`;
  const M = 'EXTENDS Consensus, FiniteSets, Naturals\nOne == Cardinality(chosen) <= 1';
  const own = String.raw`CONSTANT Value VARIABLE chosen
Spec == chosen = {} /\ [][\E v \in Value : chosen' = chosen \cup {v}]_chosen`;
  const asking = (names: string): string => `\\* synod: bundled ${names}\n${cfg}`;
  const voting = `${M}\nV == INSTANCE Voting WITH votes <- 0, maxBal <- 0, Acceptor <- {}, Quorum <- {}`;
  const remedy = 'add "\\* synod: bundled Consensus" to the cfg file';
  it.each([
    ['does not replace a missing one', { M, 'lib/Consensus': own }, cfg, [], remedy],
    ['is used on request', { M }, asking('Log, Consensus'), [], 'holds'],
    ['is not used because another needs it', { M: voting }, asking('Voting'), [], remedy],
    ['yields to a library', { M, 'lib/Consensus': own }, asking('Consensus'), ['lib'], 'violated'],
    ["yields to the user's", { M, Consensus: own }, asking('Consensus'), [], 'violated'],
  ])('%s', async (_, bodies, config, libraries, expected) => {
    expect(await check(bodies, config, libraries)).toContain(expected);
  });
});

describe('a name that two modules define', () => {
  const error = 'A and B define `Small` differently';
  it.each([
    ['Small == n < 3', 'Small == n < 2', 'Small', error],
    ['Small == n < 3', 'Small == n < 2', 'Outer', error],
    ['LOCAL K == 3 Small == n < K', 'LOCAL K == 2 Small == n < K', 'Small', error],
    ['LOCAL K == 3 Small == n < K', 'LOCAL K == 3 Small == (n  < K)', 'Small', 'holds'],
    ['Small == n < 3 Inner == Small', 'Small == n < 2', 'Inner', 'holds'],
    ['Small(k) == n < k', 'Small(k) == n > k', 'Applied', error],
    ['Small == n < 3', 'LOCAL Small == n < 2', 'Outer', 'holds'],
  ])('%s, and %s, for %s', async (a, b, invariant, expected) => {
    const Base = "EXTENDS Naturals VARIABLE n Init == n = 0 Next == n < 2 /\\ n' = n + 1";
    const bodies = { Base, A: `EXTENDS Base\n${a}`, B: `EXTENDS Base\n${b}`, Both: 'EXTENDS A, B' };
    const cfg = `INIT Init NEXT Next INVARIANT ${invariant}`;
    const M = `EXTENDS Both\n${invariant === 'Applied' ? 'Applied == Small(3)' : 'Outer == Small'}`;
    expect(await check({ ...bodies, M }, cfg)).toContain(expected);
  });

  it.each([
    ['EXTENDS Both\nTHEOREM Spec => []Small', error],
    ['EXTENDS Both\nTHEOREM Spec => [](n < 2)', 'violated'],
    ['EXTENDS Both\nTHEOREM ASSUME NEW k \\in {1} PROVE Spec => []Small', error],
    ['EXTENDS Both\nTHEOREM Spec => [](n < 8)', 'holds'],
    ['EXTENDS Base\nI == INSTANCE Both Inv == I!Outer', error],
    ['EXTENDS Base\nI == INSTANCE Both Inv == I!Small', error],
    ['EXTENDS Base\nInv == LET I == INSTANCE Both IN I!Outer', error],
    ['VARIABLE n\nINSTANCE Both Inv == Small', error],
    ['EXTENDS Base\nI == INSTANCE Both Inv == I!Inner', 'holds'],
  ])('in %s', async (M, expected) => {
    const Base = "EXTENDS Naturals VARIABLE n Next == n < 2 /\\ n' = n + 1 Spec == n = 0 /\\ [][Next]_n";
    const [A, B] = ['EXTENDS Base\nSmall == n < 3 Inner == Small', 'EXTENDS Base\nSmall == n < 2'];
    const bodies = { Base, A, B, Both: 'EXTENDS A, B\nOuter == Small', M };
    const cfg = `SPECIFICATION Spec INVARIANT ${M.includes('Inv') ? 'Inv' : 'Inner'}`;
    expect(await check(bodies, cfg)).toContain(expected);
  });
});
