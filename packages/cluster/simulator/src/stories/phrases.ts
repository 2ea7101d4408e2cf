import type { LedgerRecord, NodeId } from '@synod/roles';
import type { StoryEvent } from './event.js';

/** A sentence whose subject is a node. */
export interface Phrase {
  readonly subject: NodeId;
  /** The rest of the sentence, for a single subject. */
  readonly singular: string;
  /** The plural form, for several subjects. */
  readonly plural?: string;
  /** The form for several senders. In `template`, `%` is the placeholder for their names. */
  readonly from?: { readonly name: NodeId; readonly template: string };
}

/** The wording with which the events of a simulated run are narrated. */
export interface Vocabulary {
  /** @param records the durable records that were written for this event */
  describe(event: StoryEvent, records: readonly LedgerRecord[]): Phrase;
  /** Describes records that are not durable yet. */
  describeUnsynced(node: NodeId, records: readonly LedgerRecord[]): Phrase;
  /** The prefix of a sentence about an effect that waited for a sync. */
  readonly afterSyncPrefix: string;
  /** Describes a write-ahead log record. */
  record(record: LedgerRecord): string;
}

/**
 * For each kind of event, a function that returns the sentence without its subject. `recordsText` describes the
 * write-ahead log records that the event wrote.
 */
export type Phrases = {
  readonly [T in StoryEvent['type']]: (
    event: StoryEvent & { readonly type: T },
    recordsText: string,
  ) => string | Omit<Phrase, 'subject'>;
};

export function phraseOf(phrases: Phrases, event: StoryEvent, recordsText: string): Phrase {
  const phrase = phrases[event.type] as (
    event: StoryEvent,
    recordsText: string,
  ) => string | Omit<Phrase, 'subject'>;
  const result = phrase(event, recordsText);
  return { subject: event.who, ...(typeof result === 'string' ? { singular: result } : result) };
}

/** Joins names: `a1`, `a1 and a2`, `a1, a2 and a3`. */
export function list(names: readonly string[]): string {
  return names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
}

/** `its own` if the sender is the node itself, and otherwise `a1's`. */
export function possessive(
  { who: receiver, from }: { readonly who: NodeId; readonly from: NodeId },
  reflexive = 'its own',
): string {
  return from === receiver ? reflexive : `${from}'s`;
}

/** Whether the phrases can be merged into one sentence. */
export function canMerge(phrases: readonly Phrase[]): boolean {
  return differOnlyInSubject(phrases) || differOnlyInSender(phrases);
}

/** Merges similar phrases into one sentence. */
export function mergePhrases(phrases: readonly Phrase[]): string {
  const [first] = phrases;
  if (first === undefined) return '';
  if (phrases.length === 1) return `${first.subject} ${first.singular}`.trim();
  if (differOnlyInSubject(phrases)) return `${list(phrases.map(({ subject }) => subject))} ${first.plural}`;
  const names = list(phrases.map(({ from }) => from?.name ?? ''));
  return `${first.subject} ${first.from?.template.replace('%', () => names)}`;
}

function differOnlyInSubject(phrases: readonly Phrase[]): boolean {
  const [first] = phrases;
  const names = new Set(phrases.map(({ subject }) => subject));
  return (
    names.size === phrases.length &&
    phrases.every(({ plural, singular }) => plural !== undefined && singular === first?.singular)
  );
}

function differOnlyInSender(phrases: readonly Phrase[]): boolean {
  const [first] = phrases;
  const names = new Set(phrases.map(({ from }) => from?.name));
  return (
    names.size === phrases.length &&
    phrases.every(
      ({ subject, from }) =>
        subject === first?.subject && from !== undefined && from.template === first.from?.template,
    )
  );
}
