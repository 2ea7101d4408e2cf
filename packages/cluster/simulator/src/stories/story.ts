import type { Cluster } from '@synod/roles';
import type { Move } from '../paxos/run.js';
import type { Protocol } from '../simulation/protocols.js';
import type { StoryState } from './state.js';

/** A narrated scenario: a scripted schedule with commentary and checked claims. */
export interface Story {
  /** An identifier such as `three-acceptors`. */
  readonly name: string;
  readonly title: string;
  /** A one-line summary. */
  readonly summary: string;
  readonly cluster: Cluster;
  /** An implementation with a seeded bug, for a story that shows its effect. Default: the production code. */
  readonly protocol?: Protocol;
  /** The terminology to use: from Paxos.tla, or from "The Part-Time Parliament". */
  readonly words: 'paxos' | 'parliament';
  readonly parts: readonly Part[];
}

/** A part of a story. */
export type Part =
  | { readonly type: 'prose'; readonly text: string }
  | { readonly type: 'moves'; readonly moves: readonly Move[] }
  /** A table of the acceptors' promises and votes. */
  | { readonly type: 'holdings' }
  /** A table of each node's write-ahead log records, and when they were written. */
  | { readonly type: 'ledgers' }
  /** Saves the current state under a name, for a later claim. */
  | { readonly type: 'remember'; readonly name: string }
  /** A sentence that is checked against the run. Narration throws if it is false. */
  | { readonly type: 'claim'; readonly text: string; readonly holds: (state: StoryState) => boolean }
  /** An alternative continuation. It does not affect the parts that follow it. */
  | {
      readonly type: 'branch';
      readonly name: string;
      readonly title: string;
      readonly parts: readonly Exclude<Part, { readonly type: 'branch' }>[];
    };

export function prose(text: string): Part & { readonly type: 'prose' } {
  return { type: 'prose', text };
}

export function moves(...groups: readonly (readonly Move[])[]): Part & { readonly type: 'moves' } {
  return { type: 'moves', moves: groups.flat() };
}

export function claim(
  text: string,
  holds: (state: StoryState) => boolean,
): Part & { readonly type: 'claim' } {
  return { type: 'claim', text, holds };
}
