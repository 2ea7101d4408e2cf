import type { Conjunct, EventReport, PaxosView, ReadReport, TraceReport } from '@synod/conformance/internal';
import { firstMismatch, shortFileNames } from '@synod/conformance/text/internal';
import { thousands } from '@synod/tla/internal';
import { type Fold, foldsBetween } from '../components/run-folds.js';
import type { RunRow } from '../components/run-list.js';
import type { BallotState, Vote } from '../state/ballot-state.js';
import { parseCached, plainText } from '../state/values.js';
import type { StateText, TraceStep, ValidatedTrace } from '../types.js';
import { guardFailure } from './guard.js';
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

/** The first invariant that the trace violates. */
export function violatedInvariant({ invariants }: TraceReport): InvariantReport | undefined {
  return invariants?.find(({ status }) => status === 'violated');
}

/** A violated invariant counts even if the rest of the trace is undecided. */
export function isViolation(report: TraceReport): boolean {
  return report.verdict === 'diverges' || violatedInvariant(report) !== undefined;
}

/** The index of the first step that results in an invariant violation, or -1. */
export function violatingStep({ report, steps }: ValidatedTrace): number {
  const violated = violatedInvariant(report);
  const { file, line } = violated?.explanation?.event ?? violated ?? {};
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

/** The values that those conjuncts read. */
export function divergenceReads({ divergence }: TraceReport): readonly ReadReport[] {
  return (divergence && firstMismatch(divergence)?.mismatch.reads) ?? [];
}

/**
 * Explains why an event of Paxos or Voting is not allowed, by its first false conjunct. For an unknown conjunct, returns
 * only the event's line and label, and the view shows the conjunct's text.
 */
export function explainDivergence(
  divergence: NonNullable<TraceReport['divergence']>,
  ballotState: BallotState | undefined,
): DivergenceExplanation {
  const { text, line, index, action = '', params } = divergence.first;
  if (divergence.rule !== undefined) return { text: `${text} violates ${divergence.rule.name}.`, row: text };
  const location = line === undefined ? `Step ${index + 1}` : `Line ${line}`;
  const generic = { text: `${location} diverges from the specification: ${text}.`, row: text };
  const { conjuncts = [], nearest } = firstMismatch(divergence)?.mismatch ?? {};
  const [difference] = nearest?.differences ?? [];
  if (divergence.first.step === false && difference !== undefined) {
    const { path, trace, specification = 'no value' } = difference;
    const sentence = `${location} observes ${path} as ${JSON.stringify(trace)}, but the specification has ${specification}.`;
    // Large values do not fit in a heading, and the full report has them.
    return sentence.length > 140 ? generic : { text: sentence, row: text };
  }
  const failure = ballotState && guardFailure(action, conjuncts, ballotState);
  if (ballotState === undefined || failure === undefined) return generic;
  const bound = (name: string): string | undefined => {
    const value = conjuncts[0]?.bindings?.[name];
    return value === undefined ? undefined : plainText(parseCached(value));
  };
  if (action === 'Phase2a') {
    const proposal = `Ballot ${bound('b')} proposed ${bound('v')}`;
    const row = `ballot ${bound('b')} proposes ${bound('v')}`;
    if (failure.kind === 'already-proposed')
      return { text: `${proposal} after it had proposed ${failure.value}.`, row };
    const reason =
      failure.kind === 'no-quorum'
        ? 'without a quorum of promises'
        : 'although a promise reported a vote for another value';
    return { text: `${proposal} ${reason}.`, row };
  }
  const [acceptor] = Object.values(typeof params === 'object' && params !== null ? params : {}).map(String);
  if (failure.kind !== 'promised' || acceptor === undefined || acceptor !== bound('a')) return generic;
  const { ballot, promised } = failure;
  // The conjunct may be false for a message other than the one that the event handled.
  const recorded = recordedValue(divergence.first, 'maxVBal', acceptor);
  if (action === 'Phase2b' && recorded !== undefined && recorded !== ballot) return generic;
  const brokenPromise = { acceptor, ballot: Number(promised) };
  if (action === 'Phase1b' || action === 'IncreaseMaxBal') {
    if ((bound('b') ?? recordedValue(divergence.first, 'maxBal', acceptor)) !== ballot) return generic;
    return {
      text: `${acceptor} promised ballot ${ballot} after it had promised ballot ${promised}.`,
      row: `${acceptor} promises ballot ${ballot}`,
      brokenPromise,
    };
  }
  const value =
    bound('v') ??
    recordedValue(divergence.first, 'maxVal', acceptor) ??
    ballotState.proposed.get(Number(ballot));
  if (value === undefined) return generic;
  return {
    text: `${acceptor} voted in ballot ${ballot} after it had promised ballot ${promised}.`,
    row: `${acceptor} votes for ${value} in ballot ${ballot}`,
    illegalVote: { acceptor, ballot: Number(ballot), value },
    brokenPromise,
    consequence: `The proposer of ballot ${promised} relies on that promise and may propose a different value, so two values could be chosen.`,
  };
}

/** The value of `variable[acceptor]` that an event recorded. */
function recordedValue({ state }: EventReport, variable: string, acceptor: string): string | undefined {
  const value = state?.[variable];
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return undefined;
  const entry = (value as { readonly [name: string]: unknown })[acceptor];
  return typeof entry === 'number' || typeof entry === 'string' ? String(entry) : undefined;
}

export function paxosViewOf(result: ValidatedTrace | PaxosView): PaxosView | undefined {
  return 'ballotTexts' in result ? result : undefined;
}

const kitMarkers: { readonly [action: string]: RunRow['marker'] } = {
  Promise: 'promise',
  PromiseAll: 'promise',
  Propose: 'proposal',
  Accept: 'vote',
};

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
  const names = shortFileNames(steps);
  return described.map((step, index): RunRow => {
    const row = {
      ...step,
      file: names.get(steps[index]?.file),
      number: lineNumber(steps[index], index),
      reads: reads[index] ?? [],
    };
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

export function paxosRows({ steps, allowed }: PaxosView, { divergence }: TraceReport): readonly RunRow[] {
  const names = shortFileNames(steps);
  const cited = steps.flatMap(({ isCause }, index) => (isCause ? [index] : []));
  return steps.map(({ file, line, text, process, action }, index) => {
    const row = { file: names.get(file), number: line, description: text, label: text, lane: process };
    if (index === allowed) return { ...row, reads: cited, marker: divergence ? 'rejected' : 'unchecked' };
    return { ...row, reads: [], marker: index < allowed ? (kitMarkers[action] ?? 'other') : 'unchecked' };
  });
}

/** Marks what the process of the failing event of a causal run had heard, and what it lacked. */
export function withCausality(rows: readonly RunRow[], result: ValidatedTrace): readonly RunRow[] {
  const { divergence } = result.report;
  const violation = violatedInvariant(result.report)?.explanation;
  const { causal } = divergence ?? violation ?? {};
  if (causal === undefined) return rows;
  const failing = divergence ? result.allowed : violatingStep(result);
  // In its own pass, an event directly follows its past. That serves the Paxos kit, whose steps may have no seq.
  const isOwnPass = (divergence?.first ?? violation?.event)?.process === causal.observer;
  return rows.map((row, index) => {
    const { file, line, process = '', seq = Infinity, isHidden } = result.steps[index] as TraceStep;
    if (causal.unheard?.some((event) => event.file === file && event.line === line))
      return { ...row, causality: 'not heard' };
    const isPast = isOwnPass ? index < failing : seq < (causal.past[process] ?? 0);
    return isPast && isHidden !== true ? { ...row, causality: 'heard' } : row;
  });
}

function lineNumber(step: TraceStep | undefined, index: number): number {
  return step?.line ?? index + 1;
}

/** The indexes of the steps that caused the divergence. */
export function causeIndexes({ steps, report }: ValidatedTrace): readonly number[] {
  const { evidence = [] } = report.divergence?.rule ?? {};
  const reads = divergenceReads(report);
  const changes = reads.flatMap(({ changed, event }) => (changed === 'by-event' && event ? [event] : []));
  const isCited = (step: TraceStep): boolean =>
    [...evidence, ...changes].some(
      ({ file, line }) => line !== undefined && file === step.file && line === step.line,
    );
  // Without a false conjunct, or in a very long trace, the worker's guess from the variables' names is all there is.
  const isKnown = reads.length > 0 && reads.every(({ changed }) => changed !== 'unknown');
  return steps.flatMap((step, index) =>
    (!isKnown && step.isCause === true) || isCited(step) ? [index] : [],
  );
}

/** The number of steps before and after the divergence that are never folded. */
const [contextBefore, contextAfter] = [6, 2];

/** Folds the steps that are far from the divergence, except its causes and the steps whose messages they read. */
export function traceFolds(result: ValidatedTrace, rows: readonly RunRow[]): readonly Fold[] {
  const { allowed } = result;
  if (rows[allowed]?.marker !== 'rejected' && paxosViewOf(result) === undefined) return [];
  const visible = new Set([allowed, rows[allowed]?.brokenPromiseRow ?? allowed, ...causeIndexes(result)]);
  for (const index of visible) for (const read of rows[index]?.reads ?? []) visible.add(read);
  for (let index = allowed - contextBefore; index <= allowed + contextAfter; index++) visible.add(index);
  for (const [index, { causality }] of rows.entries()) if (causality === 'not heard') visible.add(index);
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
