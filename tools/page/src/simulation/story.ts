import type { Move, Part, Story } from '@synod/simulator';
import { simulate } from './paxos.js';

/** A paragraph, a step or a heading of a story (a scripted, narrated Paxos scenario). */
export interface StoryItem {
  readonly type: 'text' | 'step' | 'title';
  readonly text: string;
  /** The simulator inputs (such as message deliveries and crashes) applied up to this item. */
  readonly moves: readonly Move[];
}

type LinearPart = Exclude<Part, { readonly type: 'branch' }>;
type Branch = Extract<Part, { readonly type: 'branch' }>;

/** The alternative endings of a story. */
export function storyBranches({ parts }: Story): readonly Branch[] {
  return parts.filter((part): part is Branch => part.type === 'branch');
}

/**
 * Flattens a story into items, each with the moves up to that point.
 *
 * @param branch the name of the alternative ending to append
 */
export function storyItems(story: Story, branch: string | undefined): readonly StoryItem[] {
  const commonParts = story.parts.filter((part): part is LinearPart => part.type !== 'branch');
  const ending = storyBranches(story).find(({ name }) => name === branch);
  const commonItems = partItems(story, commonParts, []);
  if (ending === undefined) return commonItems;
  const moves = commonItems.at(-1)?.moves ?? [];
  return [
    ...commonItems,
    { type: 'title', text: ending.title, moves },
    ...partItems(story, ending.parts, moves),
  ];
}

function partItems(
  story: Story,
  parts: readonly LinearPart[],
  before: readonly Move[],
): readonly StoryItem[] {
  const items: StoryItem[] = [];
  let applied = before;
  for (const part of parts) {
    if (part.type === 'prose' || part.type === 'claim')
      items.push({ type: 'text', text: part.text, moves: applied });
    if (part.type === 'ledgers')
      items.push(...story.cluster.acceptors.map((node) => ledgerItem(story, node, items, applied)));
    if (part.type !== 'moves') continue;
    const { rows, world } = simulate(story, [...applied, ...part.moves]);
    // The schedule omits moves that were not enabled, and `row.moves` does not count them either.
    const scheduled = world.run().schedule.moves;
    for (const row of rows.filter(({ moves }) => moves > applied.length))
      items.push({ type: 'step', text: row.description, moves: scheduled.slice(0, row.moves) });
    applied = scheduled;
  }
  return items;
}

/** An acceptor's promises and votes, each with the number of the item that tells of it. */
function ledgerItem(
  story: Story,
  node: string,
  items: readonly StoryItem[],
  moves: readonly Move[],
): StoryItem {
  const entries = simulate(story, moves)
    .rows.filter(({ lane, marker }) => lane === node && (marker === 'promise' || marker === 'vote'))
    .map((row) => {
      const step = 1 + items.findIndex((item) => item.type === 'step' && item.moves.length === row.moves);
      return `${row.description} (step ${step})`;
    });
  return { type: 'text', text: `The ledger of ${node}: ${entries.join('; ') || 'empty'}.`, moves };
}
