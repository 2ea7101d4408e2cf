import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { loadModules } from '@synod/compiler';
import { clusterOf } from '@synod/roles';
import { stories } from '@synod/simulator';
import { expect, it } from 'vitest';
import { layOutRun } from '../src/components/run-folds.js';
import { actionSentence } from '../src/describe/action.js';
import { describeStep, explainDisabledStep } from '../src/describe/step.js';
import { explainDivergence, stateAfter, traceFolds, traceRows, verdictText } from '../src/describe/trace.js';
import { appendMove, simulate } from '../src/simulation/paxos.js';
import { storyBranches, storyItems } from '../src/simulation/story.js';
import { toBallotState } from '../src/state/ballot-state.js';
import { findCounterexample } from '../src/worker/find-counterexample.js';
import { ModelSession } from '../src/worker/model-session.js';
import { validateTraceFiles } from '../src/worker/validate-trace.js';
import { doors, longForgottenPromise } from './long-traces.js';

const root = join(import.meta.dirname, '../../..');
const readSpecs = (dir: string) =>
  Object.fromEntries(
    readdirSync(join(root, dir))
      .filter((file) => /\.(?:tla|cfg)$/.test(file))
      .map((file) => [file, readFileSync(join(root, dir, file), 'utf8')]),
  );
const files = { ...readSpecs('specs/study'), ...readSpecs('specs') };
const source = (name: string) => ({ root: name, files, cfg: files[`${name}.cfg`] ?? '' });

const validate = async (name: string) => {
  const bytes = readFileSync(join(root, 'traces/executions', name));
  return validateTraceFiles([{ name, bytes }], source('MCPaxosTiny'));
};

it('explains a broken promise, and points to the promise and to the vote that breaks it', async () => {
  const result = await validate('paxos-forgotten-promise.ndjson');
  const state = stateAfter(result, result.allowed) ?? {};
  const explanation =
    result.report.divergence && explainDivergence(result.report.divergence, toBallotState(state));
  expect(explanation?.text).toBe('a2 voted in ballot 0 after it had promised ballot 1.');
  const rows = traceRows(result, explanation);
  const diverging = rows[result.allowed];
  expect([diverging?.number, diverging?.description, rows[diverging?.brokenPromiseRow ?? 0]?.number]).toEqual(
    [10, 'a2 votes for v1 in ballot 0', 8],
  );
  expect(rows.slice(result.allowed + 1).map(({ marker }) => marker)).toEqual(['unchecked', 'unchecked']);
});

/**
 * Lays out a trace with all folds (collapsible ranges of steps) closed. `visible` has the line number of each visible
 * step, and the negated length of each fold.
 */
async function layOutFolded(text: string, modelSource: Parameters<typeof validateTraceFiles>[1]) {
  const result = await validateTraceFiles([{ name: 'log', bytes: Buffer.from(text) }], modelSource);
  const { divergence } = result.report;
  const rows = traceRows(
    result,
    divergence && explainDivergence(divergence, toBallotState(stateAfter(result, result.allowed) ?? {})),
  );
  const { items } = layOutRun(rows.length, traceFolds(result, rows), [], result.allowed);
  return {
    result,
    rows,
    visible: items.map((item) =>
      typeof item === 'number' ? rows[item]?.number : item.first - item.last - 1,
    ),
  };
}

it('folds a long trace, except for the proposal that the vote read and the promise that it breaks', async () => {
  const { rows, visible } = await layOutFolded(longForgottenPromise(), source('MCPaxosTiny'));
  expect(visible).toEqual([
    -1803, 1805, -1802, 3608, -1195, 4804, 4805, 4806, 4807, 4808, 4809, 4810, 4811, 4812, -1800,
  ]);
  expect([rows[1803]?.description, rows[3606]?.description]).toEqual([
    'ballot 0 proposes v1',
    'a2 promises ballot 1',
  ]);
  expect([rows[4808]?.reads, rows[4808]?.brokenPromiseRow]).toEqual([[1803], 3606]);
});

