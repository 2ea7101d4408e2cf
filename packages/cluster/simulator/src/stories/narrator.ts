import type { Cluster, LedgerRecord, NodeId } from '@synod/roles';
import type { Move, Run, Schedule } from '../paxos/paxos-run.js';
import type { Protocol } from '../simulation/deployed-protocols.js';
import { refuseUnknown } from '../simulator-errors.js';
import { applyMove } from './fact-of-move.js';
import { alike, list, type Phrase, sentence, type Words, wrap } from './sentences.js';
import type { Fact, TimedFact } from './story-fact.js';
import { openView, type View } from './story-state.js';
import { parliamentWords, paxosWords } from './story-words.js';

export interface NarrateOptions {
  readonly words?: 'paxos' | 'parliament' | undefined;
  readonly protocol?: Protocol | undefined;
  /** The length of a line in characters (default: 96). */
  readonly width?: number | undefined;
}

const names: Record<keyof NarrateOptions, true> = { words: true, protocol: true, width: true };

/** Tells a schedule in sentences: first the members of the cluster, then each move, and every broken rule. */
export function narrateSchedule(schedule: Schedule, options: NarrateOptions = {}): string {
  refuseUnknown(options, names, 'narrateSchedule');
  const { words = 'paxos', width = 96, protocol } = options;
  const { cluster, moves, seed } = schedule;
  const view = openView(cluster, { protocol });
  let said = 0;
  const remarks = (): readonly string[] => {
    const fresh = view.world.violations.slice(said);
    said += fresh.length;
    return fresh.map(({ type, message }) => `Here something is wrong (${type}): ${message}`);
  };
  const told = narrator(view, cluster, words === 'paxos' ? paxosWords : parliamentWords, { remarks });
  const sentences = told.tell(moves).map(({ text }) => wrap(text, width, '  - '));
  const drawn = seed === undefined ? '' : ` It was drawn from seed ${seed}.`;
  return `${[wrap(whoTakesPart(cluster) + drawn, width), '', ...sentences, '', wrap(ending(view.world.run()), width)].join('\n')}\n`;
}

function whoTakesPart({ name, acceptors, proposers, learners, quorums }: Cluster): string {
  const most = proposers.length;
  return `Cluster ${name}: acceptors ${list(acceptors)} (quorums: ${quorums.type}); proposers ${list(proposers)}, of whom the first has the ballots 0, ${most}, ${2 * most} and so on; learners ${list(learners)}.`;
}

function ending({ learned, violations }: Run): string {
  const knowing = learned.map(({ node, val }) => `${node} (${val})`);
  const known =
    knowing.length === 0
      ? 'In the end nobody knows of a chosen value.'
      : `What was chosen is known to ${list(knowing)}.`;
  return violations.length === 0 ? known : `${known} Wrong: ${violations.length}.`;
}

/** A record, and the node whose ledger has it. */
export interface Entry {
  readonly node: NodeId;
  readonly record: LedgerRecord;
}

/** A sentence, and the records that were written with it. */
interface Sentence {
  readonly text: string;
  readonly entries: readonly Entry[];
}

/** Makes moves and tells their effects. */
export interface Narrator {
  /**
   * Returns sentences, in the order in which things happened. If several nodes did the same one after the
   * other, one sentence tells it.
   */
  tell(moves: readonly Move[]): readonly Sentence[];
}

/** A sentence before it is joined with similar ones. */
interface NarratedPart {
  readonly says: Phrase;
  readonly entries: readonly Entry[];
}

/** Options for a narrator. */
interface NarratorOptions {
  readonly onFact?: (fact: Fact) => void;
  /** Returns further remarks. Asked after each move. */
  readonly remarks?: () => readonly string[];
}

export function narrator(
  view: View,
  cluster: Cluster,
  words: Words,
  options: NarratorOptions = {},
): Narrator {
  const { onFact, remarks } = options;
  // The facts of each node that wait for its disk.
  const waiting = new Map<NodeId, readonly TimedFact[]>();
  return {
    tell(moves) {
      const parts: NarratedPart[] = [];
      for (let at = 0; at < moves.length; at += 1) {
        const move = moves[at] as Move;
        const came = applyMove(view, cluster, move, moves[at + 1]);
        if (came === undefined) continue;
        if (came.synced) at += 1;
        parts.push(...phrasesOf(move, came.told, waiting, words));
        if (came.told !== undefined) onFact?.(came.told.fact);
        for (const text of remarks?.() ?? []) parts.push({ says: { who: '', one: text }, entries: [] });
      }
      return sentencesOf(parts);
    },
  };
}

/** The sentences of a move. A fact that waits for the disk is told when the disk has written its records. */
function phrasesOf(
  move: Move,
  told: TimedFact | undefined,
  waiting: Map<NodeId, readonly TimedFact[]>,
  words: Words,
): readonly NarratedPart[] {
  if (move.move === 'sync') return late(move.node, waiting, words);
  if (told === undefined) return [];
  const { fact, records, when } = told;
  const { who } = fact;
  if (fact.type === 'crashes') waiting.delete(who);
  const before = waiting.get(who);
  if (when === 'waiting' || (before !== undefined && records.length === 0 && seen.has(fact.type))) {
    waiting.set(who, [...(before ?? []), told]);
    return records.length === 0 ? [] : [{ says: words.waits(who, records), entries: [] }];
  }
  // Facts that waited for the disk come before those that need not wait.
  const earlier = records.length > 0 ? late(who, waiting, words) : [];
  return [...earlier, { says: words.says(fact, records), entries: entriesOf(told) }];
}

function late(
  who: NodeId,
  waiting: Map<NodeId, readonly TimedFact[]>,
  words: Words,
): readonly NarratedPart[] {
  const held = waiting.get(who) ?? [];
  waiting.delete(who);
  return held.map((told) => {
    const { one } = words.says(told.fact, told.records);
    return { says: { who: `${words.late} ${who}`, one }, entries: entriesOf(told) };
  });
}

/** The facts that others or clients notice. They wait for all earlier records of their node. */
const seen: ReadonlySet<Fact['type']> = new Set<Fact['type']>([
  'begins',
  'promises',
  'refuses',
  'proposes',
  'finds nothing',
  'votes',
  'learns',
  'asks again',
  'inquires',
  'knows',
  'tells',
  'hears of nothing',
]);

function entriesOf({ fact, records }: TimedFact): readonly Entry[] {
  return records.map((record) => ({ node: fact.who, record }));
}

function sentencesOf(parts: readonly NarratedPart[]): readonly Sentence[] {
  const groups: NarratedPart[][] = [];
  for (const part of parts) {
    const last = groups.at(-1);
    if (last !== undefined && alike([...last, part].map(({ says }) => says))) last.push(part);
    else groups.push([part]);
  }
  return groups.map((group) => ({
    text: sentence(group.map(({ says }) => says)),
    entries: group.flatMap(({ entries }) => entries),
  }));
}
