import { describe, expect, it } from 'vitest';
import { exampleRun } from '../src/run/examples.js';
import type { StepExplanation } from '../src/run/types.js';
import type { ModelSource } from '../src/types.js';
import { Explainer } from '../src/worker/explain.js';
import { evaluateAlong } from '../src/worker/expressions.js';
import { searchWithout } from '../src/worker/find-counterexample.js';
import { ModelSession } from '../src/worker/model-session.js';
import { continueToViolation } from '../src/worker/reach-goal.js';
import { explainRun } from './explain-run.js';
import { bundled, modelFiles } from './models.js';

const paxos = bundled.source('MCPaxosTiny');
const three = bundled.source('MCPaxosThree');
const highestVote = 'Phase2a.3.2';

function model(definitions: string, cfg = ''): ModelSource {
  const files = modelFiles(definitions, cfg);
  return { root: 'M', files, cfg: files['M.cfg'] };
}

const partsOf = (step: StepExplanation | undefined) =>
  step?.parts.map(({ text = '', holds = '', values }) => `${text} | ${holds} | ${values}`);

describe('the conjuncts of a step', () => {
  it('have the values of the witness that has its effect', async () => {
    const { steps } = await explainRun(paxos, ['0', 'Phase1a(0)', 'Phase1a(1)', 'Phase1b(a2)~1']);
    expect(partsOf(steps[3])?.slice(0, 3)).toEqual([
      ' |  | m = [bal |-> 1, type |-> "1a"]',
      'm.type = "1a" | true | "1a"',
      'm.bal > maxBal[a] | true | 1 > -1',
    ]);
    expect(steps[3]?.definitions.map(({ name }) => name)).toEqual(['Phase1b']);
  });

  it('are those of the branch, the LET and the called action, and of Init in the first state', async () => {
    const source = model(`Init == x = 0
Add(n) == /\\ n > 0
          /\\ x' = x + n
Step == LET d == x + 2 IN IF x > 0 THEN x' = 0 ELSE Add(d) /\\ (x = 1 \\/ x < 1)
Next == Step`);
    const { steps } = await explainRun(source, ['0', 'Add(2)']);
    expect(steps.map(({ definitions }) => definitions.map(({ name }) => name))).toEqual([
      ['Init'],
      ['Step', 'Add'],
    ]);
    expect(partsOf(steps[1])).toEqual([
      ' |  | d = 2',
      'x > 0 | false | 0 > 0',
      'Add(d) | true | Add(2)',
      'n > 0 | true | 2 > 0',
      "x' = x + n | true | 2",
      'x = 1 | false | 0 = 1',
      'x < 1 | true | 0 < 1',
    ]);
  });

  it('are shown with their TypeScript for every bundled action, unless it is edited', async () => {
    for (const root of ['MCPaxosTiny', 'MCVoting', 'MCConsensus']) {
      const path = root === 'MCConsensus' ? ['0', 'Next'] : exampleRun(root);
      const { steps } = await explainRun(bundled.source(root), path);
      expect(
        steps.flatMap(({ definitions }) => definitions).filter((text) => !bundled.actionTexts(text)),
      ).toEqual([]);
    }
    const text = paxos.files['Paxos.tla']?.replace('m.bal > maxBal[a]', 'm.bal >= maxBal[a]') ?? '';
    const edited = { ...paxos, files: { ...paxos.files, 'Paxos.tla': `\n${text}` } };
    const { steps } = await explainRun(edited, ['0', 'Phase1a(0)', 'Phase1b(a1)']);
    const names = steps.flatMap(({ definitions }) =>
      definitions.map((found) => bundled.actionTexts(found)?.name),
    );
    expect(names).toEqual(['Init', 'Phase1a', undefined]);
  });

  it.each([
    ['B(bob)', 'B', '"bob" # "x"'],
    ['B(bob, 1)', 'B', '"bob" # "x"'],
    ['B', 'B', '"ann" # "x"'],
  ])(
    "are those of the action that a trace's event names, if others have its effect: %s",
    async (label, name, values) => {
      const source = model(`Init == x = 0
A(w) == w # "x" /\\ x' = 1
B(w, k) == w # "x" /\\ x' = k
Next == \\E w \\in {"ann", "bob"} : A(w) \\/ B(w, 1)`);
      const step = { label, to: -1, state: { x: '1' }, isObserved: true } as const;
      const { definitions, parts } = (await Explainer.open(source)).explain({ x: '0' }, step);
      expect([definitions[0]?.name, parts[0]?.values]).toEqual([name, values]);
    },
  );

  it('are absent, as are its images, if a trace has hidden steps before it', async () => {
    const { run } = await explainRun(paxos, exampleRun('MCPaxosTiny'));
    const jump = { label: 'Phase2b(a2)', to: -1, state: run[6]?.state ?? {}, isObserved: true } as const;
    const explainer = await Explainer.open(paxos);
    expect(explainer.explain(run[4]?.state, jump)).toMatchObject({ definitions: [], images: [] });
    expect(explainer.explain(run[5]?.state, jump).images).toHaveLength(2);
  });
});

