import {
  catalogue,
  exitCode,
  type Mutant,
  type Report,
  type RunOptions,
  runMutants,
  witnesses,
} from '@synod/mutants';
import { beforeAll, describe, expect, it } from 'vitest';

// The command line has the models; it is built before any test is run.
const host = new URL('../../../dist/selfcheck/mutants/host.js', import.meta.url).href;
const project = new URL('../../../../..', import.meta.url).pathname;
const all = await catalogue();

function mutant(id: string): Mutant {
  const found = all.find((each) => each.id === id);
  if (found === undefined) throw new Error(`there is no ${id}`);
  return found;
}

/** A mutant that is none of the catalogue: other text in the place of one that is. */
function fake(id: string, text: string): Mutant {
  const model = mutant(id);
  return { ...model, id: `fake ${id}`, change: { ...model.change, text } };
}

function run(mutants: readonly Mutant[], options: Partial<RunOptions> = {}): Promise<Report> {
  return runMutants({ mutants, all: [...all, ...mutants], witnesses, host, project, workers: 1, ...options });
}

const guard = 'Paxos!Phase2b:m.bal>=→>';
const strict = 'Consensus!Inv:s.chosen.size<=→<';
const hidden = 'Consensus!Inv:s.chosen.size<=1→2';
const equal = 'Voting!BallotAssumption:range(0,b)→without its last';
const same = fake(guard, '(m.bal >= at(s.maxBal, a))');
const sameWithWitness = fake(hidden, '(1)');
const endless = fake(
  "Paxos!Phase1a:Send(s,{type:'1a',bal:b})→lost",
  "Send(s, { type: '1a', bal: s.msgs.size })",
);

