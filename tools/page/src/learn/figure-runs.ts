// The runs that the chapters show. The build takes their steps in the specifications, so a figure cannot drift from them.
import type { RunRow } from '../components/run-list.js';
import { imageText, runRows } from '../run/describe.js';
import type { EnabledStep, ModelSource } from '../types.js';
import { Explainer } from '../worker/explain.js';
import { ModelSession } from '../worker/model-session.js';
import type { Figure } from './types.js';

type FigureRun = readonly [shows: 'nodes' | 'diagram' | 'levels', root: string, labels: string];

/** By the names of their files in docs/learn/pictures. */
const runs: { readonly [name: string]: FigureRun } = {
  'fixed-rule': ['nodes', 'FixedRule', 'Propose(n1, red); Propose(n2, blue); Query(red); Query(blue)'],
  failover: [
    'nodes',
    'Failover',
    'Propose(n1, red); TimeOut(n2); Propose(n2, blue); Query(red); Query(blue)',
  ],
  'two-view-servers': [
    'nodes',
    'ViewServerDoubled',
    'Propose(n2, red); TimeOut(n3, n1); Hear(n2, n3); TimeOut(n4, n2); Hear(n1, n4); Propose(n1, blue); Query(red); Query(blue)',
  ],
  majority: ['nodes', 'Majority', 'Propose(n1, red); Propose(n2, blue); Crash(n3)'],
  revote: [
    'nodes',
    'Revote',
    'Propose(n1, red); Propose(n2, red); Propose(n3, blue); Query(red); TimeOut(n1, blue); Query(blue)',
  ],
  'phase-two-alone': [
    'nodes',
    'PhaseTwoAlone',
    'Propose(1, red); Propose(2, blue); Hear(n1, 1); Hear(n2, 1); Hear(n3, 2); Query(red); Hear(n1, 2); Query(blue)',
  ],
  promises: [
    'diagram',
    'MCVoting',
    'IncreaseMaxBal(a1, 0); IncreaseMaxBal(a3, 0); VoteFor(a1, 0, v2); IncreaseMaxBal(a1, 2); IncreaseMaxBal(a2, 2)',
  ],
  'highest-vote': [
    'diagram',
    'MCVoting',
    'IncreaseMaxBal(a1, 0); IncreaseMaxBal(a2, 0); VoteFor(a1, 0, v1); IncreaseMaxBal(a2, 1); IncreaseMaxBal(a3, 1); VoteFor(a2, 1, v2); IncreaseMaxBal(a3, 2); IncreaseMaxBal(a1, 3); IncreaseMaxBal(a2, 3)',
  ],
  'voting-refines-consensus': [
    'levels',
    'MCVoting',
    'IncreaseMaxBal(a1, 0); IncreaseMaxBal(a2, 0); VoteFor(a1, 0, v2); VoteFor(a2, 0, v2); VoteFor(a3, 0, v2)',
  ],
  'paxos-refines-voting': [
    'levels',
    'MCPaxosTiny',
    'Phase1a(0); Phase1b(a1); Phase1b(a2); Phase2a(0, v1); Phase2b(a1); Phase2b(a2)',
  ],
};

const laneOf = (argument = ''): string => argument.replace(/^\d/, 'p$&').replace(/^(?:red|blue)$/, 'c');

/** The steps of the algorithms of chapter 3, whose first argument is a node, a ballot, or the answer to a client. */
function nodeRows(steps: readonly EnabledStep[]): readonly RunRow[] {
  const parts = steps.map(({ label }) => label.split(/\W+/));
  return steps.map(({ label, description = '' }, index) => {
    const [action = '', first, second] = parts[index] ?? [];
    const source = parts.slice(0, index).findLastIndex(([, other]) => other === second);
    return {
      number: index + 1,
      label,
      description: label || 'initial state',
      lane: laneOf(first),
      marker: ({ Propose: 'proposal', Query: 'vote', Crash: 'crash' } as const)[action] ?? 'other',
      value: /red|blue/.exec(label)?.[0],
      reads: action === 'Hear' && source >= 0 ? [source] : [],
      notes: [
        {
          text:
            index === 0 ? 'Clients propose red and blue' : description || `Node ${first} stores ${second}`,
          isError: false,
        },
      ],
    };
  });
}

async function figureOf([shows, root, labels]: FigureRun, files: ModelSource['files']): Promise<Figure> {
  const cfg = (files[`${root}.cfg`] ?? '').replace('Ballot = {0, 1, 2}', 'Ballot = {0, 1, 2, 3}');
  const explainer = await Explainer.open({ root, files, cfg });
  const session = await ModelSession.open(explainer.weakened);
  const path = labels.split('; ');
  // Initial states differ in what the clients propose.
  const steps = session.info.initial
    .map(({ to }) => session.replay({ path: [String(to), ...path] }))
    .find(({ length }) => length > path.length);
  if (steps === undefined) throw new Error(`${root} does not allow ${labels}`);
  const withLevels = (row: RunRow, index: number): RunRow => {
    const { images } = explainer.explain(steps[index - 1]?.state, steps[index] as EnabledStep);
    const levels = images.map(
      (image, level) => `${explainer.outline.levels[level]?.module}: ${imageText(image)}`,
    );
    const text = (levels.length > 1 ? levels : [`chosen = ${images[0]?.state?.['chosen']}`, ...levels]).join(
      ' · ',
    );
    return { ...row, description: row.label, notes: [{ text, isError: false }] };
  };
  const rows = shows === 'nodes' ? nodeRows(steps) : runRows(steps, undefined);
  return {
    hasList: shows !== 'diagram',
    rows: shows === 'levels' ? rows.map(withLevels) : rows,
    states: steps.map(({ state, to }) => ({ state, marks: { chosen: session.inspect(to).marks.chosen } })),
  };
}

export async function figures(specs: ModelSource['files']): Promise<{ readonly [name: string]: Figure }> {
  const entries = Object.entries(runs).map(
    async ([name, run]) => [name, await figureOf(run, specs)] as const,
  );
  return Object.fromEntries(await Promise.all(entries));
}
