import { compileModel, exploreEngine, loadModules } from '@synod/compiler';
import { parseConfig } from '@synod/tla';
import { expect, it } from 'vitest';
import { type Random, random, runs } from '../../tla/fuzz/random.js';

/** A history variable that permutations leave alone, change at once, or change only late in the search. */
const histories = ['{Cardinality(sent)}', '{p}', 'IF Cardinality(sent) > 3 THEN {p, q} ELSE {}'];

function specification(rng: Random, history: string): string {
  const variables = ['clock', 'sent', 'owner'];
  variables.unshift(...variables.splice(rng.below(3), 1));
  variables.splice(rng.below(4), 0, 'last');
  return String.raw`---- MODULE M ----
EXTENDS Integers, FiniteSets, TLC
CONSTANT P
VARIABLES ${variables.join(', ')}
Init == last = {} /\ clock = [p \in P |-> 0] /\ sent = {} /\ owner = <<>>
Next == \E p, q \in P :
  /\ clock[p] < 3 /\ Cardinality(sent) < 5
  /\ clock' = [clock EXCEPT ![p] = @ + 1]
  /\ sent' = sent \cup {<<p, q, ${rng.pick(['clock[p]', 'clock[q]'])}>>}
  /\ owner' = ${rng.pick(['owner @@ (q :> p)', '(q :> p) @@ owner', 'owner'])}
  /\ last' = ${history}
Symmetry == Permutations(P)
View == <<clock, sent${rng.pick([', owner', ', owner', ''])}>>
Inv == Cardinality({m[2] : m \in sent}) > 1 \/ Cardinality(sent) < ${rng.pick([5, 9, 9])}
====`;
}

// The plain engine takes the first member of each orbit for its representative, which defines the counts.
it.each(Array.from({ length: runs(9) }, (_, run) => run))(
  'a view and a symmetry give one result with any threads: %i',
  async (run) => {
    const text = specification(random(107, run), histories[run % 3] as string);
    const modules = await loadModules('M', async (name) => (name === 'M' ? text : undefined));
    const config = parseConfig(
      'CONSTANT P = {a, b, c} INIT Init NEXT Next CHECK_DEADLOCK FALSE VIEW View SYMMETRY Symmetry INVARIANT Inv',
    );
    async function explore(count: number, memo: boolean) {
      const { engine, threads } = compileModel({ modules, root: 'M', config, memo });
      const { ending, distinct, generated, depth } = await exploreEngine(engine, {
        threads: { ...threads(count), worth: 0 },
        memory: 2 ** 23,
      });
      return { ending, distinct, generated, depth };
    }
    const plain = await explore(1, false);
    expect(plain.distinct).toBeGreaterThan(300);
    for (const count of [1, run < 3 ? 4 : 2]) expect(await explore(count, true), text).toEqual(plain);
  },
);