describe('trying mutants', { timeout: 120_000 }, () => {
  let whole: Report;

  // All in one run, because each run loads the models anew.
  beforeAll(async () => {
    const witness = witnesses.find((each) => each.mutants.includes(hidden));
    if (witness === undefined) throw new Error('the witnesses have changed');
    const more = { ...witness, mutants: [sameWithWitness.id, strict] };
    const mutants = [
      mutant(guard),
      mutant(hidden),
      mutant(equal),
      mutant(strict),
      same,
      sameWithWitness,
      endless,
    ];
    whole = await run(mutants, { witnesses: [...witnesses, more] });
  }, 120_000);

  /** The report of a run with this mutant alone. */
  const reportOf = (id: string): Report => ({
    ...whole,
    results: whole.results.filter((result) => result.mutant.id === id),
  });

  it('a mutant is caught, and what caught it is told', () => {
    const report = reportOf(guard);
    expect(exitCode(report)).toBe(0);
    expect(report.results.map(({ outcome }) => outcome)).toEqual([
      {
        type: 'caught',
        by: {
          model: 'MCPaxosOne',
          kind: 'step',
          what: 'Phase2b(a1)',
          onlyIn: 'TLC',
          depth: 3,
          count: expect.any(Number),
          state: expect.objectContaining({ maxBal: '(a1 :> 0)', maxVBal: '(a1 :> -1)' }),
          decides: [
            {
              text: 'm.bal >= maxBal[a]',
              file: 'packages/paxos/src/Phase2b.ts',
              line: mutant(guard).source.line,
            },
          ],
        },
      },
    ]);
  });

  it('one that no model shows is shown by its witness', () => {
    const report = reportOf(hidden);
    expect(exitCode(report)).toBe(0);
    expect(report.results.map(({ outcome }) => outcome)).toEqual([
      { type: 'equivalent', test: 'Inv: two values are chosen', specified: 'FALSE', damaged: 'TRUE' },
    ]);
    expect(report.results[0]?.witness).toMatchObject({
      module: 'Consensus',
      call: 'Inv',
      constants: { Value: '{v1, v2, v3}' },
      state: { chosen: '{v1, v2}' },
      mutants: expect.arrayContaining([hidden]),
      test: { file: 'packages/consensus/src/definitions.test.ts', title: 'Inv: two values are chosen' },
    });
  });

  it('one that says the same as the specification is shown where something beneath it is damaged', () => {
    const report = reportOf(equal);
    expect(report.results.map(({ outcome }) => outcome.type)).toEqual(['equivalent']);
    expect(report.results[0]?.witness?.beneath).toBe('Voting!BallotAssumption:forAll(range(0,b))→exists');
  });

  it.each([
    ['one that changes nothing survives', same.id, { type: 'survived' }],
    ['one that changes nothing survives even with a witness', sameWithWitness.id, { type: 'survived' }],
    [
      'a witness for one that a model shows is stale',
      strict,
      { type: 'stale', by: { model: 'MCConsensus', kind: 'operator', what: 'Inv' } },
    ],
  ])('%s: exit code 1', (_, id, outcome) => {
    const report = reportOf(id);
    expect(report.results.map((result) => result.outcome)).toMatchObject([outcome]);
    expect(exitCode(report)).toBe(1);
  });

  it('one with no end of states is caught by the first that TLC has not', () => {
    expect(reportOf(endless.id).results.map(({ outcome }) => outcome)).toMatchObject([
      { type: 'caught', by: { model: 'MCPaxosOne', kind: 'step', what: 'Phase1a(1)' } },
    ]);
  });

  it('a witness for one that there is not: exit code 1', async () => {
    const [witness] = witnesses;
    const report = await run([], { witnesses: witness ? [{ ...witness, mutants: ['Paxos!Gone'] }] : [] });
    expect(report.unknown).toEqual(['Paxos!Gone']);
    expect(exitCode(report)).toBe(1);
  });

  it('one without end cannot be judged: exit code 2', async () => {
    const report = await run([fake(guard, '(() => { for (;;); })()')], { timeout: 1 });
    expect(report.results.map(({ outcome }) => outcome.type)).toEqual(['undecided']);
    expect(exitCode(report)).toBe(2);
  });

  it('one that is not JavaScript is a defect, and not caught', async () => {
    await expect(run([fake(guard, 'm.bal >')])).rejects.toThrow(/cannot be judged/);
  });

  it('a witness can be a file of unit tests instead of a call', async () => {
    const report = await run([mutant(hidden)], {
      witnesses: [{ why: 'invariant', file: 'definitions.test.ts', mutants: [hidden] }],
    });
    expect(report.results).toMatchObject([
      {
        outcome: {
          type: 'equivalent',
          test: 'Inv: two values are chosen',
          specified: 'FALSE',
          damaged: 'TRUE',
        },
        witness: { module: 'Consensus', call: 'Inv' },
      },
    ]);
  });

  it('a failure to load or run a check is never a catch: exit code 2', async () => {
    const variant = (id: string, text = '2'): Mutant => ({ ...fake(hidden, text), id });
    const base = mutant(hidden);
    const atTop = (id: string, text: string): Mutant => ({
      ...base,
      id,
      change: { start: 0, end: 0, before: '', text },
    });
    const call = { why: '', module: 'Consensus', constants: { Value: '{v1}' }, call: 'Inv' };
    const cases = [
      [atTop('missing import', "import './missing.js';"), /cannot load Consensus: Cannot find module/],
      [atTop('throws on import', "throw new Error('no');"), /cannot load Consensus: no/],
      [variant('I/O error', "process.chdir('/none')"), /the check could not run/],
      [variant('missing export'), /no export Other/],
      [variant('broken witness'), /the witness Choose fails without the mutant/],
      [variant('missing test file'), /cannot load none\.test\.ts/],
    ] as const;
    const report = await run(
      cases.map(([each]) => each),
      {
        witnesses: [
          { ...call, exported: 'Other', mutants: ['missing export'] },
          { ...call, call: 'Choose', mutants: ['broken witness'] },
          { why: '', file: 'none.test.ts', mutants: ['missing test file'] },
        ],
      },
    );
    expect(report.results.map(({ outcome }) => outcome)).toEqual(
      cases.map(([, reason]) => ({ type: 'undecided', reason: expect.stringMatching(reason) })),
    );
    expect(exitCode(report)).toBe(2);
  });

  it('a host that cannot open any model catches nothing', async () => {
    const source = `import { host as real } from '${host}';
      export const host = { model: async (...args) => ({ ...(await real.model(...args)), open() { throw new Error('down'); } }) };`;
    const report = await run([mutant(strict)], {
      host: `data:text/javascript,${encodeURIComponent(source)}`,
    });
    expect(report.results.map(({ outcome }) => outcome.type)).toEqual(['undecided']);
  });

  it('a project without models is refused', async () => {
    const none = runMutants({ mutants: [mutant(guard)], all, witnesses, host, project: '/none', workers: 1 });
    await expect(none).rejects.toThrow(expect.objectContaining({ code: 'no-models' }));
  });
});
