import type { LedgerRecord, NodeId } from '@synod/roles';
import type { Fact } from './story-fact.js';
import type { StoryState } from './story-state.js';

/** A sentence that begins with the name of a node. */
export interface Phrase {
  readonly who: NodeId;
  readonly one: string;
  /** The same sentence about several nodes. */
  readonly many?: string;
  /** The same sentence with several other nodes: `all` has `%` in the place of their names. */
  readonly from?: { readonly name: NodeId; readonly all: string };
}

/** The vocabulary of a narrator. */
export interface Words {
  /** @param records the records that were given to the ledger, and are durable */
  says(fact: Fact, records: readonly LedgerRecord[]): Phrase;
  /** The sentence about records that are not durable yet. */
  waits(who: NodeId, records: readonly LedgerRecord[]): Phrase;
  /** The beginning of a sentence about something that had to wait for the disk. */
  readonly late: string;
  record(record: LedgerRecord): string;
}

/** How each kind of fact is told: the sentence without the name of its node. `ledger` says what the node wrote for it. */
export type Phrases = {
  readonly [T in Fact['type']]: (
    fact: Fact & { readonly type: T },
    ledger: string,
  ) => string | Omit<Phrase, 'who'>;
};

export function phraseOf(phrases: Phrases, fact: Fact, ledger: string): Phrase {
  const phrase = phrases[fact.type] as (fact: Fact, ledger: string) => string | Omit<Phrase, 'who'>;
  const said = phrase(fact, ledger);
  return { who: fact.who, ...(typeof said === 'string' ? { one: said } : said) };
}

/** Joins names: `a1`, `a1 and a2`, `a1, a2 and a3`. */
export function list(names: readonly string[]): string {
  return names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
}

/** `its own` if something comes from the node itself, otherwise `a1's`. */
export function whose(
  { who, from }: { readonly who: NodeId; readonly from: NodeId },
  own = 'its own',
): string {
  return from === who ? own : `${from}'s`;
}

/** Whether sentences can be joined to one. */
export function alike(some: readonly Phrase[]): boolean {
  return sameOfSeveral(some) || sameWithSeveral(some);
}

/** Joins similar sentences to one. */
export function sentence(some: readonly Phrase[]): string {
  const [first] = some;
  if (first === undefined) return '';
  if (some.length === 1) return `${first.who} ${first.one}`.trim();
  if (sameOfSeveral(some)) return `${list(some.map(({ who }) => who))} ${first.many}`;
  const names = list(some.map(({ from }) => from?.name ?? ''));
  return `${first.who} ${first.from?.all.replace('%', () => names)}`;
}

function sameOfSeveral(some: readonly Phrase[]): boolean {
  const [first] = some;
  const names = new Set(some.map(({ who }) => who));
  return (
    names.size === some.length && some.every(({ many, one }) => many !== undefined && one === first?.one)
  );
}

function sameWithSeveral(some: readonly Phrase[]): boolean {
  const [first] = some;
  const names = new Set(some.map(({ from }) => from?.name));
  return (
    names.size === some.length &&
    some.every(({ who, from }) => who === first?.who && from !== undefined && from.all === first.from?.all)
  );
}

/**
 * Breaks a text into lines of at most `width` characters, unless a word is longer.
 *
 * @param first the beginning of the first line. All others are indented by its length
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
export function holdings({ vote, maxBal }: StoryState, acceptors: readonly NodeId[]): string {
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

/** Writes columns with two spaces between them, and four before the first. */
export function table(rows: readonly (readonly string[])[]): string {
  const widths = (rows[0] ?? []).map((_, column) =>
    Math.max(...rows.map((row) => (row[column] ?? '').length)),
  );
  const line = (row: readonly string[]): string =>
    row.map((cell, column) => cell.padEnd(widths[column] ?? 0)).join('  ');
  return rows.map((row) => `    ${line(row)}`.trimEnd()).join('\n');
}
