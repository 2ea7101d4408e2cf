import { basename } from 'node:path';
import type { AcceptorCheckpoint } from '@synod/multipaxos/internal';
import {
  eventOf,
  type FieldCheck,
  type Fields,
  hasOnly,
  isCount,
  isNonEmptyString,
  isObject,
  isStringArray,
} from './fields.js';
import { recordClasses } from './records/classes.js';
import type { SegmentStart } from './records/record-class.js';

/** The parsed name of a segment file: `ID.cCONFIGURATION.NUMBER.ndjson`, which `.gz` may follow. */
export interface SegmentName {
  readonly file: string;
  readonly member: string;
  readonly configuration: number;
  readonly number: number;
}

/** Undefined if the file is not named like a segment of a rotating trace. */
export function segmentName(file: string): SegmentName | undefined {
  const [, member, configuration, number] =
    /^(.+)\.c(\d+)\.(\d{6,})\.ndjson(?:\.gz)?$/.exec(basename(file)) ?? [];
  if (member === undefined) return undefined;
  return { file, member, configuration: Number(configuration), number: Number(number) };
}

/** A vector clock, in the order of the header's `members`. */
type Clock = readonly number[];

/**
 * Run-length encoded votes for the slots `from` to `to`. `origin` is the ballot in which their values were first
 * proposed, or -1 for no-ops.
 */
type VoteRun = readonly [from: number, to: number, bal: number, origin: number];

/** The first line of a segment. See docs/internals/segment-format.md. */
export interface SegmentHeader extends SegmentStart {
  readonly segment: 1;
  readonly clock: Clock;
  readonly cluster: string;
  /** Distinguishes clusters with the same name. Empty if the member's transport has no identity handshake. */
  readonly identity?: string;
  readonly configuration: number;
  /** The number of commands in earlier configurations. */
  readonly before?: number;
  readonly members: readonly string[];
  readonly member: string;
  /** The identity of the member's data directory. */
  readonly disk: string;
  readonly time: string;
  /** Why the segment was started. `gap` means that earlier events could not be written, and `error` gives the reason. */
  readonly cause: 'start' | 'rotation' | 'gap';
  readonly error?: string;
  /** The last slot that the member replayed from its own disk at startup. */
  readonly recovered: number;
  /** The member's own vector clock entry at startup. */
  readonly started?: number;
  /** The peers that are known to run without recording a trace. */
  readonly untraced: readonly string[];
  /** The classes of record that the member writes in addition to the log's events. */
  readonly records?: readonly string[];
  /** The size of the preceding segment on the member's disk, or 0 if there is none. */
  readonly previousBytes?: number;
  readonly checkpoint: Omit<AcceptorCheckpoint, 'votes'> & { readonly votes: readonly VoteRun[] };
}

/**
 * A line after the header. `Ask`, `Confirm` and `Answer` are the request, leadership confirmation and response of a read.
 * A line may also be a record of one of the `recordClasses`, which only the check of its class interprets.
 */
export type SegmentEvent = { readonly clock: Clock; readonly wallTime?: number } & (
  | { readonly action: 'Phase1a' | 'Phase1b'; readonly b: number }
  | { readonly action: 'Phase2a' | 'Phase2b'; readonly b: number; readonly s: number; readonly v: string }
  | { readonly action: 'Execute'; readonly s: number; readonly v: string; readonly digest?: number }
  | { readonly action: 'Snapshot' | 'Install'; readonly s: number }
  | {
      readonly action: 'Stop';
      readonly index: number;
      readonly number: number;
      readonly members: readonly string[];
    }
  | { readonly action: 'Ask' }
  | { readonly action: 'Confirm'; readonly b: number }
  | {
      readonly action: 'Answer';
      readonly b: number;
      /** The leader's own vector clock entry when the read arrived. */
      readonly asked: number;
      /** The number of commands that the leader had executed when the read arrived. */
      readonly seen: number;
      readonly index: number;
    }
  | { readonly action: 'Applied'; readonly s: number; readonly digest: number }
  | { readonly action: 'State'; readonly index: number; readonly digest: number }
  | { readonly action: 'Untraced'; readonly member: string }
);

const isCounts = (value: unknown, size: number): boolean =>
  Array.isArray(value) && value.length === size && value.every(isCount);

const isBallot = (bal: unknown): boolean => bal === -1 || isCount(bal);

const isProposal = eventOf(['b', 's', 'v'], ({ b, s, v }) => isCount(b) && isCount(s) && isNonEmptyString(v));

/** An event whose fields are all counts. */
const countsOf = (...names: readonly string[]): FieldCheck =>
  eventOf(names, (fields) => names.every((name) => isCount(fields[name])));

