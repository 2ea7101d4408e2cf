import type { LedgerRecord, NodeId } from '@synod/roles';
import type { Fact } from './fact.js';

/** A sentence whose subject is a node. */
export interface Phrase {
  readonly who: NodeId;
  readonly singular: string;
  /** The plural form, for several subjects. */
  readonly plural?: string;
  /** The form for several senders. In `template`, `%` is the placeholder for their names. */
  readonly from?: { readonly name: NodeId; readonly template: string };
}

/** A narration vocabulary. */
export interface Vocabulary {
  /** @param records the durable records that were written for this fact */
  describe(fact: Fact, records: readonly LedgerRecord[]): Phrase;
  /** Describes records that are not durable yet. */
  describeUnsynced(who: NodeId, records: readonly LedgerRecord[]): Phrase;
  /** The prefix of a sentence about an effect that waited for a sync. */
  readonly afterSyncPrefix: string;
  record(record: LedgerRecord): string;
}

/**
 * For each kind of fact, a function that returns the sentence without its subject. `ledger` describes the records
 * written.
 */
export type Phrases = {
  readonly [T in Fact['type']]: (
    fact: Fact & { readonly type: T },
    ledger: string,
  ) => string | Omit<Phrase, 'who'>;
};

export function phraseOf(phrases: Phrases, fact: Fact, ledger: string): Phrase {
  const phrase = phrases[fact.type] as (fact: Fact, ledger: string) => string | Omit<Phrase, 'who'>;
  const result = phrase(fact, ledger);
  return { who: fact.who, ...(typeof result === 'string' ? { singular: result } : result) };
}

/** Joins names: `a1`, `a1 and a2`, `a1, a2 and a3`. */
export function list(names: readonly string[]): string {
  return names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
}

/** `its own` if the sender is the node itself, and otherwise `a1's`. */
export function possessive(
  { who, from }: { readonly who: NodeId; readonly from: NodeId },
  own = 'its own',
): string {
  return from === who ? own : `${from}'s`;
}

/** Whether the phrases can be merged into one sentence. */
export function canMerge(phrases: readonly Phrase[]): boolean {
  return differOnlyInSubject(phrases) || differOnlyInSender(phrases);
}

/** Merges similar phrases into one sentence. */
export function mergePhrases(phrases: readonly Phrase[]): string {
  const [first] = phrases;
  if (first === undefined) return '';
  if (phrases.length === 1) return `${first.who} ${first.singular}`.trim();
  if (differOnlyInSubject(phrases)) return `${list(phrases.map(({ who }) => who))} ${first.plural}`;
  const names = list(phrases.map(({ from }) => from?.name ?? ''));
  return `${first.who} ${first.from?.template.replace('%', () => names)}`;
}

function differOnlyInSubject(phrases: readonly Phrase[]): boolean {
  const [first] = phrases;
  const names = new Set(phrases.map(({ who }) => who));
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
      ({ who, from }) => who === first?.who && from !== undefined && from.template === first.from?.template,
    )
  );
}
