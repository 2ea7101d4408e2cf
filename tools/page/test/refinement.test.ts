import { describe, expect, it } from 'vitest';
import { firstFailure, imageText, levelTitle, runSummary } from '../src/run/describe.js';
import { distinction } from '../src/run/distinguish.js';
import { exampleRun } from '../src/run/examples.js';
import type { ModelSource } from '../src/types.js';
import { Explainer } from '../src/worker/explain.js';
import { ModelSession } from '../src/worker/model-session.js';
import { explainRun } from './explain-run.js';
import { bundled } from './models.js';
import { door, ring } from './refinement-models.js';

const openRefinements = async (source: ModelSource) => (await Explainer.open(source)).outline;

async function follow(source: ModelSource, path: readonly string[], removed: readonly string[] = []) {
  const { outline: info, steps } = await explainRun(source, path, removed);
  const images = steps.map((step) => step.images);
  return { info, steps, images, texts: images.map((row) => row.map(imageText).join(' | ')) };
}

it('maps six steps of Paxos to four of Voting and one of Consensus, with witnesses', async () => {
  const { info, steps, images, texts } = await follow(
    bundled.source('MCPaxosTiny'),
    exampleRun('MCPaxosTiny'),
  );
  expect(texts).toEqual([
    'initial state | initial state',
    'stutters | stutters',
    'IncreaseMaxBal(a1, 0) | stutters',
    'IncreaseMaxBal(a2, 0) | stutters',
    'stutters | stutters',
    'VoteFor(a1, 0, v1) | stutters',
    'VoteFor(a2, 0, v1) | Next',
  ]);
  expect(runSummary(info, steps)).toBe('6 steps of Paxos are 4 steps of Voting and 1 step of Consensus.');
  expect(images[6]?.[0]?.conditions.at(-1)).toMatchObject({
    text: '\\E Q \\in Quorum : ShowsSafeAt(Q, b, v)',
    witness: 'Q = {a1, a2}, c = -1',
  });
  expect(info.guards.map(({ id }) => id)).toEqual([
    'Phase1b.1',
    'Phase2a.1',
    'Phase2a.2',
    'Phase2a.3',
    'Phase2a.3.1',
    'Phase2a.3.2',
    'Phase2b.1',
  ]);
});

const abstract = `---- MODULE A ----
EXTENDS Integers
VARIABLE y
Init == y = 0
Inc(n) == y < 1 /\\ y' = y + n
Next == \\E n \\in 1..2 : Inc(n)
Spec == Init /\\ [][Next]_y
====`;

/** A counter that takes two steps for each step of A. */
function model(definitions: string): ModelSource {
  const text = `\ufeff---- MODULE M ----
EXTENDS Integers
VARIABLE x
Init == x = 0
Next ==\t/\\ (x + 0) <
\t\t(3)
\t/\\ x' = x + 1
A == INSTANCE A WITH y <- x \\div 2
P(e) == INSTANCE A WITH y <- e
${definitions}
====`.replaceAll('\n', '\r\n');
  return { root: 'M', files: { 'M.tla': text, 'A.tla': abstract }, cfg: 'INIT Init NEXT Next PROPERTY R' };
}

const fourSteps = ['0', 'Next', 'Next', 'Next', 'Next'];

describe("a user's module", () => {
  it.each([
    'A!Spec',
    'P(x \\div 2)!Spec',
    'LET h == x \\div 2 IN P(h)!Spec',
    'LET I == INSTANCE A WITH y <- x \\div 2 IN I!Spec',
    'A!Init /\\ [][A!Next]_(x \\div 2)',
    '\\A k \\in {2} : P(x \\div k)!Init /\\ [][UNCHANGED (x \\div k) \\/ P(x \\div k)!Next]_x',
  ])('follows %s, and blames the false guard of the attempted action', async (property) => {
    const { info, steps, images, texts } = await follow(model(`R == ${property}`), fourSteps, ['Next.1']);
    expect(texts).toEqual(['initial state', 'stutters', 'Inc(1)', 'stutters', 'no counterpart']);
    expect(firstFailure(info, steps)?.text).toBe('The step to state 5 has no counterpart in A.');
    expect(images[4]?.[0]).toMatchObject({ label: 'Inc(1)', conditions: [{ text: 'y < 1' }] });
  });

  it.each([
    ['P(x + 1)!Spec', 'The initial state has no counterpart in A.'],
    ['[][A!Next]_x', 'The step to state 2 has no counterpart in A.'],
    ['P(<<0>>[x + 1])!Spec', 'The step to state 2 cannot be evaluated in A.'],
  ])('does not pass %s', async (property, text) => {
    const { info, steps } = await follow(model(`R == ${property}`), ['0', 'Next']);
    expect(firstFailure(info, steps)?.text).toBe(text);
  });

  it.each([
    '[](x < 9)',
    'A!Init',
    'A!Spec \\/ P(x)!Spec',
    '\\E k \\in {1} : P(k)!Spec',
    '[][A!Next \\/ P(x)!Next]_x',
  ])('says that it cannot follow %s', async (property) => {
    const { levels, omissions } = await openRefinements(model(`R == ${property}`));
    expect([levels.length, omissions.length]).toEqual([0, 1]);
  });
});