it('keeps the cause of a divergence visible for any specification, and omits states that were not retained', async () => {
  const { 'log.ndjson': text = '', ...specFiles } = doors(2000);
  const { result, visible } = await layOutFolded(text, {
    root: 'Doors',
    files: specFiles,
    cfg: specFiles['Doors.cfg'] ?? '',
  });
  expect(visible.slice(0, 4)).toEqual([-20, 22, -1963, 1986]);
  expect([21, 1000, 1990].map((position) => stateAfter(result, position)?.['x'])).toEqual([
    '20',
    undefined,
    '1988',
  ]);
});

it('words the verdict differently for a conforming and an inconclusive trace', async () => {
  const { report, steps, allowed } = await validate('paxos.ndjson');
  expect(verdictText(report)).toBe('The trace conforms to Paxos (7 events).');
  expect(steps).toHaveLength(allowed);
  const inconclusive = { ...report, verdict: 'could not tell' as const, reason: 'a line is corrupt' };
  expect(verdictText(inconclusive)).toBe('Inconclusive: a line is corrupt');
});

it('explains a proposal of an unsafe value', async () => {
  const { report, ...result } = await validate('paxos-other-value.ndjson');
  const ballotState = toBallotState(stateAfter({ report, ...result }, result.allowed) ?? {});
  expect(report.divergence && explainDivergence(report.divergence, ballotState).text).toBe(
    'Ballot 1 proposed v2 although a promise reported a vote for another value.',
  );
});

it('lists enabled and disabled steps', async () => {
  const paxos = await ModelSession.open(source('MCPaxosTiny'));
  const [start] = paxos.info.initial;
  const { next } = paxos.inspect(start?.to ?? 0);
  expect(next.map(({ label, state }) => describeStep(label, state).description)).toEqual([
    'ballot 0 starts',
    'ballot 1 starts',
  ]);
  const [disabled] = paxos.disabledSteps(start?.to ?? 0);
  expect(disabled?.conditions[0]?.text).toBe('\\E m \\in msgs');
  expect(explainDisabledStep(disabled?.label ?? '', start?.state ?? {}, disabled?.conditions ?? [])).toBe(
    'a1 has no ballot to promise',
  );
});

it('finds a counterexample in a model that can return to its initial state', async () => {
  const module = [
    '---- MODULE M ----',
    'EXTENDS Naturals',
    'VARIABLE x',
    'Init == x = 0',
    "Next == x' = (x + 1) % 3",
    'Inv == x < 2',
    '====',
  ];
  const cfg = 'INIT Init NEXT Next INVARIANT Inv';
  const { path } = await findCounterexample({ root: 'M', files: { 'M.tla': module.join('\n') }, cfg });
  expect(path).toEqual(['', 'Next', 'Next']);
});

it('replays a schedule in a simulated cluster', () => {
  const cluster = clusterOf(['a1', 'a2', 'a3'], { proposers: ['p0'], learners: ['p0'] });
  const proposed = appendMove({ cluster }, [], { move: 'propose', node: 'p0', value: 'A' });
  const delivered = appendMove({ cluster }, proposed, {
    move: 'deliver',
    from: 'p0',
    to: 'a1',
    type: '1a',
    bal: 0,
  });
  const { rows, ballots } = simulate({ cluster }, delivered);
  expect(rows.map(({ description, lane, reads }) => [description, lane, reads])).toEqual([
    ['ballot 0 starts', 'p0', []],
    ['a1 promises ballot 0', 'a1', [0]],
  ]);
  expect(ballots).toBe(2);
});

it('plays every story to its end, including each alternative ending', () => {
  for (const story of stories) {
    for (const name of [undefined, ...storyBranches(story).map((branch) => branch.name)]) {
      const items = storyItems(story, name);
      const counts = items.map(({ moves }) => moves.length);
      expect(counts, `${story.name} ${name}`).toEqual(counts.toSorted((a, b) => a - b));
      expect(items.filter(({ type }) => type === 'text').length).toBeGreaterThan(1);
    }
  }
});

it('describes a step with the comment above its action, unless that comment is a heading', async () => {
  const describe = async (dir: string, module: string, action: string, ...parameters: number[]) => {
    const modules = await loadModules(module, async (name) => readSpecs(dir)[`${name}.tla`]);
    return actionSentence(modules, { key: action, action, parameters });
  };
  expect(await describe('specs', 'Raft', 'Stand', 3, 0)).toBe('Server 3 becomes a candidate in term 0');
  expect(await describe('examples/two-phase-commit', 'TwoPhase', 'AskAll')).toBeUndefined();
});