describe('a guard that is switched off', () => {
  it.each(['Phase2a.1', 'Phase2a.2', 'Phase2a.3', 'Phase2a.3.1', highestVote, 'Phase2b.1'])(
    'is bypassed by exactly the steps that Paxos does not allow: %s',
    async (id) => {
      const found = await searchWithout(three, [id]);
      const explainer = await Explainer.open(three, [id]);
      const [weak, strict] = await Promise.all([
        ModelSession.open(explainer.weakened),
        ModelSession.open(three),
      ]);
      const run = weak.replay(found);
      const marks = run.slice(1).map((step, index) => explainer.explain(run[index]?.state, step).bypassed);
      const isAllowed = (index: number) =>
        strict.replay(
          { path: found.path.slice(index + 1), states: found.states.slice(index + 1) },
          found.states[index],
        ).length > 1;
      expect(marks).toEqual(marks.map((_, index) => (isAllowed(index) ? [] : [id])));
      expect(marks.flat()).toContain(id);
    },
  );

  it('is marked in an arm of a CASE', async () => {
    const source = model("Init == x = 0\nNext == CASE x = 1 -> x' = 0 [] x = 0 -> (x > 6 /\\ x' = 2)");
    const { steps } = await explainRun(source, ['0', 'Next'], ['Next.1']);
    expect(steps[1]?.bypassed).toEqual(['Next.1']);
  });

  it('is never a mere TRUE', async () => {
    const { outline } = await Explainer.open(model("Init == x = 0\nNext == TRUE /\\ x < 1 /\\ x' = 1"));
    expect(outline.guards.map(({ text }) => text)).toEqual(['x < 1']);
  });

  it('may contain another that is switched off', async () => {
    const { steps } = await explainRun(three, exampleRun('MCPaxosThree'), ['Phase2a.3', highestVote]);
    expect(steps.flatMap(({ bypassed }) => bypassed)).toEqual([]);
  });

  it('does no harm as "highest vote" with two ballots, and the pass names them', async () => {
    const { verdict, summary } = await searchWithout(paxos, [highestVote]);
    expect([verdict, summary]).toEqual(['passed', expect.stringContaining('Ballot = {0, 1}.')]);
    expect((await searchWithout(three, [])).verdict).toBe('passed');
  });

  it('fails the search by an invariant if the refinement still holds', async () => {
    const abstract = "---- MODULE A ----\nVARIABLE x\nSpec == x = 0 /\\ [][x' \\in {0, 1, 2}]_x\n====";
    const definitions =
      "Init == x = 0\nNext == x' = 0 \\/ x' = 2 \\/ (x > 5 /\\ x' = 1)\nInv == x # 1\nA == INSTANCE A\nR == A!Spec";
    const source = model(definitions, 'PROPERTY R INVARIANT Inv CHECK_DEADLOCK FALSE');
    const search = (off: readonly string[]) =>
      searchWithout({ ...source, files: { ...source.files, 'A.tla': abstract } }, off);
    expect((await search([])).verdict).toBe('passed');
    expect((await search(['Next.1'])).summary).toContain('Inv is violated');
  });

  it('leads to two chosen values, from an earlier state if the run has ruled that out', async () => {
    const off = ['Phase2b.1'];
    const { run } = await explainRun(paxos, exampleRun('MCPaxosTiny'), off);
    const states = run.map(({ state }) => state);
    const found = await continueToViolation(paxos, off, states, 'V!C!Inv');
    if (typeof found === 'string') throw new Error(found);
    expect(found.from).toBe(5);
    const whole = [...states.slice(0, 6), ...found.states];
    const session = await ModelSession.open((await Explainer.open(paxos, off)).weakened);
    expect(session.replay({ path: whole.map(() => ''), states: whole })).toHaveLength(whole.length);
    const [chosen] = await evaluateAlong(paxos, ['V!chosen'], whole);
    expect(chosen?.values?.at(-1)).toEqual({ value: '{v1, v2}' });
    expect(await continueToViolation(paxos, [], states, 'V!C!Inv')).toBe('unreachable');
  });
});

it('evaluates state and action expressions along a run, and reports each error where it occurs', async () => {
  const source = model("Init == x = 0\nNext == x' = x + 1");
  const texts = ['x', "x = 1 /\\ x' = 2", '<<7>>[x]', 'y', '[]x'];
  const results = await evaluateAlong(source, texts, [{ x: '0' }, { x: '1' }, { x: '2' }]);
  expect(
    results.map(({ values }) => values?.map(({ value, problem }) => value ?? (problem && 'error'))),
  ).toEqual([['0', '1', '2'], [undefined, 'FALSE', 'TRUE'], ['error', '7', 'error'], undefined, undefined]);
  expect(results[3]?.problem?.message).toContain('y');
});