it('blames the action whose effect is closest, and lists the ties', async () => {
  const { images } = await follow({ root: 'Ring', files: ring, cfg: ring['Ring.cfg'] }, [
    '0',
    'Push(a)',
    'Push(b)',
  ]);
  expect(images[2]?.[0]).toMatchObject({
    state: { q: '<<b, a>>' },
    label: 'Put(b)',
    ties: ['Put(a)', 'Get'],
  });
  const counter = await follow(model('R == P(3 * x)!Spec'), ['0', 'Next']);
  expect(counter.images[1]?.[0]).toMatchObject({ label: 'Inc(2)', ties: ['Inc(1)'] });
});

it('puts nested bullets in parentheses', async () => {
  const { guards } = await openRefinements({ root: 'Door', files: door, cfg: door['Door.cfg'] });
  expect(guards[0]?.text).toBe(String.raw`\/ (/\ (\/ key \/ card) /\ power) \/ card`);
});

it.each([
  ['\\/ x = 1\n\\/ x = 2', '\\/ x = 1 \\/ x = 2'],
  ['/\\ x = 1 => x = 2 \\* note\n/\\ (x = 3 \\/ x = 4)', '/\\ (x = 1 => x = 2) /\\ (x = 3 \\/ x = 4)'],
  ['\\/ \\E n \\in {} : x = n\n\\/ x = 2', '\\/ (\\E n \\in {} : x = n) \\/ x = 2'],
  ['~\t/\\ x = 1\n\t/\\ x = 2', '~ (/\\ x = 1 /\\ x = 2)'],
])('keeps the meaning of %j on one line', async (formula, expected) => {
  const { levels } = await openRefinements(model(`B == INSTANCE A WITH y <-\n${formula}\nR == B!Spec`));
  expect(levels[0]?.mapping[0]?.expression).toBe(expected);
});

it('tells steps with the same label apart', async () => {
  const session = await ModelSession.open(bundled.source('MCPaxosTiny'));
  const run = session.replay({ path: ['0', 'Phase1a(0)', 'Phase1b(a1)', 'Phase1a(1)'] });
  const { next } = session.inspect(run.at(-1)?.to ?? 0);
  const of = (label: string) =>
    next.filter((step) => step.label === label).map((step) => distinction(step, next));
  expect(of('Phase1b(a1)')).toEqual(['']);
  expect(of('Phase1b(a3)')).toEqual(['maxBal[a3] = 0', 'maxBal[a3] = 1']);
});

it.each(bundled.modelGroups[0]?.models.filter(({ root }) => root !== 'MCConsensus') ?? [])(
  'opens $title with a run that chooses a value',
  async ({ root }) => {
    const { info, steps, images } = await follow(bundled.source(root), exampleRun(root));
    expect(firstFailure(info, steps)).toBeUndefined();
    const moved = info.levels.filter((_, level) => images.some((row) => row[level]?.kind === 'step'));
    expect(moved.map(({ module }) => module)).toContain('Consensus');
  },
);

it('follows one instance per slot, and the theorems of each', async () => {
  const info = await openRefinements(bundled.source('MCRaft'));
  expect(info.levels.map((level) => levelTitle(level, info))).toEqual([
    'VotingSafe V(1)',
    'Consensus V(1)!C',
    'VotingSafe V(2)',
    'Consensus V(2)!C',
    'Log',
  ]);
  expect(info.omissions).toEqual([]);
});

it('shows a transcription only for the bundled text of a module', () => {
  const source = bundled.source('MCPaxosTiny');
  expect(bundled.transcription(source, 'Paxos', 'votes')).toMatch(/^const votes/);
  expect(bundled.transcription({ ...source, files: { 'Paxos.tla': '' } }, 'Paxos', 'votes')).toBeUndefined();
});