it('substitutes a parameter whose name starts with "a", but not the article', async () => {
  const text =
    '---- MODULE M ----\n(* Acceptor acc casts a vote in ballot b. *)\nVote(acc, a, b) == TRUE\n====';
  const modules = await loadModules('M', async () => text);
  expect(actionSentence(modules, { key: 'Vote', action: 'Vote', parameters: [1, 2, 3] })).toBe(
    'Acceptor 1 casts a vote in ballot 3',
  );
});

it('keeps a fold open when the folds are rebuilt', () => {
  const fold = { first: 2, last: 7 };
  expect(layOutRun(10, [fold], [], 0).items).not.toContain(5);
  expect(layOutRun(10, [{ ...fold }], [fold], 0).items).toContain(5);
});

/** Takes steps from the first initial state. */
async function stepThrough(model: ReturnType<typeof source>, steps: string) {
  const session = await ModelSession.open(model);
  const { to = 0, state = {} } = session.replay({ path: ['0', ...steps.split(';')] }).at(-1) ?? {};
  const reason = (label: string) =>
    explainDisabledStep(
      label,
      state,
      session.disabledSteps(to).find((step) => step.label === label)?.conditions ?? [],
    );
  return { marks: session.inspect(to).marks, reason };
}

it("takes chosen and safe values from the module's operators", async () => {
  const paxos = source('MCPaxosTiny');
  const steps = 'Phase1a(0);Phase1b(a1);Phase1b(a2);Phase1b(a3);Phase2a(0, v1);Phase2b(a1);Phase2b(a2)';
  expect((await stepThrough(paxos, steps)).marks).toEqual({
    chosen: [[0, 'v1']],
    safe: [
      [0, 'v1'],
      [0, 'v2'],
      [1, 'v1'],
    ],
  });
  const unanimous = { ...paxos, cfg: paxos.cfg.replace(/Quorum = .*/, 'Quorum = {{a1, a2, a3}}') };
  expect((await stepThrough(unanimous, steps)).marks.chosen).toEqual([]);
});

it('explains a step by its false conjunct, and has no sentence for an edited one', async () => {
  const steps = ['Phase1a(1)', 'Phase1b(a1)', 'Phase1b(a2)'].join(';');
  const paxos = source('MCPaxosTiny');
  expect((await stepThrough(paxos, steps)).reason('Phase2a(0, v1)')).toBe(
    'ballot 0 cannot propose v1 without a quorum of promises',
  );
  const text = files['Paxos.tla']?.replace('m.bal > maxBal[a]', 'm.bal - 1 >= maxBal[a]') ?? '';
  const edited = await stepThrough({ ...paxos, files: { ...files, 'Paxos.tla': text } }, steps);
  expect(edited.reason('Phase1b(a1)')).toBeUndefined();
});

it('does not blame a vote when nobody has voted', async () => {
  const events = [
    { trace: 1, spec: 'Paxos' },
    { action: 'Phase1a', params: { b: 1 } },
    ...['a1', 'a2'].map((a) => ({ action: 'Phase1b', params: { a } })),
    { action: 'Phase2a', params: { b: 0, v: 'v1' } },
  ];
  const bytes = Buffer.from(events.map((event) => JSON.stringify(event)).join('\n'));
  const result = await validateTraceFiles([{ name: 'log', bytes }], source('MCPaxosTiny'));
  const { divergence } = result.report;
  const state = toBallotState(stateAfter(result, result.allowed) ?? {});
  expect(divergence && explainDivergence(divergence, state).text).toBe(
    'Ballot 0 proposed v1 without a quorum of promises.',
  );
});

it('draws all 50 states of majority voting that are three steps ahead', async () => {
  const session = await ModelSession.open(source('Majority'));
  const start = session.info.initial.find(({ state }) => state['proposed'] === '{blue, red}');
  const graph = session.valenceLevels(start?.to ?? 0);
  expect([graph?.levels[3]?.length, graph?.isPartial]).toEqual([50, false]);
});
