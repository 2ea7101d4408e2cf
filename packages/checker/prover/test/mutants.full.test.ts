// Mutates the bundled modules. If model checking refutes a mutant, the prover must not prove it.
// SYNOD_PROOF_MUTANTS=all tests every mutant instead of a sample; SYNOD_PROOF_MUTANTS=N tests N refuted mutants per module.
import { compileModel, exploreEngine } from '@synod/compiler';
import { InputError, parseConfig } from '@synod/tla';
import { describe, expect, test } from 'vitest';
import { type Mutant, mutantsOf } from './mutate.js';
import { bundled, createPicker, type Files, hintsOf, proveFiles, sourceOf, theoremOf } from './support.js';

const mutantsSetting = process.env['SYNOD_PROOF_MUTANTS'];
const sampleSize = mutantsSetting === 'all' ? Number.POSITIVE_INFINITY : Number(mutantsSetting ?? 1);

const acceptors = (quorums: string): string =>
  `Value = {v1, v2} Acceptor = {a1, a2, a3} Quorum = ${quorums} Ballot = {0, 1}`;

/** The second instance satisfies only a weakened quorum assumption. */
const quorumSystems = [acceptors('{{a1, a2}, {a1, a3}, {a2, a3}}'), acceptors('{{a1}, {a2}}')];

interface Subject {
  readonly instances: readonly string[];
  /** The invariant that each theorem implies, the main theorem first. */
  readonly invariants: Readonly<Record<string, string>>;
  /** The conclusion of the theorem Implementation. */
  readonly refines?: string;
  /** The module that proves Implementation, if the subject needs lemmas for that. */
  readonly proof?: string;
}

const lemmas = ['AllSafeAtZero', 'ChoosableThm', 'VotesSafeImpliesConsistency', 'ShowsSafety'];

const subjects: Readonly<Record<string, Subject>> = {
  Consensus: { instances: ['Value = {v1, v2}'], invariants: { Invariance: 'Inv' } },
  Voting: {
    instances: quorumSystems,
    invariants: { Invariance: 'Inv', ...Object.fromEntries(lemmas.map((name) => [name, name])) },
    refines: 'C!Spec',
  },
  Paxos: {
    instances: quorumSystems.map((constants) => `${constants} None = None`),
    invariants: { Induction: 'InductiveInv', Invariance: 'Inv' },
    refines: 'V!Spec',
  },
  MultiPaxos: {
    instances: [
      'Acceptor = {a1} Quorum = {{a1}} Slot = {1, 2}',
      'Acceptor = {a1, a2} Quorum = {{a1, a2}} Slot = {1}',
      'Acceptor = {a1, a2} Quorum = {{a1}, {a2}} Slot = {1}',
    ].map((constants) => `${constants} Command = {c1, c2} Ballot = {0, 1} None = None`),
    invariants: { Induction: 'InductiveInv', Invariance: 'Inv' },
    refines: 'L!Spec',
    proof: 'MultiPaxosProof',
  },
};

const filesWith = (module: string, text: string): Files => ({
  [`${module}.tla`]: text,
  ...Object.fromEntries(
    [...Object.keys(subjects), 'Log']
      .filter((name) => name !== module)
      .map((name) => [`${name}.tla`, bundled(name)]),
  ),
});

/** Theorems that cannot all be true according to the model checker. Empty if it finds nothing wrong. */
async function refutedTheorems(module: string, { text }: Mutant): Promise<readonly string[]> {
  const { instances, invariants, refines } = subjects[module] as Subject;
  const checks = Object.entries({ ...invariants, Implementation: refines ?? 'Spec' });
  const definitions = checks.map(([name, formula]) => `Check${name} == ${formula}`).join('\n');
  const { modules, root } = await sourceOf({
    'MC.tla': `---- MODULE MC ----\nEXTENDS ${module}\n${definitions}\n====`,
    ...filesWith(module, text),
  });
  const names = Object.keys(invariants).map((name) => `Check${name}`);
  for (const constants of instances) {
    const config = parseConfig(
      `CONSTANTS ${constants} SPECIFICATION Spec INVARIANTS ${names.join(' ')} PROPERTY CheckImplementation CHECK_DEADLOCK FALSE`,
    );
    const { ending } = await exploreEngine(compileModel({ modules, root, config }).engine, { limit: 20_000 });
    // The prover is slow to fail on a variable that a step leaves unassigned, so the default sample skips such mutants.
    if (ending.type === 'error' && mutantsSetting !== undefined)
      return [...Object.keys(invariants).slice(0, 1), ...(refines ? ['Implementation'] : [])];
    if (ending.type !== 'assumption' && 'name' in ending) return [ending.name.replace('Check', '')];
  }
  return [];
}

