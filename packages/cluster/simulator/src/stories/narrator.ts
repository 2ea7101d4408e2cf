import type { Cluster, LedgerRecord, NodeId } from '@synod/roles';
import { validateOptions } from '../errors.js';
import type { Move, Run, Schedule } from '../paxos/run.js';
import type { Protocol } from '../simulation/protocols.js';
import { applyAndDescribe } from './describe-move.js';
import type { Fact, TimedFact } from './fact.js';
import { wrap } from './layout.js';
import { parliamentVocabulary } from './parliament-vocabulary.js';
import { paxosVocabulary } from './paxos-vocabulary.js';
import { canMerge, list, mergePhrases, type Phrase, type Vocabulary } from './phrases.js';
import { openView, type View } from './view.js';

export interface NarrateOptions {
  readonly words?: 'paxos' | 'parliament' | undefined;
  readonly protocol?: Protocol | undefined;
  /** The line width in characters. Default: 96. */
  readonly width?: number | undefined;
}

const optionNames: Record<keyof NarrateOptions, true> = { words: true, protocol: true, width: true };

/**
 * Narrates a schedule in prose: the cluster, each move, and any violation.
 *
 * @throws RangeError for an unknown option
 */
export function narrateSchedule(schedule: Schedule, options: NarrateOptions = {}): string {
  validateOptions(options, optionNames, 'narrateSchedule');
  const { words = 'paxos', width = 96, protocol } = options;
  const { cluster, moves, seed } = schedule;
  const view = openView(cluster, { protocol });
  let reported = 0;
  const extraSentences = (): readonly string[] => {
    const newViolations = view.world.violations.slice(reported);
    reported += newViolations.length;
    return newViolations.map(({ type, message }) => `Violation (${type}): ${message}`);
  };
  const scheduleNarrator = createNarrator(
    view,
    cluster,
    words === 'paxos' ? paxosVocabulary : parliamentVocabulary,
    {
      extraSentences,
    },
  );
  const sentences = scheduleNarrator.narrate(moves).map(({ text }) => wrap(text, width, '  - '));
  const seedNote = seed === undefined ? '' : ` Generated from seed ${seed}.`;
  return `${[wrap(describeCluster(cluster) + seedNote, width), '', ...sentences, '', wrap(describeOutcome(view.world.run()), width)].join('\n')}\n`;
}

function describeCluster({ name, acceptors, proposers, learners, quorums }: Cluster): string {
  const stride = proposers.length;
  return `Cluster ${name}: acceptors ${list(acceptors)} (quorums: ${quorums.type}); proposers ${list(proposers)} (the first owns ballots 0, ${stride}, ${2 * stride} and so on); learners ${list(learners)}.`;
}

function describeOutcome({ learned, violations }: Run): string {
  const learners = learned.map(({ node, val }) => `${node} (${val})`);
  const summary =
    learners.length === 0
      ? 'No node learned a chosen value.'
      : `The chosen value was learned by ${list(learners)}.`;
  return violations.length === 0 ? summary : `${summary} Violations: ${violations.length}.`;
}

/** A ledger record and the node that wrote it. */
export interface Entry {
  readonly node: NodeId;
  readonly record: LedgerRecord;
}

/** A sentence, and the records written by the moves that it describes. */
interface Sentence {
  readonly text: string;
  readonly entries: readonly Entry[];
}

/** Applies moves and narrates them. */
export interface Narrator {
  /** Returns the sentences in chronological order. Consecutive similar events are merged into one sentence. */
  narrate(moves: readonly Move[]): readonly Sentence[];
}

/** A phrase before it is merged with similar ones. */
interface NarratedPart {
  readonly phrase: Phrase;
  readonly entries: readonly Entry[];
}

interface NarratorOptions {
  readonly onFact?: (fact: Fact) => void;
  /** Called after each move for additional sentences. */
  readonly extraSentences?: () => readonly string[];
}

export function createNarrator(
  view: View,
  cluster: Cluster,
  vocabulary: Vocabulary,
  options: NarratorOptions = {},
): Narrator {
  const { onFact, extraSentences } = options;
  // For each node, the facts that are waiting for a sync.
  const waiting = new Map<NodeId, readonly TimedFact[]>();
  return {
    narrate(moves) {
      const parts: NarratedPart[] = [];
      for (let i = 0; i < moves.length; i += 1) {
        const move = moves[i] as Move;
        const result = applyAndDescribe(view, cluster, move, moves[i + 1]);
        if (result === undefined) continue;
        if (result.synced) i += 1;
        parts.push(...phrasesOf(move, result.described, waiting, vocabulary));
        if (result.described !== undefined) onFact?.(result.described.fact);
        for (const text of extraSentences?.() ?? [])
          parts.push({ phrase: { who: '', singular: text }, entries: [] });
      }
      return mergeSentences(parts);
    },
  };
}

/** The phrases for one move. A fact that waits for a sync is narrated when the sync completes. */
function phrasesOf(
  move: Move,
  timed: TimedFact | undefined,
  waiting: Map<NodeId, readonly TimedFact[]>,
  vocabulary: Vocabulary,
): readonly NarratedPart[] {
  if (move.move === 'sync') return flushWaiting(move.node, waiting, vocabulary);
  if (timed === undefined) return [];
  const { fact, records, when } = timed;
  const { who } = fact;
  if (fact.type === 'crashes') waiting.delete(who);
  const before = waiting.get(who);
  if (
    when === 'waiting' ||
    (before !== undefined && records.length === 0 && observableFacts.has(fact.type))
  ) {
    waiting.set(who, [...(before ?? []), timed]);
    return records.length === 0 ? [] : [{ phrase: vocabulary.describeUnsynced(who, records), entries: [] }];
  }
  // This sync also covers the node's earlier writes, so narrate their facts first.
  const earlier = records.length > 0 ? flushWaiting(who, waiting, vocabulary) : [];
  return [...earlier, { phrase: vocabulary.describe(fact, records), entries: entriesOf(timed) }];
}

function flushWaiting(
  who: NodeId,
  waiting: Map<NodeId, readonly TimedFact[]>,
  vocabulary: Vocabulary,
): readonly NarratedPart[] {
  const held = waiting.get(who) ?? [];
  waiting.delete(who);
  return held.map((timed) => {
    const { singular } = vocabulary.describe(timed.fact, timed.records);
    return { phrase: { who: `${vocabulary.afterSyncPrefix} ${who}`, singular }, entries: entriesOf(timed) };
  });
}

/** The facts that other nodes or clients can observe. They wait until all earlier writes of their node are synced. */
const observableFacts: ReadonlySet<Fact['type']> = new Set<Fact['type']>([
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

function mergeSentences(parts: readonly NarratedPart[]): readonly Sentence[] {
  const groups: NarratedPart[][] = [];
  for (const part of parts) {
    const last = groups.at(-1);
    if (last !== undefined && canMerge([...last, part].map(({ phrase }) => phrase))) last.push(part);
    else groups.push([part]);
  }
  return groups.map((group) => ({
    text: mergePhrases(group.map(({ phrase }) => phrase)),
    entries: group.flatMap(({ entries }) => entries),
  }));
}
