import type { LedgerRecord, NodeId } from '@synod/roles';
import type { Fact } from './story-fact.js';
import type { StoryState } from './story-state.js';

/** A sentence whose subject is a node. */
export interface Phrase {
  readonly who: NodeId;
  readonly singular: string;
  /** The plural form, for several subjects. */
  readonly plural?: string;
  /** The form for several senders. In `all`, `%` is the placeholder for their names. */
  readonly from?: { readonly name: NodeId; readonly all: string };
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
export function whose(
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
  return `${first.who} ${first.from?.all.replace('%', () => names)}`;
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
    phrases.every(({ who, from }) => who === first?.who && from !== undefined && from.all === first.from?.all)
  );
}

/**
 * Wraps text at `width` characters. A longer word is not broken.
 *
 * @param first the prefix of the first line; the other lines are indented by its length
 */
export function wrap(text: string, width: number, first = ''): string {
  const lines: string[] = [];
  let line = '';
  for (const word of text.split(/\s+/)) {
    if (line !== '' && first.length + line.length + 1 + word.length > width) {
      lines.push(line);
      line = word;
    } else {
      line = line === '' ? word : `${line} ${word}`;
    }
  }
  return first + [...lines, line].join(`\n${' '.repeat(first.length)}`);
}

/** A table of the acceptors' promises and votes. */
export function acceptorTable({ vote, maxBal }: StoryState, acceptors: readonly NodeId[]): string {
  const rows = acceptors.map((acceptor) => {
    const last = vote(acceptor);
    const bal = maxBal(acceptor);
    return [
      acceptor,
      last === undefined ? 'none' : `${last.val} in ballot ${last.bal}`,
      bal < 0 ? 'none' : `${bal}`,
    ];
  });
  return table([['acceptor', 'last vote', 'takes part in no ballot below'], ...rows]);
}

/** Formats a table, indented by four spaces, with two spaces between columns. */
export function table(rows: readonly (readonly string[])[]): string {
  const widths = (rows[0] ?? []).map((_, column) =>
    Math.max(...rows.map((row) => (row[column] ?? '').length)),
  );
  const line = (row: readonly string[]): string =>
    row.map((cell, column) => cell.padEnd(widths[column] ?? 0)).join('  ');
  return rows.map((row) => `    ${line(row)}`.trimEnd()).join('\n');
}
