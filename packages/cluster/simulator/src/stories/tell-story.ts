import type { Cluster } from '@synod/roles';
import type { Move, Schedule } from '../paxos/paxos-run.js';
import { openWorld } from '../paxos/paxos-world.js';
import type { Protocol } from '../simulation/deployed-protocols.js';
import { type Entry, type Narrator, narrator } from './narrator.js';
import { holdings, table, wrap } from './sentences.js';
import type { Fact } from './story-fact.js';
import { openView, type StoryState, storyState, type View } from './story-state.js';
import { parliamentWords, paxosWords } from './story-words.js';

const width = 96;

/** The state of a telling. Each branch begins a new one after the moves made so far. */
interface Telling {
  readonly story: Story;
  readonly view: View;
  readonly narrator: Narrator;
  readonly facts: Fact[];
  readonly memory: Map<string, string>;
  readonly pages: Page[];
  readonly made: Move[];
}

/**
 * Tells a whole story. It replays the schedule, and compares each claim with the run.
 *
 * @param options another protocol, to see which stories it breaks
 * @throws an Error that names the story and the sentence, if a claim is false
 */
export function tellStory(story: Story, options: { readonly protocol?: Protocol } = {}): string {
  const blocks = [heading(story.title, '=')];
  const main = begin(story, options);
  for (const part of joined(story.parts)) {
    if (part.type !== 'branch') {
      blocks.push(...block(main, part));
      continue;
    }
    const branch = begin(story, options);
    for (const [name, kept] of main.memory) branch.memory.set(name, kept);
    tellMoves(branch, main.made);
    blocks.push(heading(part.title, '-'), ...joined(part.parts).flatMap((inner) => block(branch, inner)));
  }
  return `${blocks.join('\n\n')}\n`;
}

/** Joins moves that follow each other, so that they are told together. */
function joined<P extends Part>(parts: readonly P[]): readonly P[] {
  const all: P[] = [];
  for (const part of parts) {
    const last = all.at(-1);
    if (last?.type === 'moves' && part.type === 'moves') {
      all[all.length - 1] = { ...last, moves: [...last.moves, ...part.moves] };
    } else all.push(part);
  }
  return all;
}

function begin(story: Story, options: { readonly protocol?: Protocol }): Telling {
  const view = openView(story.cluster, options);
  const facts: Fact[] = [];
  const words = story.words === 'paxos' ? paxosWords : parliamentWords;
  const told = narrator(view, story.cluster, words, { onFact: (fact) => facts.push(fact) });
  return { story, view, narrator: told, facts, memory: new Map(), pages: [], made: [] };
}

function block(telling: Telling, part: Exclude<Part, { readonly type: 'branch' }>): readonly string[] {
  const { story, view, facts, memory, pages } = telling;
  const now = () => storyState(view, story.cluster, facts, memory);
  switch (part.type) {
    case 'prose':
      return [wrap(part.text, width)];
    case 'moves':
      return [tellMoves(telling, part.moves).join('\n')];
    case 'holdings':
      return [holdings(now(), story.cluster.acceptors)];
    case 'ledgers':
      return [ledgers(pages, story.cluster)];
    case 'remember':
      memory.set(part.name, now().everything());
      return [];
    case 'claim':
      if (!part.holds(now())) throw new Error(`the story ${story.name} claims what is not so: ${part.text}`);
      return [wrap(part.text, width)];
  }
}

function tellMoves(
  { story, narrator: told, pages, made }: Telling,
  next: readonly Move[],
): readonly string[] {
  made.push(...next);
  return told.tell(next).map(({ text, entries }) => {
    pages.push({ entries });
    return wrap(text, width, story.words === 'paxos' ? '  - ' : `${String(pages.length).padStart(4)}. `);
  });
}

function heading(title: string, line: string): string {
  return `${title}\n${line.repeat(title.length)}`;
}

/** The records that were written with one sentence. */
interface Page {
  readonly entries: readonly Entry[];
}

/** Lists every ledger line by line, with the number of the sentence in which each record was written. */
function ledgers(pages: readonly Page[], { acceptors }: Cluster): string {
  const lines = acceptors.flatMap((node) => {
    const written = pages.flatMap(({ entries }, at) =>
      entries.filter((entry) => entry.node === node).map(({ record }) => [at + 1, record] as const),
    );
    if (written.length === 0) return [[node, '', '(nothing)']];
    return written.map(([step, record], at) => [
      at === 0 ? node : '',
      `${step}`,
      parliamentWords.record(record),
    ]);
  });
  return table([['ledger of', 'at', 'what it says'], ...lines]);
}

/** A story: a schedule, told move by move, and its lesson. */
export interface Story {
  /** `three-acceptors` */
  readonly name: string;
  readonly title: string;
  /** The lesson in one line. */
  readonly summary: string;
  readonly cluster: Cluster;
  readonly words: 'paxos' | 'parliament';
  readonly parts: readonly Part[];
}

/** A piece of a story. */
export type Part =
  | { readonly type: 'prose'; readonly text: string }
  | { readonly type: 'moves'; readonly moves: readonly Move[] }
  /** A table of the acceptors' promises and votes. */
  | { readonly type: 'holdings' }
  /** The content of each ledger, with the time of each record. */
  | { readonly type: 'ledgers' }
  /** Remembers the current state under a name, for a later claim. */
  | { readonly type: 'remember'; readonly name: string }
  /** A sentence that is compared with the run. If it is false, the story is not told. */
  | { readonly type: 'claim'; readonly text: string; readonly holds: (standing: StoryState) => boolean }
  /** One way to go on from here. The parts after it go on from here too. */
  | {
      readonly type: 'branch';
      readonly name: string;
      readonly title: string;
      readonly parts: readonly Exclude<Part, { readonly type: 'branch' }>[];
    };

export function prose(text: string): Part & { readonly type: 'prose' } {
  return { type: 'prose', text };
}

export function moves(...made: readonly (readonly Move[])[]): Part & { readonly type: 'moves' } {
  return { type: 'moves', moves: made.flat() };
}

export function claim(
  text: string,
  holds: (standing: StoryState) => boolean,
): Part & { readonly type: 'claim' } {
  return { type: 'claim', text, holds };
}

/** One way through a story. */
export interface StorySchedule {
  /** The name of the branch, or of the story if it has none. */
  readonly name: string;
  readonly schedule: Schedule;
}

/** The schedules of a story, one for each branch. They can be replayed, or changed to see the difference. */
export function storySchedules(story: Story): readonly StorySchedule[] {
  const found: StorySchedule[] = [];
  const made: Move[] = [];
  for (const part of story.parts) {
    if (part.type === 'moves') made.push(...part.moves);
    if (part.type === 'branch') found.push(possible(story, part.name, [...made, ...movesOf(part.parts)]));
  }
  return found.length > 0 ? found : [possible(story, story.name, made)];
}

function movesOf(parts: readonly Part[]): readonly Move[] {
  return parts.flatMap((part) => (part.type === 'moves' ? part.moves : []));
}

/** Leaves out moves that change nothing, such as a sync when the disk has nothing to do. */
function possible({ cluster }: Story, name: string, all: readonly Move[]): StorySchedule {
  const world = openWorld(cluster);
  for (const move of all) world.apply(move);
  return { name, schedule: world.run().schedule };
}
