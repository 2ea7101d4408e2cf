// Decides whether a rejected line is a violation, or may be due to what the input lacks.

import { InputError } from '@synod/tla';
import { corruptLineReason, gapReason, type Trace, type TraceReport } from '@synod/trace-validation/internal';
import { explain, rootCause } from './explain.js';
import { History } from './history.js';
import { placeText } from './line-text.js';
import type { Line } from './lines.js';
import type { Violation } from './matcher.js';
import { type Lane, type Merge, nodeLanes, precedes } from './merge.js';
import { tornStep } from './missing-step.js';
import { disagreement, divergenceReport } from './report.js';
import { quorumRules, rules } from './rules.js';
import type { RunLines } from './run-lines.js';

export interface OpenedRun {
  readonly trace: Trace;
  readonly lines: RunLines;
  readonly match: (lanes: readonly Lane[], excused?: Line) => Merge;
}

interface Rejection {
  readonly outcome: Pick<TraceReport, 'verdict' | 'reason' | 'divergence'>;
  readonly cause: Violation;
  readonly evidence: readonly Line[];
}

export function rejection(run: OpenedRun, merged: Merge): Rejection {
  const { trace, lines } = run;
  const history = new History(lines);
  const cause = rootCause(merged, history, (line) => run.match(merged.lanes, line));
  const before = new History(lines, merged);
  const { message, evidence } = explain(cause, before);
  const torn = tornLine(trace, before, merged, cause);
  const doubt =
    torn ??
    // The clocks show that a process without a file was not heard.
    (merged.causal === undefined ? missingLines(lines, cause) : undefined) ??
    untriedOrder(history, merged, cause, evidence);
  const header = lines.isUnordered ? ({ ...trace.header, order: 'clock' } as const) : trace.header;
  const reason =
    gapReason(trace) ??
    corruptLineReason(
      { outcome: { first: { place: cause.line.logged } } },
      { leftOut: trace.leftOut, header },
    ) ??
    lines.lineOrder.warnings[0] ??
    (doubt && `${placeText(cause.line)}: ${cause.rule}: ${message}. ${doubt}.`);
  const conflict = disagreement(history);
  // A torn Configure changes which votes are a quorum.
  const isExcusable = conflict === undefined || (!conflict.isCertain && torn !== undefined);
  if (reason !== undefined && isExcusable)
    return { cause, evidence, outcome: { verdict: 'could not tell', reason } };
  const advice = orderAdvice(run, cause) ?? silenceAdvice(lines, cause);
  const limit = conflict?.isCertain === true ? undefined : unsupportedDesigns(history, cause);
  const explanation = { message: [message, advice, limit].filter(Boolean).join('. '), evidence };
  const divergence = divergenceReport(merged, cause, explanation, history, conflict);
  return { cause, evidence, outcome: { verdict: 'diverges', divergence } };
}

function tornLine(trace: Trace, before: History, merged: Merge, cause: Violation): string | undefined {
  // The cause may only be waiting for another node, which is stuck for want of the torn line.
  const mayWait = rules[cause.rule].dependsOn === 'other nodes' || quorumRules.has(cause.rule);
  const torn = (mayWait ? merged.violations : [cause])
    .map((stuck) => tornStep(trace, before, stuck))
    .find(Boolean);
  return (
    torn &&
    `But ${torn.file} is truncated in line ${torn.lines[0]}, which may be the missing step. Flush each line before sending a message that depends on it, and after a restart, log the recovered state again`
  );
}

/** The lines that a rejected one waits for may be in a file that was left out. */
function missingLines(
  { logs, activeLogs, byNode, acceptors, isUnordered }: RunLines,
  { rule }: Violation,
): string | undefined {
  const isSplit = logs.length > 1 || (isUnordered && byNode.size === 1);
  if (!isSplit || rules[rule].dependsOn !== 'other nodes') return undefined;
  const absent = [...acceptors].filter((acceptor) => !byNode.has(acceptor));
  const emptyLogs = logs.length - activeLogs.size;
  if (absent.length <= emptyLogs) return undefined;
  return `But there are no lines of ${absent.join(', ')}, and too few empty files to account for that. Pass the files of all acceptors; that of one that never ran may be empty`;
}