const eventChecks: ReadonlyMap<unknown, FieldCheck> = new Map([
  ...recordClasses.flatMap(({ actions }) => Object.entries(actions)),
  ...Object.entries({
    Phase1a: countsOf('b'),
    Phase1b: countsOf('b'),
    Phase2a: isProposal,
    Phase2b: isProposal,
    Execute: eventOf(
      ['s', 'v', 'digest'],
      ({ s, v, digest = 0 }) => isCount(s) && isNonEmptyString(v) && isCount(digest),
    ),
    Snapshot: countsOf('s'),
    Install: countsOf('s'),
    Stop: eventOf(
      ['index', 'number', 'members'],
      ({ index, number, members }) => isCount(index) && isCount(number) && isStringArray(members),
    ),
    Ask: countsOf(),
    Confirm: countsOf('b'),
    // A member that has never led records ballot -1.
    Answer: eventOf(
      ['b', 'asked', 'seen', 'index'],
      ({ b, asked, seen, index }) => isBallot(b) && isCount(asked) && isCount(seen) && isCount(index),
    ),
    Applied: countsOf('s', 'digest'),
    State: countsOf('index', 'digest'),
    Untraced: eventOf(['member'], ({ member }) => isNonEmptyString(member)),
  } satisfies Record<SegmentEvent['action'], FieldCheck>),
]);

function parseObject(text: string): Fields | undefined {
  try {
    const value: unknown = JSON.parse(text);
    return isObject(value) ? value : undefined;
  } catch {
    return undefined;
  }
}

/** @returns undefined if the line is not a valid event */
export function parseEvent(text: string, memberCount: number): SegmentEvent | undefined {
  const fields = parseObject(text);
  if (fields === undefined || !isCounts(fields['clock'], memberCount)) return undefined;
  if (!isCount(fields['wallTime'] ?? 0)) return undefined;
  return eventChecks.get(fields['action'])?.(fields) === true ? (fields as SegmentEvent) : undefined;
}

/** These limits are needed because the validator enumerates all majorities and expands the votes of a checkpoint. */
const [maxMembers, maxVotes] = [15, 10_000_000];

const headerFields = Object.keys({
  segment: true,
  clock: true,
  cluster: true,
  identity: true,
  configuration: true,
  before: true,
  members: true,
  member: true,
  disk: true,
  time: true,
  cause: true,
  error: true,
  recovered: true,
  started: true,
  untraced: true,
  records: true,
  written: true,
  saved: true,
  previousBytes: true,
  checkpoint: true,
} satisfies Record<keyof SegmentHeader, true>);

/** @returns undefined if the line is not a valid header of this segment */
export function parseHeader(text: string, name: SegmentName): SegmentHeader | undefined {
  const fields = parseObject(text.trimStart()) ?? {};
  const { segment, clock, members, member, configuration, cluster, disk, time, cause, untraced } = fields;
  const {
    before = 0,
    identity = '',
    started = 0,
    previousBytes = 0,
    records = [],
    written = [0, 0],
    saved = [0, 0],
    recovered,
    checkpoint,
  } = fields;
  const isValid =
    segment === 1 &&
    hasOnly(fields, headerFields) &&
    member === name.member &&
    configuration === name.configuration &&
    isStringArray(members) &&
    members.includes(name.member) &&
    members.length <= maxMembers &&
    isCounts(clock, members.length) &&
    [cluster, identity, disk, time].every((value) => typeof value === 'string') &&
    (cause === 'start' || cause === 'rotation' || cause === 'gap') &&
    [before, started, previousBytes, recovered].every(isCount) &&
    isStringArray(untraced) &&
    isStringArray(records) &&
    isCounts(written, 2) &&
    isCounts(saved, 2) &&
    isCheckpoint(checkpoint);
  return isValid ? (fields as unknown as SegmentHeader) : undefined;
}

function isCheckpoint(value: unknown): boolean {
  if (!isObject(value) || !hasOnly(value, ['maxBal', 'base', 'done', 'votes', 'proposed'])) return false;
  const { maxBal, base, done, votes, proposed = { bal: 0, slot: 0 } } = value;
  const isRun = (run: unknown): run is VoteRun =>
    Array.isArray(run) &&
    run.length === 4 &&
    run.slice(0, 3).every(isCount) &&
    isBallot(run[3]) &&
    run[0] <= run[1];
  return (
    isBallot(maxBal) &&
    isCount(base) &&
    isCount(done) &&
    base <= done &&
    isObject(proposed) &&
    [proposed['bal'], proposed['slot']].every(isCount) &&
    Array.isArray(votes) &&
    votes.every(isRun) &&
    votes.reduce((sum, [from, to]) => sum + to - from + 1, 0) <= maxVotes
  );
}

/** A header's checkpoint, with one vote for each slot. */
export function checkpointOf({ checkpoint }: SegmentHeader): AcceptorCheckpoint {
  const votes = checkpoint.votes.flatMap(([from, to, b, origin]) =>
    Array.from({ length: to - from + 1 }, (_, i) => ({
      b,
      s: from + i,
      v: origin < 0 ? 'noop' : `${origin}.${from + i}`,
    })),
  );
  return { ...checkpoint, votes };
}
