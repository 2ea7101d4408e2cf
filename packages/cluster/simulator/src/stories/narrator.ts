import type { Cluster, LedgerRecord, NodeId } from '@synod/roles';
import { validateOptions } from '../errors.js';
import type { Move, Run, Schedule } from '../paxos/run.js';
import type { Protocol } from '../simulation/protocols.js';
import { applyAndDescribe } from './describe-move.js';
import type { DescribedEvent, StoryEvent } from './event.js';
import { wrap } from './layout.js';
import { parliamentVocabulary } from './parliament-vocabulary.js';
import { paxosVocabulary } from './paxos-vocabulary.js';
import { canMerge, list, mergePhrases, type Phrase, type Vocabulary } from './phrases.js';
import { createView, type View } from './view.js';

export interface NarrateOptions {
  /** The terminology to use: from Paxos.tla (the default), or from "The Part-Time Parliament". */
  readonly words?: 'paxos' | 'parliament' | undefined;
  readonly protocol?: Protocol | undefined;
  /** The line width in characters. Default: 96. */
  readonly width?: number | undefined;
}

const optionNames: Record<keyof NarrateOptions, true> = { words: true, protocol: true, width: true };

/**
 * Narrates a schedule in prose: the cluster, each move (simulation step), and any violation.
 *
 * @throws RangeError for an unknown option
 */
export function narrateSchedule(schedule: Schedule, options: NarrateOptions = {}): string {
  validateOptions(options, optionNames, 'narrateSchedule');
  const { words: vocabulary = 'paxos', width = 96, protocol } = options;
  const { cluster, moves, seed } = schedule;
  const view = createView(cluster, { protocol });
  let reported = 0;
  const extraSentences = (): readonly string[] => {
    const newViolations = view.world.violations.slice(reported);
    reported += newViolations.length;
    return newViolations.map(({ type, message }) => `Violation (${type}): ${message}`);
  };
  const scheduleNarrator = createNarrator(
    view,
    cluster,
    vocabulary === 'paxos' ? paxosVocabulary : parliamentVocabulary,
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
  return `Cluster "${name}": acceptors ${list(acceptors)} (quorums: ${quorums.type}); proposers ${list(proposers)} (the first owns ballots 0, ${stride}, ${2 * stride} and so on); learners ${list(learners)}.`;
}

function describeOutcome({ learned, violations }: Run): string {
  const learners = learned.map(({ node, val }) => `${node} (${val})`);
  const summary =
    learners.length === 0
      ? 'No node learned a chosen value.'
      : `The chosen value was learned by ${list(learners)}.`;
  return violations.length === 0 ? summary : `${summary} Violations: ${violations.length}.`;
}

/** A write-ahead log record and the node that wrote it. */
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
  readonly onEvent?: (event: StoryEvent) => void;
  /** Called after each move for additional sentences. */
  readonly extraSentences?: () => readonly string[];
}

/** @param view the simulated cluster that the moves are applied to */
export function createNarrator(
  view: View,
  cluster: Cluster,
  vocabulary: Vocabulary,
  options: NarratorOptions = {},
): Narrator {
  const { onEvent, extraSentences } = options;
  // For each node, the events that are waiting for a sync.
  const waiting = new Map<NodeId, readonly DescribedEvent[]>();
  return {
    narrate(moves) {
      const parts: NarratedPart[] = [];
      for (let i = 0; i < moves.length; i += 1) {
        const move = moves[i] as Move;
        const result = applyAndDescribe(view, cluster, move, moves[i + 1]);
        if (result === undefined) continue;
        if (result.synced) i += 1;
        parts.push(...phrasesOf(move, result.described, waiting, vocabulary));
        if (result.described !== undefined) onEvent?.(result.described.event);
        for (const text of extraSentences?.() ?? [])
          parts.push({ phrase: { subject: '', singular: text }, entries: [] });
      }
      return mergeSentences(parts);
    },
  };
}

/** The phrases for one move. An event that waits for a sync is narrated when the sync completes. */
function phrasesOf(
  move: Move,
  described: DescribedEvent | undefined,
  waiting: Map<NodeId, readonly DescribedEvent[]>,
  vocabulary: Vocabulary,
): readonly NarratedPart[] {
  if (move.move === 'sync') return flushWaiting(move.node, waiting, vocabulary);
  if (described === undefined) return [];
  const { event, records, visibility } = described;
  const { who: node } = event;
  if (event.type === 'crashes') waiting.delete(node);
  const pending = waiting.get(node);
  if (
    visibility === 'after sync' ||
    (pending !== undefined && records.length === 0 && observableEvents.has(event.type))
  ) {
    waiting.set(node, [...(pending ?? []), described]);
    return records.length === 0 ? [] : [{ phrase: vocabulary.describeUnsynced(node, records), entries: [] }];
  }
  // This sync also covers the node's earlier writes, so narrate their events first.
  const earlier = records.length > 0 ? flushWaiting(node, waiting, vocabulary) : [];
  return [...earlier, { phrase: vocabulary.describe(event, records), entries: entriesOf(described) }];
}

function flushWaiting(
  node: NodeId,
  waiting: Map<NodeId, readonly DescribedEvent[]>,
  vocabulary: Vocabulary,
): readonly NarratedPart[] {
  const held = waiting.get(node) ?? [];
  waiting.delete(node);
  return held.map((described) => {
    const { singular } = vocabulary.describe(described.event, described.records);
    return {
      phrase: { subject: `${vocabulary.afterSyncPrefix} ${node}`, singular },
      entries: entriesOf(described),
    };
  });
}

/** The events that other nodes or clients can observe. They wait until all earlier writes of their node are synced. */
const observableEvents: ReadonlySet<StoryEvent['type']> = new Set<StoryEvent['type']>([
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

function entriesOf({ event, records }: DescribedEvent): readonly Entry[] {
  return records.map((record) => ({ node: event.who, record }));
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
