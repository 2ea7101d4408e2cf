import { describe, expect, it } from 'vitest';
import type { ModelSource } from '../src/types.js';
import { findCounterexample } from '../src/worker/find-counterexample.js';
import { ModelSession } from '../src/worker/model-session.js';
import { bundled, modelFiles, models } from './models.js';

const sourceOf = (files: { readonly [name: string]: string }): ModelSource =>
  bundled.sourceForFiles(Object.entries(files).map(([name, text]) => ({ name, text })));

const counter = "Init == x = 0\nNext == x' = x + 1\nInv == x >= 0";

describe('the search for a counterexample', () => {
  it.each([
    ['an invariant, after a step that is not listed', models.manySteps, 'Inv is violated.', ['0', '201']],
    [
      'an invariant, in an initial state that is not listed',
      models.manyInitialStates,
      'Inv is violated.',
      ['201'],
    ],
    [
      'an invariant, beyond CONSTRAINT',
      models.beyondConstraint,
      'Inv is violated.',
      ['0', '1', '2', '3', '4'],
    ],
    [
      'an invariant, in an initial state beyond CONSTRAINT',
      modelFiles('Init == x \\in 0..1\nNext == UNCHANGED x\nInv == x = 0', 'INVARIANT Inv CONSTRAINT Inv'),
      'Inv is violated.',
      ['1'],
    ],
    [
      'an invariant, before a successor that cannot be evaluated',
      modelFiles("Init == x = 0\nNext == x' = 1 \\/ x' = <<7>>[x]\nInv == x = 0", 'INVARIANT Inv'),
      'Inv is violated.',
      ['0', '1'],
    ],
    ['deadlock freedom', models.deadlock, 'Deadlock', ['0', '1', '2']],
    ['an action property', models.actionProperty, 'WriteOnce is violated.', ['"none"', '"red"', '"blue"']],
    [
      'an assertion',
      modelFiles(`Init == x = 0\nNext == Assert(x = 0, "no") /\\ x' = 1`, ''),
      'An assertion failed.',
      ['0', '1'],
    ],
    ['liveness', models.liveness, 'Settles is violated.', ['0', '1', '2']],
  ])('finds and replays a violation of %s', async (_, files, headline, values) => {
    const result = await findCounterexample(sourceOf(files));
    expect(result).toMatchObject({ verdict: 'violated', summary: expect.stringContaining(headline) });
    const session = await ModelSession.open(sourceOf(files));
    const run = session.replay(result);
    expect(run.map(({ state }) => state['x'])).toEqual(values);
    // The URL and the editor keep only the labels.
    const path = run.map(({ label, to, occurrence = 0 }) =>
      label === '' ? `${to}` : `${label}~${occurrence}`,
    );
    expect(session.replay({ path })).toEqual(run);
  });

  it('finds the loop of a liveness violation', async () => {
    const { violation } = await findCounterexample(sourceOf(models.liveness));
    expect(violation).toMatchObject({ loop: { start: 0, action: 'Next' }, reasons: [expect.any(String)] });
  });

  it.each([
    [models.falseAssumption, 'An assumption is false: the assumption on line 5.'],
    [models.postcondition, 'Three is violated.'],
  ])('finds a violation that has no behaviour: %#', async (files, summary) => {
    expect(await findCounterexample(sourceOf(files))).toMatchObject({
      verdict: 'violated',
      summary,
      states: [],
    });
  });

  it('finds that Voting no longer refines Consensus if an acceptor keeps only its last vote', async () => {
    const { files, ...voting } = bundled.source('MCVoting');
    const text = files['Voting.tla']?.replace('= votes[a] \\cup {<<b, v>>}]', '= {<<b, v>>}]') ?? '';
    const result = await findCounterexample({ ...voting, files: { ...files, 'Voting.tla': text } });
    expect(result.summary).toBe('ImplementsConsensus is violated. A shortest counterexample has 6 steps.');
  });

  it('gives the name of a variable no meaning', async () => {
    expect(await findCounterexample(sourceOf(models.quiz))).toMatchObject({
      verdict: 'passed',
      summary: 'No violation found in the whole model (4 states). Checked: invariant Inv, deadlock.',
      unchecked: [],
    });
  });

  it.each([
    ['Majority', 'Answers can become unreachable.'],
    ['OneLeader', 'Answers can become unreachable.'],
    ['FixedRule', 'Agreement is violated.'],
    ['HardCoded', 'Validity is violated.'],
    ['ViewServerSure', undefined],
  ])('also looks for a dead end in the bundled study model %s', async (model, headline) => {
    expect((await findCounterexample(bundled.source(model))).violation?.headline).toBe(headline);
  });

  it.each([
    ['its limit of 500 states', modelFiles(counter, 'INVARIANT Inv')],
    ['no states', modelFiles(counter.replace('x = 0', 'x \\in {}'), 'INVARIANT Inv')],
    ['after 2 steps: M.tla:5', modelFiles(counter.replace('x + 1', '<<1, 2>>[x + 1]'), 'INVARIANT Inv')],
  ])('is inconclusive, and names the open checks: %s', async (reason, files) => {
    const { verdict, summary, unchecked } = await findCounterexample(sourceOf(files), undefined, 500);
    expect([verdict, summary]).toEqual(['inconclusive', expect.stringContaining(reason)]);
    expect(unchecked).toContainEqual(expect.objectContaining({ kind: 'invariant', name: 'Inv' }));
  });

  it('says that it did not compare a PlusCal algorithm with its translation', async () => {
    const algorithm = '(* --algorithm A { variable x = 0; { skip } } *)';
    const translation = "\\* BEGIN TRANSLATION\nInit == x = 0\nNext == x' = x\n\\* END TRANSLATION";
    const check = (cfg: string) =>
      findCounterexample(sourceOf(modelFiles(`${algorithm}\n${translation}`, cfg)));
    const unchecked = [{ kind: 'translation', waiver: 'no-translator' }];
    expect(await check('')).toMatchObject({ verdict: 'inconclusive', unchecked });
    expect(await check('\n\\* synod: allow no-translator')).toMatchObject({ verdict: 'passed', unchecked });
  });
});

