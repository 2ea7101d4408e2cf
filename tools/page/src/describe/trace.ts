import type { Conjunct, EventReport, TraceReport } from '@synod/conformance/internal';
import { firstMismatch } from '@synod/conformance/text';
import { thousands } from '@synod/tla';
import { type Fold, foldsBetween } from '../components/run-folds.js';
import type { RunRow } from '../components/run-list.js';
import type { BallotState, Vote } from '../state/ballot-state.js';
import type { StateText, TraceStep, ValidatedTrace } from '../types.js';
import { describeStep, messageSources } from './step.js';

type InvariantReport = NonNullable<TraceReport['invariants']>[number];

/** A plain-English explanation of the first step that the specification does not allow. */
export interface DivergenceExplanation {
  /** A full sentence. */
  readonly text: string;
  /** A sentence that says what could go wrong as a result. */
  readonly consequence?: string;
  /** The event's description in the UI's list of steps. */
  readonly row: string;
  /** The illegal vote, to show in the ballot diagram. */
  readonly illegalVote?: Vote | undefined;
  /** The acceptor that broke its promise, and the ballot that it had promised. */
  readonly brokenPromise?: { readonly acceptor: string; readonly ballot: number } | undefined;
}

/** The verdict as it appears in tables. */
export function verdictLabel(verdict: TraceReport['verdict']): string {
  return verdict === 'could not tell' ? 'inconclusive' : verdict;
}

/** The first invariant that the trace violates, even if the violation does not affect the verdict. */
export function violatedInvariant({ invariants }: TraceReport): InvariantReport | undefined {
  return invariants?.find(({ status }) => status === 'violated');
}

/** The index of the first step that results in an invariant violation, or -1. */
export function violatingStep({ report, steps }: ValidatedTrace): number {
  const { file, line } = violatedInvariant(report) ?? {};
  return line === undefined ? -1 : steps.findIndex((step) => step.line === line && step.file === file);
}

/** States the verdict on a trace in one sentence. */
export function verdictText(report: TraceReport): string {
  const { verdict, reason, spec, events } = report;
  const violated = violatedInvariant(report);
  if (violated !== undefined)
    return `${violated.names.join(' or ')} is violated${violated.line === undefined ? '' : ` at line ${violated.line}`}.`;
  if (verdict === 'diverges') return `The trace does not conform to ${spec || 'the specification'}.`;
  if (verdict === 'conforms')
    return `The trace conforms to ${spec || 'the specification'} (${thousands(events)} ${events === 1 ? 'event' : 'events'}).`;
  return reason === undefined ? 'The result is inconclusive.' : `Inconclusive: ${reason}`;
}

/** The false conjuncts that disable the diverging step. */
export function falseConjuncts({ divergence }: TraceReport): readonly Conjunct[] {
  return (divergence && firstMismatch(divergence)?.mismatch.conjuncts) ?? [];
}

/**
 * Explains why an event of Paxos or Voting is not allowed. For other specifications, returns only the event's line and
 * label.
 */
export function explainDivergence(
  { first }: { readonly first: EventReport },
  ballotState: BallotState | undefined,
): DivergenceExplanation {
  const { text, line, index, action, params } = first;
  const location = line === undefined ? `Step ${index + 1}` : `Line ${line}`;
  const generic = { text: `${location} diverges from the specification: ${text}.`, row: text };
  const args = Object.values(typeof params === 'object' && params !== null ? params : {}).map(String);
  const [firstArg = '', secondArg = '', thirdArg = ''] = args;
  if (ballotState === undefined) return generic;
  const promised = ballotState.promised.get(firstArg) ?? -1;
  const brokenPromise = { acceptor: firstArg, ballot: promised };
  if (action === 'Phase1b' || action === 'IncreaseMaxBal') {
    const ballot = recordedValue(first, 'maxBal', firstArg) ?? secondArg;
    if (ballot === '' || Number(ballot) > promised) return generic;
    return {
      text: `${firstArg} promised ballot ${ballot} after it had promised ballot ${promised}.`,
      row: `${firstArg} promises ballot ${ballot}`,
      brokenPromise,
    };
  }
  if (action === 'Phase2b' || action === 'VoteFor') {
    const ballot = Number(
      recordedValue(first, 'maxVBal', firstArg) ??
        recordedValue(first, 'maxBal', firstArg) ??
        (secondArg || Number.NaN),
    );
    const value = recordedValue(first, 'maxVal', firstArg) ?? (thirdArg || ballotState.proposed.get(ballot));
    if (Number.isNaN(ballot) || value === undefined) return generic;
    const row = `${firstArg} votes for ${value} in ballot ${ballot}`;
    const illegalVote = { acceptor: firstArg, ballot, value };
    if (ballot < promised)
      return {
        text: `${firstArg} voted in ballot ${ballot} after it had promised ballot ${promised}.`,
        row,
        illegalVote,
        brokenPromise,
        consequence: `The proposer of ballot ${promised} relies on that promise and may propose a different value, so two values could be chosen.`,
      };
    const proposed = ballotState.proposed.get(ballot);
    if (action === 'Phase2b' && proposed !== value)
      return {
        text: `${firstArg} voted for ${value} in ballot ${ballot}, whose proposer had proposed ${proposed ?? 'nothing'}.`,
        row,
        illegalVote,
      };
    return {
      text: `${firstArg} voted for ${value} in ballot ${ballot}, which was not safe.`,
      row,
      illegalVote,
    };
  }
  if (action !== 'Phase2a') return generic;
  const row = `ballot ${firstArg} proposes ${secondArg}`;
  const proposed = ballotState.proposed.get(Number(firstArg));
  if (proposed !== undefined)
    return { text: `Ballot ${firstArg} proposed ${secondArg} after it had proposed ${proposed}.`, row };
  const promises = [...ballotState.promised.values()].filter((ballot) => ballot >= Number(firstArg)).length;
  const lacksQuorum = 2 * promises <= ballotState.acceptors.length;
  return {
    text: `Ballot ${firstArg} proposed ${secondArg} ${lacksQuorum ? 'without a quorum of promises' : 'although a promise reported a vote for another value'}.`,
    row,
  };
}

