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

const project = fileURLToPath(new URL('../../../..', import.meta.url));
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
  return runMutants({ mutants, all: [...all, ...mutants], witnesses, project, workers: 1, ...options });
}

const guard = 'Paxos!Phase2b:m.bal>=→>';
const strictInvariant = 'Consensus!Inv:s.chosen.size<=→<';
const weakInvariant = 'Consensus!Inv:s.chosen.size<=1→2';
const unreachable = 'Voting!VoteFor:c!==a→dropped';
const lowestVote = 'Paxos!Phase2a:m.mbal>=→<=#2';
const noOp = fake(guard, '(m.bal >= at(s.maxBal, a))');
const noOpWithWitness = fake(weakInvariant, '(1)');
const beyondModels = {
  ...fake(guard, '(m.bal >= at(s.maxBal, a) && m.bal < 1000)'),
  id: 'beyond the models',
};
// The comparison of formulas does not show that code returns.
const throwing = {
  ...fake(guard, '((unused) => m.bal >= at(s.maxBal, a))(at(s.maxBal, 7))'),
  id: 'throwing',
};
const endless = fake(
  "Paxos!Phase1a:Send(s,{type:'1a',bal:b})→lost",
  "Send(s, { type: '1a', bal: s.msgs.size })",
);

describe('running mutants', () => {
  let fullReport: Report;

  // Use a single run, because each run reloads the models.
  beforeAll(async () => {
    const added = {
      why: 'a test',
      mutants: [noOpWithWitness.id, strictInvariant],
    };
    const listed = [guard, weakInvariant, unreachable, lowestVote, strictInvariant].map(mutant);
    const mutants = [...listed, noOp, noOpWithWitness, beyondModels, throwing, endless];
    fullReport = await run(mutants, { witnesses: [...witnesses, added] });
  });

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

  it.each([
    [
      'a sampled model kills the lowest vote',
      lowestVote,
      { type: 'caught', by: { model: 'MCPaxosSampled', kind: 'step' } },
    ],
    [
      'the formulas kill a weakened invariant',
      weakInvariant,
      {
        type: 'caught',
        by: {
          kind: 'formula',
          what: 'Consensus!Inv',
          decides: [
            { file: 'packages/consensus/src/definitions.ts', line: 28 },
            { file: 'specs/Consensus.tla' },
          ],
        },
      },
    ],
    [
      'the formulas kill a listed mutant of an action',
      unreachable,
      { type: 'caught', by: { kind: 'formula' } },
    ],
    ['a no-op mutant with a witness is equivalent', noOpWithWitness.id, { type: 'equivalent' }],
  ])('%s: exit code 0', (_, id, outcome) => {
    const report = reportFor(id);
    expect(report.results.map((result) => result.outcome)).toMatchObject([outcome]);
    expect(exitCode(report)).toBe(0);
  });

  it.each([
    ['a no-op mutant survives', noOp.id, { type: 'survived' }],
    ['the formulas do not make up for the models', beyondModels.id, { type: 'survived', missedBy: 'models' }],
    ['the models do not make up for the formulas', throwing.id, { type: 'survived', missedBy: 'formulas' }],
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

  it('no model kills a mutant that changes nothing', async () => {
    const firstOfEachFile = all.filter((item, index) => item.file !== all[index - 1]?.file);
    const controls = firstOfEachFile
      .filter(
        ({ file, transcription }) =>
          /actions|definitions|type-correct/.test(file) || transcription === 'paxos',
      )
      .map((item) => ({ ...item, change: { ...item.change, text: item.change.before } }));
    const { results } = await run(controls.map((item) => ({ ...item, id: `control ${item.id}` })));
    expect(results.map(({ outcome }) => outcome)).toEqual(controls.map(() => ({ type: 'survived' })));
  });

  it('a failure to load or run a check is never a kill: exit code 2', async () => {
    const variant = (id: string, text: string): Mutant => ({ ...fake(weakInvariant, text), id });
    const base = mutant(weakInvariant);
    const topLevelMutant = (id: string, text: string): Mutant => ({
      ...base,
      id,
      change: { start: 0, end: 0, before: '', text },
    });
    const cases = [
      [
        topLevelMutant('missing import', "import './missing.js';"),
        /cannot load Consensus: Cannot find module/,
      ],
      [topLevelMutant('throws on import', "throw new Error('no');"), /cannot load Consensus: no/],
      [variant('I/O error', "process.chdir('/none')"), /the check could not run/],
    ] as const;
    const report = await run(cases.map(([item]) => item));
    expect(report.results.map(({ outcome }) => outcome)).toEqual(
      cases.map(([, reason]) => ({ type: 'undecided', reason: expect.stringMatching(reason) })),
    );
    expect(exitCode(report)).toBe(2);
  });

  it('rejects a project without models', async () => {
    const none = runMutants({ mutants: [mutant(guard)], all, witnesses, project: '/none', workers: 1 });
    await expect(none).rejects.toThrow(expect.objectContaining({ code: 'no-models' }));
  });
});
