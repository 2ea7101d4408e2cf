import { expect, it } from 'vitest';
import { cases, growingModel } from '../incremental/growing.js';
import { modelOf, pairOf } from './pair.js';

/** Returns why the engine gave up, if it did. */
async function follow(line: string) {
  const { inPlace, run } = await pairOf(
    modelOf(growingModel(...(line.split(' ; ') as [string, string, string])), 'INVARIANT Inv'),
    12,
  );
  inPlace.credit = 40_000;
  for (let i = 1, state; i <= 1000 && inPlace.reason === ''; i++)
    state = run({ action: 'Step', parameters: [i] }, state);
  return inPlace.reason;
}

/** These shift or rewrite a long sequence in every step. */
const isCostly = (line: string) => /x' = (Tail|SubSeq)\(x \\o/.test(line);

it.each(cases.split('\n'))('scans no collection in each step, or gives up: %s', async (line) => {
  expect(await follow(line)).toBe(isCostly(line) ? 'too much work' : '');
});

const send = String.raw`x' = x \cup {[type |-> "vote", to |-> 1 + (i % 2), bal |-> i], [type |-> "ping", id |-> i]}`;

it.each([
  String.raw`{} ; ${send} ; \A a, b \in x : a.type = "vote" /\ b.type = "vote" /\ a.bal = b.bal => a = b`,
  String.raw`{[type |-> "ping", id |-> 0]} ; \E m \in x : (m.type = "vote" /\ m.bal = <<n, n - 1>>[m.to] /\ ${send}) \/ (m.type = "ping" /\ m.id = n /\ ${send}) ; TRUE`,
])('scans no set of messages whose fields depend on their type: %s', async (line) => {
  expect(await follow(line)).toBe('');
});

it('gives up on elements that share their parts, whose keys would grow exponentially', async () => {
  const line = String.raw`<<<<>>, {}>> ; x' = <<<<x[1], x[1], i>>, x[2] \cup {x[1]}>> ; TRUE`;
  expect(await follow(line)).toMatch(/a large key|too much work/);
});

it.each(['', 'n > 0 =>'])('evaluates a costly formula once for values that recur: %s', async (premise) => {
  const quorums = String.raw`LET Q == {q \in SUBSET x : Cardinality(q) > 3} IN \A a, b \in Q : a \cap b # {}`;
  expect(await follow(String.raw`1..7 ; x' = (1..7) \ {i % 7} ; ${premise} ${quorums}`)).toBe('');
});

it('scans no set of messages if a logged parameter is bound inside their loop', async () => {
  const units = String.raw`VARIABLES msgs, seen
Init == msgs = {[to |-> 1 + (k % 3), seq |-> k \div 3] : k \in 3..3000} /\ seen = <<0, 0, 0>>
Handle(n, m) == m.to = n /\ m.seq = seen[n] + 1 /\ seen' = [seen EXCEPT ![n] = m.seq] /\ UNCHANGED msgs
Next == \E n \in 1..3, m \in msgs : Handle(n, m)`;
  const { inPlace, run } = await pairOf(modelOf(units), 12);
  inPlace.credit = 40_000;
  for (let k = 3, state; k <= 3000 && inPlace.reason === ''; k++)
    state = run({ action: 'Handle', parameters: { n: 1 + (k % 3) } }, state);
  expect(inPlace.reason).toBe('');
});

it('finds the indexes that a quorum has reached without visiting the others', async () => {
  const agreed = String.raw`{k \in 1..n : Cardinality({s \in DOMAIN x : x[s] >= k}) > 1}`;
  const line = String.raw`<<0, 0, 0>> ; x' = [x EXCEPT ![1 + (i % 3)] = i] ; Cardinality(${agreed}) = n - 1`;
  expect(await follow(line)).toBe('');
});

it('compares the prefixes of growing logs only where they are new', async () => {
  const matching = String.raw`\A k \in (1..Len(x[1])) \cap (1..Len(x[2])) : SubSeq(x[1], 1, k) = SubSeq(x[2], 1, k)`;
  const line = String.raw`<<<<>>, <<>>>> ; x' = [x EXCEPT ![1 + (i % 2)] = Append(@, Len(@))] ; ${matching}`;
  expect(await follow(line)).toBe('');
});
