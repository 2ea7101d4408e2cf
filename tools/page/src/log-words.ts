import type { Conjunct, EventReport, TraceReport } from '@synod/conformance/internal';
import { firstMismatch } from '@synod/conformance/text';
import { thousands } from '@synod/tla';
import type { BallotBoard, BoardVote } from './ballot-board.js';
import type { JudgedLog, LogStep, StateText } from './page-types.js';
import { type Fold, foldsBetween } from './run-folds.js';
import type { RunRow } from './run-list.js';
import { readsOf, tellStep } from './step-words.js';

/** The first step that is not allowed, in the words of somebody who knows no TLA+. */
export interface ToldFault {
  /** A sentence with its full stop. */
  readonly says: string;
  /** The harm that may come of it. */
  readonly harm?: string;
  /** The event as it would stand in the run if it were allowed. */
  readonly row: string;
  /** The vote that was tried, for the board. */
  readonly tried?: BoardVote | undefined;
  /** The acceptor whose promise was broken, and the ballot that it had promised. */
  readonly broken?: { readonly acceptor: string; readonly ballot: number } | undefined;
}

/** The verdict on a log in a sentence. */
export function verdictText({ verdict, reason, spec, events }: TraceReport): string {
  if (verdict === 'conforms')
    return `${spec || 'The specification'} allows all ${thousands(events)} steps of this log.`;
  return reason === undefined
    ? 'Whether this log is allowed could not be told.'
    : `It could not be told: ${reason}`;
}

/** The conditions that forbid the first step that is not allowed. */
export function falseIn({ divergence }: TraceReport): readonly Conjunct[] {
  return (divergence && firstMismatch(divergence)?.mismatch.conjuncts) ?? [];
}

/** Tells why an event of Paxos or Voting is not allowed; any other by its line and label. */
export function tellFault(
  { first }: { readonly first: EventReport },
  board: BallotBoard | undefined,
): ToldFault {
  const { text, line, index, action, params } = first;
  const where = line === undefined ? `Step ${index + 1}` : `Line ${line}`;
  const plain = { says: `${where} takes a step that is not allowed: ${text}.`, row: text };
  const given = Object.values(typeof params === 'object' && params !== null ? params : {}).map(String);
  const [who = '', second = '', third = ''] = given;
  if (board === undefined) return plain;
  const promised = board.promised.get(who) ?? -1;
  const broken = { acceptor: who, ballot: promised };
  if (action === 'Phase1b' || action === 'IncreaseMaxBal') {
    const ballot = loggedOf(first, 'maxBal', who) ?? second;
    if (ballot === '' || Number(ballot) > promised) return plain;
    return {
      says: `${who} promised ballot ${ballot} after it had promised ballot ${promised}.`,
      row: `${who} promises ballot ${ballot}`,
      broken,
    };
  }
  if (action === 'Phase2b' || action === 'VoteFor') {
    const ballot = Number(
      loggedOf(first, 'maxVBal', who) ?? loggedOf(first, 'maxBal', who) ?? (second || Number.NaN),
    );
    const value = loggedOf(first, 'maxVal', who) ?? (third || board.proposed.get(ballot));
    if (Number.isNaN(ballot) || value === undefined) return plain;
    const row = `${who} votes for ${value} in ballot ${ballot}`;
    const tried = { acceptor: who, ballot, value };
    if (ballot < promised)
      return {
        says: `${who} voted in ballot ${ballot} after it had promised ballot ${promised}.`,
        row,
        tried,
        broken,
        harm: `Whoever leads ballot ${promised} counts on that promise, and may propose another value: two could be chosen.`,
      };
    const named = board.proposed.get(ballot);
    if (action === 'Phase2b' && named !== value)
      return {
        says: `${who} voted for ${value} in ballot ${ballot}, which had proposed ${named ?? 'nothing'}.`,
        row,
        tried,
      };
    return { says: `${who} voted for ${value} in ballot ${ballot}, which was not safe.`, row, tried };
  }
  if (action !== 'Phase2a') return plain;
  const row = `ballot ${who} proposes ${second}`;
  const named = board.proposed.get(Number(who));
  if (named !== undefined)
    return { says: `Ballot ${who} proposed ${second} after it had proposed ${named}.`, row };
  const promises = [...board.promised.values()].filter((ballot) => ballot >= Number(who)).length;
  const isFew = 2 * promises <= board.acceptors.length;
  return {
    says: `Ballot ${who} proposed ${second} ${isFew ? 'without the promises of a quorum' : 'although a promise named another vote'}.`,
    row,
  };
}

