import { fileURLToPath } from 'node:url';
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

// The host is the CLI module that provides the models. The CLI is built before the tests run.
const host = new URL('../../../dist/selfcheck/mutants/host.js', import.meta.url).href;
const project = fileURLToPath(new URL('../../../../..', import.meta.url));
const all = await catalogue();

function mutant(id: string): Mutant {
  const match = all.find((item) => item.id === id);
  if (match === undefined) throw new Error(`unknown mutant ${id}`);
  return match;
}

/** Creates a mutant outside the catalogue, at the location of an existing one but with different text. */
function fake(id: string, text: string): Mutant {
  const base = mutant(id);
  return { ...base, id: `fake ${id}`, change: { ...base.change, text } };
}

function run(mutants: readonly Mutant[], options: Partial<RunOptions> = {}): Promise<Report> {
  return runMutants({ mutants, all: [...all, ...mutants], witnesses, host, project, workers: 1, ...options });
}

const guard = 'Paxos!Phase2b:m.bal>=→>';
const strictInvariant = 'Consensus!Inv:s.chosen.size<=→<';
const needsWitness = 'Consensus!Inv:s.chosen.size<=1→2';
const equivalent = 'Voting!BallotAssumption:range(0,b)→without its last';
const noOp = fake(guard, '(m.bal >= at(s.maxBal, a))');
const noOpWithWitness = fake(needsWitness, '(1)');
const endless = fake(
  "Paxos!Phase1a:Send(s,{type:'1a',bal:b})→lost",
  "Send(s, { type: '1a', bal: s.msgs.size })",
);

describe('running mutants', { timeout: 120_000 }, () => {
  let fullReport: Report;

  // Use a single run, because each run reloads the models. A witness is a targeted test that kills a mutant which
  // survives every model.
  beforeAll(async () => {
    const witness = witnesses.find((item) => item.mutants.includes(needsWitness));
    if (witness === undefined) throw new Error('the witnesses have changed');
    const widened = { ...witness, mutants: [noOpWithWitness.id, strictInvariant] };
    const mutants = [
      mutant(guard),
      mutant(needsWitness),
      mutant(equivalent),
      mutant(strictInvariant),
      noOp,
      noOpWithWitness,
      endless,
    ];
    fullReport = await run(mutants, { witnesses: [...witnesses, widened] });
  }, 120_000);

  /** The report restricted to one mutant. */
  const reportFor = (id: string): Report => ({
    ...fullReport,
    results: fullReport.results.filter((result) => result.mutant.id === id),
  });

  it('reports the check that kills a mutant', () => {
    const report = reportFor(guard);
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

  it('a mutant that no model kills is killed by its witness', () => {
    const report = reportFor(needsWitness);
    expect(exitCode(report)).toBe(0);
    expect(report.results.map(({ outcome }) => outcome)).toEqual([
      { type: 'equivalent', test: 'Inv: two values are chosen', specified: 'FALSE', damaged: 'TRUE' },
    ]);
    expect(report.results[0]?.witness).toMatchObject({
      module: 'Consensus',
      call: 'Inv',
      constants: { Value: '{v1, v2, v3}' },
      state: { chosen: '{v1, v2}' },
      mutants: expect.arrayContaining([needsWitness]),
      test: { file: 'packages/consensus/src/definitions.test.ts', title: 'Inv: two values are chosen' },
    });
  });

  it('for a mutant equivalent to the specification, the witness also mutates a definition that it depends on', () => {
    const report = reportFor(equivalent);
    expect(report.results.map(({ outcome }) => outcome.type)).toEqual(['equivalent']);
    expect(report.results[0]?.witness?.beneath).toBe('Voting!BallotAssumption:forAll(range(0,b))→exists');
  });

  it.each([
    ['a no-op mutant survives', noOp.id, { type: 'survived' }],
    ['a no-op mutant survives even with a witness', noOpWithWitness.id, { type: 'survived' }],
    [
      'a witness is obsolete if a model kills its mutant',
      strictInvariant,
      { type: 'stale', by: { model: 'MCConsensus', kind: 'operator', what: 'Inv' } },
    ],
  ])('%s: exit code 1', (_, id, outcome) => {
    const report = reportFor(id);
    expect(report.results.map((result) => result.outcome)).toMatchObject([outcome]);
    expect(exitCode(report)).toBe(1);
  });

  it('a mutant with infinitely many states is killed at the first state that is not in the TLC graph', () => {
    expect(reportFor(endless.id).results.map(({ outcome }) => outcome)).toMatchObject([
      { type: 'caught', by: { model: 'MCPaxosOne', kind: 'step', what: 'Phase1a(1)' } },
    ]);
  });

  it('a witness for an unknown mutant: exit code 1', async () => {
    const [witness] = witnesses;
    const report = await run([], { witnesses: witness ? [{ ...witness, mutants: ['Paxos!Gone'] }] : [] });
    expect(report.unknown).toEqual(['Paxos!Gone']);
    expect(exitCode(report)).toBe(1);
  });

  it('a mutant that never terminates is inconclusive: exit code 2', async () => {
    const report = await run([fake(guard, '(() => { for (;;); })()')], { timeout: 1 });
    expect(report.results.map(({ outcome }) => outcome.type)).toEqual(['undecided']);
    expect(exitCode(report)).toBe(2);
  });

  it('a mutant with a syntax error is an internal error, not a kill', async () => {
    await expect(run([fake(guard, 'm.bal >')])).rejects.toThrow(/cannot evaluate the mutant/);
  });

  it('a witness can be a unit test file instead of a call', async () => {
    const report = await run([mutant(needsWitness)], {
      witnesses: [{ why: 'invariant', file: 'definitions.test.ts', mutants: [needsWitness] }],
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

  it('a failure to load or run a check is never a kill: exit code 2', async () => {
    const variant = (id: string, text = '2'): Mutant => ({ ...fake(needsWitness, text), id });
    const base = mutant(needsWitness);
    const topLevelMutant = (id: string, text: string): Mutant => ({
      ...base,
      id,
      change: { start: 0, end: 0, before: '', text },
    });
    const call = { why: '', module: 'Consensus', constants: { Value: '{v1}' }, call: 'Inv' };
    const cases = [
      [
        topLevelMutant('missing import', "import './missing.js';"),
        /cannot load Consensus: Cannot find module/,
      ],
      [topLevelMutant('throws on import', "throw new Error('no');"), /cannot load Consensus: no/],
      [variant('I/O error', "process.chdir('/none')"), /the check could not run/],
      [variant('missing export'), /missing export Other/],
      [variant('broken witness'), /the witness Choose fails without the mutant/],
      [variant('missing test file'), /cannot load none\.test\.ts/],
    ] as const;
    const report = await run(
      cases.map(([item]) => item),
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

  it('a host that cannot open any model kills nothing', async () => {
    const source = `import { host as real } from '${host}';
      export const host = { model: async (...args) => ({ ...(await real.model(...args)), open() { throw new Error('down'); } }) };`;
    const report = await run([mutant(strictInvariant)], {
      host: `data:text/javascript,${encodeURIComponent(source)}`,
    });
    expect(report.results.map(({ outcome }) => outcome.type)).toEqual(['undecided']);
  });

  it('rejects a project without models', async () => {
    const none = runMutants({ mutants: [mutant(guard)], all, witnesses, host, project: '/none', workers: 1 });
    await expect(none).rejects.toThrow(expect.objectContaining({ code: 'no-models' }));
  });
});