/** The value of `variable[acceptor]` that an event recorded. */
function recordedValue({ state }: EventReport, variable: string, acceptor: string): string | undefined {
  const value = state?.[variable];
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return undefined;
  const entry = (value as { readonly [name: string]: unknown })[acceptor];
  return typeof entry === 'number' || typeof entry === 'string' ? String(entry) : undefined;
}

/** Converts the events of a trace to rows in the UI's list of steps. */
export function traceRows(
  result: ValidatedTrace,
  explanation: DivergenceExplanation | undefined,
): readonly RunRow[] {
  const { report, steps, allowed } = result;
  const violatingIndex = violatingStep(result);
  const hasProcesses = steps.some(({ process }) => process !== undefined);
  const described = steps.map(({ text, process = '', state, isHidden }) => {
    const step = describeStep(text, state, isHidden === true ? `${text} (hidden step)` : text);
    return hasProcesses ? { ...step, lane: process } : step;
  });
  const reads = messageSources(described.slice(0, allowed));
  return described.map((step, index): RunRow => {
    const row = { ...step, number: lineNumber(steps[index], index), reads: reads[index] ?? [] };
    if (index === violatingIndex) return { ...row, marker: 'rejected' };
    if (report.divergence === undefined || index < allowed) return row;
    if (index > allowed) return { ...row, marker: 'unchecked' };
    const brokenPromise = explanation?.brokenPromise;
    const brokenPromiseRow =
      brokenPromise &&
      described
        .slice(0, allowed)
        .findLastIndex((earlier) => earlier.lane === row.lane && earlier.ballot === brokenPromise.ballot);
    // A vote reads the proposal of its ballot.
    const { ballot } = explanation?.illegalVote ?? {};
    const proposal = described
      .slice(0, allowed)
      .findLastIndex((earlier) => earlier.marker === 'proposal' && earlier.ballot === ballot);
    return {
      ...row,
      reads: proposal < 0 ? [] : [proposal],
      description: explanation?.row ?? row.description,
      marker: 'rejected',
      brokenPromiseRow: brokenPromiseRow === -1 ? undefined : brokenPromiseRow,
    };
  });
}

function lineNumber(step: TraceStep | undefined, index: number): number {
  return step?.line ?? index + 1;
}

/** The indexes of the steps that caused the divergence. */
export function causeIndexes({ steps }: ValidatedTrace): readonly number[] {
  return steps.flatMap(({ isCause }, index) => (isCause === true ? [index] : []));
}

/** The number of steps before and after the divergence that are never folded. */
const [contextBefore, contextAfter] = [6, 2];

/** Folds the steps that are far from the divergence, except its causes and the steps whose messages they read. */
export function traceFolds(result: ValidatedTrace, rows: readonly RunRow[]): readonly Fold[] {
  const { allowed } = result;
  if (rows[allowed]?.marker !== 'rejected') return [];
  const visible = new Set([allowed, rows[allowed].brokenPromiseRow ?? allowed, ...causeIndexes(result)]);
  for (const index of visible) for (const read of rows[index]?.reads ?? []) visible.add(read);
  for (let index = allowed - contextBefore; index <= allowed + contextAfter; index++) visible.add(index);
  return foldsBetween(visible, rows.length);
}

const isRecorded = ({ isHidden }: TraceStep): boolean => isHidden !== true;

/**
 * The state after `position` steps, if it was retained (a long trace keeps only some states). Hidden (unlogged) steps have no state, so the state after the
 * last recorded event is returned for them.
 */
export function stateAfter(
  { start, steps, allowed }: ValidatedTrace,
  position: number,
): StateText | undefined {
  const last = steps.slice(0, position).findLast(isRecorded);
  if (last !== undefined) return last.state;
  // In a long trace, `start` may be the state before the retained steps, and not the initial state.
  return allowed === 0 || steps.find(isRecorded)?.state !== undefined ? start : undefined;
}