/** The value that an event has logged of a variable for an acceptor. */
function loggedOf({ state }: EventReport, variable: string, acceptor: string): string | undefined {
  const value = state?.[variable];
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return undefined;
  const own = (value as { readonly [name: string]: unknown })[acceptor];
  return typeof own === 'number' || typeof own === 'string' ? String(own) : undefined;
}

/** The events of a log as rows of the run. */
export function logRows(
  { report, steps, allowed }: JudgedLog,
  fault: ToldFault | undefined,
): readonly RunRow[] {
  const { verdict } = report;
  const told = steps.map(({ text, process, state, isHidden }) => {
    const step = tellStep(text, state, isHidden === true ? `${text}, which nobody logged` : text);
    return process === undefined ? step : { ...step, lane: process };
  });
  const reads = readsOf(told.slice(0, allowed));
  return told.map((step, index): RunRow => {
    const row = { ...step, number: lineOf(steps[index], index), reads: reads[index] ?? [] };
    if (verdict !== 'diverges' || index < allowed) return row;
    if (index > allowed) return { ...row, sign: 'unread' };
    const broken = fault?.broken;
    const brokenBy =
      broken &&
      told.slice(0, allowed).findLastIndex((one) => one.lane === row.lane && one.ballot === broken.ballot);
    // A vote has read the proposal of its ballot.
    const { ballot } = fault?.tried ?? {};
    const proposal = told
      .slice(0, allowed)
      .findLastIndex((one) => one.sign === 'proposes' && one.ballot === ballot);
    return {
      ...row,
      reads: proposal < 0 ? [] : [proposal],
      says: fault?.row ?? row.says,
      sign: 'refused',
      brokenBy: brokenBy === -1 ? undefined : brokenBy,
    };
  });
}

function lineOf(step: LogStep | undefined, index: number): number {
  return step?.line ?? index + 1;
}

/** The places of the steps that have last changed what forbids the one that is not allowed. */
export function causesIn({ steps }: JudgedLog): readonly number[] {
  return steps.flatMap(({ isCause }, place) => (isCause === true ? [place] : []));
}

/** So many steps before the one that is not allowed, and so many after it, are never folded. */
const [nearBefore, nearAfter] = [6, 2];

/** The steps far from the one that is not allowed, but for those that it depends on: its causes, and what these have read. */
export function logFolds(judged: JudgedLog, rows: readonly RunRow[]): readonly Fold[] {
  const { allowed } = judged;
  if (rows[allowed]?.sign !== 'refused') return [];
  const kept = new Set([allowed, rows[allowed].brokenBy ?? allowed, ...causesIn(judged)]);
  for (const place of kept) for (const read of rows[place]?.reads ?? []) kept.add(read);
  for (let place = allowed - nearBefore; place <= allowed + nearAfter; place++) kept.add(place);
  return foldsBetween(kept, rows.length);
}

const isLogged = ({ isHidden }: LogStep): boolean => isHidden !== true;

/** The state after so many steps of a log, if it was kept; after one that nobody logged, that of the last line. */
export function stateAfter({ start, steps, allowed }: JudgedLog, at: number): StateText | undefined {
  const last = steps.slice(0, at).findLast(isLogged);
  if (last !== undefined) return last.state;
  // Of a long log, `start` may be the state before its last steps.
  return allowed === 0 || steps.find(isLogged)?.state !== undefined ? start : undefined;
}
