import { counted } from '@synod/tla/internal';
import { eventOf, type Fields, isCount, isNonEmptyString } from '../fields.js';
import type { RecordClass, RecordViolation } from './record-class.js';

/** A revision with one event, or a revision and its number of events. */
type Entry = number | readonly [revision: number, count: number];

/**
 * What one watch matched and was sent in the revisions `from` to `through`. The member considers the watch complete up to
 * `through`, and before `from` too.
 */
interface WatchRecord {
  readonly action: 'Watch';
  readonly watch: number;
  readonly protocol: string;
  readonly start: number;
  readonly from: number;
  readonly through: number;
  readonly matched: readonly Entry[];
  readonly sent: readonly Entry[];
}

/** The invariants of Watches.tla. Each record is complete in itself, so gaps and restarts do not affect the check. */
export const watches: RecordClass<WatchRecord> = {
  name: 'watches',
  subject: 'the events that watches are sent',
  unit: 'watch event',
  actions: {
    Watch: eventOf(['watch', 'protocol', 'start', 'from', 'through', 'matched', 'sent'], isWatchRecord),
  },
  start: () => (member) => {
    const check = {
      examined: 0,
      check(record: WatchRecord): RecordViolation | undefined {
        for (const [, count] of record.matched.map(toPair)) check.examined += count;
        const violation = findViolation(record);
        const subject = `${record.protocol} watch ${record.watch} on ${member}`;
        return violation && { ...violation, because: `${subject} ${violation.because} (Watches.tla)` };
      },
      interrupt() {},
    };
    return check;
  },
};

function findViolation({ start, from, through, matched, sent }: WatchRecord): RecordViolation | undefined {
  const unsent = new Map(matched.map(toPair));
  let previous = from - 1;
  for (const [revision, count] of sent.map(toPair)) {
    const expected = unsent.get(revision);
    if (revision < start)
      return {
        condition: 'OnlyMatching',
        because: `starts at revision ${start}, but was sent revision ${revision}`,
      };
    if (revision <= previous)
      return {
        condition: 'NoRepeat',
        because: `was sent revision ${revision} when it was already past revision ${previous}`,
      };
    if (expected === undefined)
      return { condition: 'OnlyMatching', because: `was sent revision ${revision}, which does not match it` };
    if (count !== expected)
      return {
        condition: count > expected ? 'NoRepeat' : 'NoSkip',
        because: `was sent ${counted(count, 'event')} of revision ${revision}, but ${expected} matched`,
      };
    unsent.delete(revision);
    previous = revision;
  }
  const [skipped] = unsent.keys();
  if (skipped === undefined) return undefined;
  return {
    condition: 'NoSkip',
    because: `reached revision ${through} without being sent revision ${skipped}, which matches it`,
  };
}

function toPair(entry: Entry): readonly [revision: number, count: number] {
  return typeof entry === 'number' ? [entry, 1] : entry;
}

function isWatchRecord({ watch, protocol, start, from, through, matched, sent }: Fields): boolean {
  if (!(isCount(watch) && isNonEmptyString(protocol) && isCount(start) && isCount(from) && isCount(through)))
    return false;
  if (!(isEntryList(matched) && isEntryList(sent) && start <= from && from <= through + 1)) return false;
  const revisions = matched.map((entry) => toPair(entry)[0]);
  return revisions.every((revision, i) => revision > (revisions[i - 1] ?? from - 1) && revision <= through);
}

function isEntryList(value: unknown): value is readonly Entry[] {
  return Array.isArray(value) && value.every((entry) => isCount(entry) || isPair(entry));
}

function isPair(entry: unknown): boolean {
  return Array.isArray(entry) && entry.length === 2 && entry.every(isCount) && entry[1] !== 0;
}