/** The cases in which the merge may have missed an order that conforms. */
function untriedOrder(
  history: History,
  { lanes, violations }: Merge,
  { line, rule, slotKey }: Violation,
  evidence: readonly Line[],
): string | undefined {
  if (rules[rule].dependsOn === 'own lines' && !evidence.every((earlier) => precedes(lanes, earlier, line)))
    return `But the trace does not order these two lines. Give all lines of ${line.node} the same "process"`;
  const mayBeLate = lanes.length > 1 && violations.some((other) => other.rule === 'KeepsEarlierValue');
  if (
    mayBeLate &&
    rules[rule].dependsOn === 'other nodes' &&
    history.constants.waived.includes('KeepsPromise')
  )
    return 'With KeepsPromise waived, that depends on the order across nodes. Write all lines to one file, or waive KeepsEarlierValue too';
  if (lanes.length === 1 || !history.run.actions.has('Configure')) return undefined;
  const isRestored =
    (rule === 'KeepsAcceptors' &&
      history.chosen(slotKey).every((vote) => hasFinalAcceptors(vote, history))) ||
    (rule === 'NoOutdatedQuorum' && hasFinalAcceptors(line, history));
  const isAffected =
    rule === 'Agreement' || ['other nodes', 'configurations'].includes(rules[rule].dependsOn);
  if (isRestored || (isAffected && hasUnorderedViews(history)))
    return 'That depends on the order of the Configure lines, which the trace does not give. Write all lines to one file';
  return undefined;
}

/** A later change may undo the rejected one. */
function hasFinalAcceptors(vote: Line, history: History): boolean {
  const final = history.configurations.of(vote).at(Number(vote.slot));
  return final?.acceptors.join() === (history.changeFor(vote)?.acceptors.join() ?? '');
}

/** Whether the order within each lane does not determine the acceptors of a ballot. */
function hasUnorderedViews({ run, constants, configurations }: History): boolean {
  const nodes = [...configurations.groups.values()].flatMap((group) => [...group.keys()]);
  return (
    constants.waived.includes('WasProposed') ||
    nodes.some((node) => node !== undefined && run.byNode.get(node)?.size !== 1)
  );
}

/** The lines do not show when a change takes effect, so such a design looks like a bug. */
function unsupportedDesigns({ configurations }: History, { line, rule }: Violation): string | undefined {
  const hasChange = configurations.of(line).changes.some(({ acceptors }) => acceptors.length > 0);
  if (!hasChange || !(quorumRules.has(rule) || rule === 'ConfigurationAgreement')) return undefined;
  return 'Changes that take effect when accepted, and joint quorums, are not supported: with either, a safe run can break this rule';
}

/** An empty file does not say whose it is, so that of a client may stand in for an acceptor's. */
function silenceAdvice({ logs, silentAcceptors: silent }: RunLines, { rule }: Violation): string | undefined {
  if (logs.length === 1 || silent.length === 0 || rules[rule].dependsOn !== 'other nodes') return undefined;
  return `No file has a promise or vote of ${silent.join(', ')}`;
}

/** Says so if the violation is visible only in an order that the user may not have meant to claim. */
function orderAdvice(
  { trace: { header }, lines, match }: OpenedRun,
  { rule }: Violation,
): string | undefined {
  const isDefault = header.order === 'total' && header.declaresTotalOrder !== true;
  if (lines.isUnordered || rules[rule].dependsOn !== 'other nodes' || !(isDefault || header.byTime === true))
    return undefined;
  const lanes = nodeLanes(lines);
  if (lanes.length === 1) return 'If each node has its own file, pass them all with --together';
  try {
    if (match(lanes).violations.length > 0) return undefined;
  } catch (error) {
    // A timeout costs the advice, not the verdict.
    if (error instanceof InputError) return undefined;
    throw error;
  }
  return header.byTime === true
    ? 'Only the timestamps show this. If the nodes share no clock, remove "orderBy" and pass --together'
    : 'The violation is real if the lines are in the order in which they happened. Only if the file joins separate logs, pass --together, which ignores their order';
}