/** The model checker rejects some mutants, such as those with `\A` around an assignment. */
function noneIfUnsupported(error: unknown): readonly string[] {
  if (error instanceof InputError && error.code === 'tla-unsupported') return [];
  throw error;
}

/** The outcome of the first of the theorems that is not proved. */
async function outcomeOf(module: string, { text }: Mutant, theorems: readonly string[]): Promise<string> {
  const controller = new AbortController();
  const { proof } = subjects[module] as Subject;
  if (proof !== undefined && theorems.includes('Implementation')) {
    const files = { [`${proof}.tla`]: bundled(proof), ...filesWith(module, text), ...hintsOf(proof) };
    const { verdict } = await proveFiles(files, {
      signal: controller.signal,
      onResult: ({ outcome }) => void (outcome === 'proved' || controller.abort()),
    });
    return verdict;
  }
  const result = await proveFiles(
    { ...filesWith(module, text), ...hintsOf(module) },
    {
      theorems,
      signal: controller.signal,
      onResult: ({ name, outcome }) => {
        if (theorems.includes(name) && outcome !== 'proved') controller.abort();
      },
    },
  );
  return (
    theorems.map((name) => theoremOf(result, name).outcome).find((item) => item !== 'proved') ?? 'proved'
  );
}

test.for(Object.keys(subjects))(
  'no refuted mutant of %s is proved',
  { timeout: mutantsSetting === undefined ? 300_000 : 0 },
  async (module) => {
    expect(await refutedTheorems(module, { name: 'the original', text: bundled(module) })).toEqual([]);
    const pick = await createPicker();
    const remaining = new Set(await mutantsOf(module, bundled(module)));
    const total = remaining.size;
    const outcomes = new Map<string, string>();
    while (remaining.size > 0 && outcomes.size < sampleSize) {
      const mutant = pick([...remaining]);
      remaining.delete(mutant);
      const theorems = await refutedTheorems(module, mutant).catch(noneIfUnsupported);
      if (theorems.length > 0) outcomes.set(mutant.name, await outcomeOf(module, mutant, theorems));
      if (mutantsSetting !== undefined)
        console.log(
          `${total - remaining.size}/${total} ${mutant.name}: ${outcomes.get(mutant.name) ?? 'not refuted'}`,
        );
    }
    expect(outcomes.size).toBeGreaterThan(0);
    expect([...outcomes].filter(([, outcome]) => outcome === 'proved')).toEqual([]);
  },
);

describe('a confirmed counterexample', () => {
  const withoutConjunct = (module: string, conjunct: string): Files => {
    expect(bundled(module)).toContain(conjunct);
    return filesWith(module, bundled(module).replace(conjunct, 'TRUE'));
  };

  test('has disjoint quorums if the quorum assumption is removed', async () => {
    const files = withoutConjunct('Voting', '\\A Q1, Q2 \\in Quorum : Q1 \\cap Q2 # {}');
    const { theorems, verdict } = await proveFiles(files, { theorems: ['VotesSafeImpliesConsistency'] });
    expect(verdict).toBe('failed');
    const { theory } = await sourceOf(files);
    const { constants = {}, states = [] } = theorems[0]?.counterexample ?? {};
    const values = [...Object.values(states[0]?.values ?? {}), ...Object.values(constants)];
    const disjoint = await theory.parse('\\E Q1, Q2 \\in Quorum : Q1 \\cap Q2 = {}');
    expect(theory.evaluate(disjoint, values, values)).toBe(true);
    expect(theory.evaluate(await theory.parse('\\E v, w \\in chosen : v # w'), values, values)).toBe(true);
  });

  test('ends in a Phase2b step if its guard is removed', async () => {
    const result = await proveFiles(withoutConjunct('Paxos', 'm.bal >= maxBal[a]'), {
      theorems: ['Induction'],
    });
    expect(result.verdict).toBe('failed');
    expect(theoremOf(result, 'Induction').counterexample?.states.at(-1)?.action).toBe('Phase2b');
  });
});