describe('an opened model', () => {
  const open = (files: { readonly [name: string]: string }): Promise<ModelSession> =>
    ModelSession.open(sourceOf(files));

  it('reports a false assumption', async () => {
    expect((await open(models.falseAssumption)).info.problem).toMatchObject({ file: 'M.tla', line: 5 });
  });

  it('counts the initial states and steps that it does not list', async () => {
    expect((await open(models.manyInitialStates)).info).toMatchObject({
      initialCount: 201,
      hasMoreInitial: false,
    });
    const { next, total } = (await open(models.manySteps)).inspect(0);
    expect([next.length, total]).toEqual([200, 201]);
    const { info } = await open(modelFiles('Init == x \\in 1..100001\nNext == UNCHANGED x', ''));
    expect(info).toMatchObject({ initialCount: 100_000, hasMoreInitial: true });
  });

  it('does not call a step disabled because a constraint excludes it', async () => {
    const session = await open(models.beyondConstraint);
    const last = session.replay({ path: ['', 'Next', 'Next', 'Next'] }).at(-1)?.to ?? -1;
    expect(session.inspect(last)).toMatchObject({ next: [], excludedBy: ['CONSTRAINT Small'] });
    expect(session.disabledSteps(last)).toEqual([]);
  });

  it('reports an evaluation error only in the state in which it occurs', async () => {
    const session = await open(models.evaluationError);
    const run = session.replay({ path: ['', 'Next', 'Next'] });
    expect(session.disabledSteps(0)).toEqual([]);
    expect(run.map(({ to }) => session.inspect(to).problem?.line)).toEqual([undefined, undefined, 5]);
  });
});
