import type { Cluster } from '@synod/roles';
import type { Move, Schedule } from '../paxos/run.js';
import { openWorld } from '../paxos/world.js';
import { type Protocol, productionProtocol } from '../simulation/protocols.js';
import type { StoryEvent } from './event.js';
import { acceptorTable, table, wrap } from './layout.js';
import { createNarrator, type Entry, type Narrator } from './narrator.js';
import { parliamentVocabulary } from './parliament-vocabulary.js';
import { paxosVocabulary } from './paxos-vocabulary.js';
import { storyState } from './state.js';
import type { Part, Story } from './story.js';
import { createView, type View } from './view.js';

const width = 96;

/**
 * The state of a narration. A story is a scripted simulation: a list of moves (simulator events) with commentary. Each
 * branch (an alternative continuation of the story) starts a new narration by replaying the moves so far.
 */
interface Narration {
  readonly story: Story;
  readonly view: View;
  readonly narrator: Narrator;
  readonly events: StoryEvent[];
  readonly savedStates: Map<string, string>;
  readonly steps: NarratedStep[];
  readonly applied: Move[];
}

/**
 * Runs a story, checks each claim against the run, and returns the narration.
 *
 * @param options `protocol` replaces the production implementation, to see which stories a change breaks
 * @throws Error naming the story and the claim, if a claim is false
 */
export function narrateStory(story: Story, options: { readonly protocol?: Protocol } = {}): string {
  const blocks = [heading(story.title, '=')];
  const main = startNarration(story, options);
  for (const part of mergeMoves(story.parts)) {
    if (part.type !== 'branch') {
      blocks.push(...renderPart(main, part));
      continue;
    }
    const branch = startNarration(story, options);
    for (const [name, saved] of main.savedStates) branch.savedStates.set(name, saved);
    narrateMoves(branch, main.applied);
    blocks.push(
      heading(part.title, '-'),
      ...mergeMoves(part.parts).flatMap((inner) => renderPart(branch, inner)),
    );
  }
  return `${blocks.join('\n\n')}\n`;
}

/** Merges adjacent `moves` parts, so that they are narrated together. */
function mergeMoves<P extends Part>(parts: readonly P[]): readonly P[] {
  const all: P[] = [];
  for (const part of parts) {
    const last = all.at(-1);
    if (last?.type === 'moves' && part.type === 'moves') {
      all[all.length - 1] = { ...last, moves: [...last.moves, ...part.moves] };
    } else all.push(part);
  }
  return all;
}

function startNarration(story: Story, options: { readonly protocol?: Protocol }): Narration {
  const view = createView(story.cluster, {
    protocol: options.protocol ?? story.protocol ?? productionProtocol,
  });
  const events: StoryEvent[] = [];
  const vocabulary = story.words === 'paxos' ? paxosVocabulary : parliamentVocabulary;
  const narrator = createNarrator(view, story.cluster, vocabulary, {
    onEvent: (event) => events.push(event),
  });
  return { story, view, narrator, events, savedStates: new Map(), steps: [], applied: [] };
}

function renderPart(
  narration: Narration,
  part: Exclude<Part, { readonly type: 'branch' }>,
): readonly string[] {
  const { story, view, events, savedStates, steps } = narration;
  const currentState = () => storyState(view, story.cluster, events, savedStates);
  switch (part.type) {
    case 'prose':
      return [wrap(part.text, width)];
    case 'moves':
      return [narrateMoves(narration, part.moves).join('\n')];
    case 'holdings':
      return [acceptorTable(currentState(), story.cluster.acceptors)];
    case 'ledgers':
      return [ledgerTable(steps, story.cluster)];
    case 'remember':
      savedStates.set(part.name, currentState().everything());
      return [];
    case 'claim':
      if (!part.holds(currentState())) throw new Error(`false claim in story ${story.name}: ${part.text}`);
      return [wrap(part.text, width)];
  }
}

function narrateMoves(
  { story, narrator, steps, applied }: Narration,
  next: readonly Move[],
): readonly string[] {
  applied.push(...next);
  return narrator.narrate(next).map(({ text, entries }) => {
    steps.push({ entries });
    return wrap(text, width, story.words === 'paxos' ? '  - ' : `${String(steps.length).padStart(4)}. `);
  });
}

function heading(title: string, line: string): string {
  return `${title}\n${line.repeat(title.length)}`;
}

/** The records written by the moves that one sentence describes. */
interface NarratedStep {
  readonly entries: readonly Entry[];
}

/**
 * Tabulates each node's write-ahead log (its "ledger" in Lamport's parable). Each record is listed with the number of
 * the narrated step that wrote it.
 */
function ledgerTable(steps: readonly NarratedStep[], { acceptors }: Cluster): string {
  const lines = acceptors.flatMap((node) => {
    const written = steps.flatMap(({ entries }, i) =>
      entries.filter((entry) => entry.node === node).map(({ record }) => [i + 1, record] as const),
    );
    if (written.length === 0) return [[node, '', '(empty)']];
    return written.map(([step, record], i) => [
      i === 0 ? node : '',
      `${step}`,
      parliamentVocabulary.record(record),
    ]);
  });
  return table([['ledger', 'step', 'entry'], ...lines]);
}

/** One path through a story. */
export interface StorySchedule {
  /** The branch's name, or the story's if it has no branches. */
  readonly name: string;
  readonly schedule: Schedule;
}

/** The schedules of a story, one per branch. They can be replayed or modified. */
export function storySchedules(story: Story): readonly StorySchedule[] {
  const schedules: StorySchedule[] = [];
  const prefix: Move[] = [];
  for (const part of story.parts) {
    if (part.type === 'moves') prefix.push(...part.moves);
    if (part.type === 'branch')
      schedules.push(enabledSchedule(story, part.name, [...prefix, ...movesOf(part.parts)]));
  }
  return schedules.length > 0 ? schedules : [enabledSchedule(story, story.name, prefix)];
}

function movesOf(parts: readonly Part[]): readonly Move[] {
  return parts.flatMap((part) => (part.type === 'moves' ? part.moves : []));
}

/** Drops the moves that are not enabled, such as a sync with nothing to write. */
function enabledSchedule({ cluster, protocol }: Story, name: string, all: readonly Move[]): StorySchedule {
  const world = openWorld(cluster, { protocol });
  for (const move of all) world.apply(move);
  return { name, schedule: world.run().schedule };
}
