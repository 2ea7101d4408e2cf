import { compileModel, type EngineExploreOptions, exploreEngine, loadModules } from '@synod/compiler';
import { parseConfig } from '@synod/tla';
import { expect, it } from 'vitest';

// `sent` and `acked` are packed sets, `clock` is a packed function, and `last` is a history variable.
const text = String.raw`---- MODULE M ----
EXTENDS Integers, FiniteSets, TLC
CONSTANT P
VARIABLES last, clock, sent, acked
Init == last = <<>> /\ clock = [p \in P |-> 0] /\ sent = {} /\ acked = {}
Send(p, q) ==
  /\ p # q /\ clock[p] < 2 /\ Cardinality(sent) < 5
  /\ clock' = [clock EXCEPT ![p] = @ + 1]
  /\ sent' = sent \cup {[from |-> p, to |-> q, at |-> clock[p]]}
  /\ last' = <<p>> /\ UNCHANGED acked
Ack(p) == \E m \in sent :
  /\ m.to = p
  /\ acked' = acked \cup {<<m.from, p>>}
  /\ last' = <<p>> /\ UNCHANGED <<clock, sent>>
Next == \E p \in P : Ack(p) \/ \E q \in P : Send(p, q)
Symmetry == Permutations(P)
View == <<clock, sent, acked>>
ComputedView == <<clock, sent, Cardinality(acked)>>
\* Slow enough for its states to be sent to a worker.
Slow == \A n \in 1..100 : n * n + Cardinality(sent) + Cardinality(acked) + Cardinality({clock, <<>>}) > 0
FewAcks == Cardinality(acked) < 3
Fails == 6 \div (3 - Cardinality(acked)) > 0
Grows == [][Cardinality(acked') < 3]_acked
Many == last \in 1..3000 /\ clock = [p \in P |-> 0] /\ sent = {} /\ acked = {}
Warns == last = 1200 => [clock EXCEPT ![0] = 1] = clock
NotLate == last # 2500
StartsEarly == NotLate /\ [][TRUE]_last
====`;

async function explore(cfg: string, threadCount: number | 'plain', options: EngineExploreOptions = {}) {
  const modules = await loadModules('M', async (name) => (name === 'M' ? text : undefined));
  const init = cfg.includes('INIT') ? '' : 'INIT Init';
  const config = parseConfig(`CONSTANT P = {p1, p2, p3} ${init} NEXT Next CHECK_DEADLOCK FALSE ${cfg}`);
  const model = compileModel({ modules, root: 'M', config, memo: threadCount !== 'plain' });
  const count = threadCount === 'plain' ? 1 : threadCount;
  const threads = { ...model.threads(count), worth: 0 };
  const result = await exploreEngine(model.engine, { ...options, threads });
  // No worker starts before the initial states have passed.
  expect(result.threads).toBe(result.depth > 1 ? count : 1);
  const { ending, distinct, generated, depth, warnings } = result;
  return { ending, distinct, generated, depth, ...(warnings && { warnings }) };
}

it.each([
  ['SYMMETRY Symmetry INVARIANT Slow', 'complete'],
  ['VIEW View', 'complete'],
  ['VIEW ComputedView', 'complete'],
  ['VIEW View SYMMETRY Symmetry INVARIANT Slow', 'complete'],
  ['SYMMETRY Symmetry INVARIANTS Slow FewAcks', 'invariant'],
  ['INVARIANTS Slow Fails', 'error'],
  // The state and the step that leads to it are both violations. The state is checked first.
  ['INVARIANTS Slow FewAcks PROPERTY Grows', 'invariant'],
  ['INVARIANTS Slow FewAcks CONSTRAINT FewAcks', 'invariant'],
  ['INIT Many INVARIANTS Slow Warns PROPERTY StartsEarly', 'property'],
])('the result is the same with memoization, a second thread and small caches: %s', async (cfg, type) => {
  const plain = await explore(cfg, 'plain');
  expect(plain.ending.type).toBe(type);
  expect(await explore(cfg, 1)).toEqual(plain);
  expect(await explore(cfg, 2)).toEqual(plain);
  expect(await explore(cfg, 2, { memory: 2 ** 20 })).toEqual(plain);
});

it('a violation in the last state before the limit is reported, although its check was deferred', async () => {
  const cfg = 'INVARIANTS Slow FewAcks';
  const plain = await explore(cfg, 'plain');
  expect(await explore(cfg, 2, { limit: plain.distinct - 1 })).toEqual(plain);
});

it('reductions that the caller removes from the engine stay removed in all threads', async () => {
  const modules = await loadModules('M', async (name) => (name === 'M' ? text : undefined));
  const config = parseConfig(
    'CONSTANT P = {p1, p2, p3} INIT Init NEXT Next CHECK_DEADLOCK FALSE VIEW View SYMMETRY Symmetry INVARIANT Slow',
  );
  const { engine, threads } = compileModel({ modules, root: 'M', config });
  const unreduced = { ...engine, view: undefined, representative: undefined };
  expect(await exploreEngine(unreduced, { threads: { ...threads(2), worth: 0 } })).toMatchObject(
    await explore('', 'plain'),
  );
});
