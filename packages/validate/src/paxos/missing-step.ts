// Decides whether a torn line could be the step that a rejected line needs. In doubt, it could.

import type { SkippedLines, Trace } from '@synod/trace-validation/internal';
import { falseClaim } from './explain.js';
import { type History, isBelow, isSameBallot } from './history.js';
import type { Line } from './lines.js';
import type { Violation } from './matcher.js';
import { quorumRules } from './rules.js';
import { type LinePattern, tornEventTest } from './torn-event.js';

type Tear = SkippedLines | undefined;
type FindTear = (pattern: LinePattern, after?: Line) => Tear;

/** @param before the lines that were taken */
export function tornStep(trace: Trace, before: History, { line, rule, slotKey }: Violation): Tear {
  const [first, second] = trace.leftOut ?? [];
  if (first === undefined) return undefined;
  const isOneStep = second === undefined && Boolean(first.fragment);
  const find = tearFinder(trace, before, line, before.run.slotOf(slotKey) !== undefined);
  if (rule === 'ReportsHighestVote') return tornBeforeReport(find, before, line, slotKey);
  const { node, group, slot, ballot, value, key } = line;
  const change = quorumRules.has(rule) ? find({ action: 'Configure', group }) : undefined;
  const lacksVotes = rule === 'ChosenByQuorum' && !before.lines('Accept', key).some((v) => v.value === value);
  if (change !== undefined && !(isOneStep && lacksVotes)) return change;
  const promise = (fields: Omit<LinePattern, 'action'>): Tear =>
    find({ action: 'PromiseAll', group, ...fields }) ?? find({ action: 'Promise', group, slot, ...fields });
  const quorum = (
    phase: 'phase1' | 'phase2',
    logged: readonly Line[],
    proposal: Line,
    tearOf: (node: string) => Tear,
  ): Tear => {
    const torn = before
      .acceptorsOf(proposal)
      .filter(tearOf)
      .map((acceptor) => ({ node: acceptor }));
    const suffices = (voter: Pick<Line, 'node'>): boolean =>
      before.isQuorum(phase, [...logged, ...(isOneStep ? [voter] : torn)], proposal);
    const missing = torn.find(suffices);
    return missing && tearOf(missing.node);
  };
  const tornProposal = find({ action: 'Propose', group, slot, value });
  if (rule === 'WasRequested') return find({ action: 'Request', value });
  if (rule === 'WasProposed') return find({ action: 'Propose', group, slot, ballot, value });
  const isChosen = (open: Line): boolean => before.chosen(key).some(({ index }) => index === open.index);
  if (rule === 'KeepsEarlierValue')
    return before.openVotes(line).some(isChosen) ? undefined : (promise({}) ?? tornProposal);
  if (rule === 'AdoptsHighestVote') return promise({}) ?? tornProposal;
  if (rule === 'PromisedByQuorum')
    return quorum('phase1', before.promisesFor(line), line, (other) => promise({ node: other, ballot }));
  // A promise or a vote may be repeated after a higher one.
  if (rule === 'VotesIncrease' && line.action === 'Accept')
    return find({ action: 'Accept', group, slot, node, ballot, value });
  if (rule === 'PromisesIncrease' || rule === 'VotesIncrease') return promise({ node, ballot });
  if (rule !== 'KeepsPromise' && rule !== 'ChosenByQuorum') return undefined;
  const vote = {
    action: 'Accept',
    group,
    slot,
    value,
    ...(rule === 'KeepsPromise' && { node, ballot }),
  } as const;
  if ((tornProposal && !isOneStep) || before.constants.waived.includes('WasProposed')) return find(vote);
  // All proposals of the value are known, and a vote follows one of them.
  const proposals = before.lines('Propose', key).filter((proposal) => proposal.value === value);
  if (rule === 'KeepsPromise') return find(vote, proposals[0]);
  const tears = proposals.map((proposal) => {
    const votes = before.lines('Accept', key).filter((other) => isSameBallot(other, proposal));
    return quorum('phase2', votes, proposal, (other) =>
      find({ ...vote, node: other, ballot: proposal.ballot }, proposal),
    );
  });
  return tears.find(Boolean);
}

/** The acceptor may have logged the reported vote, its decision, or this promise before its highest vote. */
function tornBeforeReport(find: FindTear, before: History, line: Line, slotKey: number): Tear {
  const own = { node: line.node, group: line.group, slot: before.run.slotOf(slotKey) };
  const { reported, vote } = falseClaim(line, before, slotKey);
  const mayBeVote = reported && (vote === undefined || !isBelow(reported, vote));
  const mayRepeat = vote !== undefined && !isBelow(vote, line);
  return (
    (mayBeVote ? find({ action: 'Accept', ...own, ...reported }) : undefined) ??
    (mayRepeat ? find({ action: line.action, ...own, ballot: line.ballot }) : undefined) ??
    find({ action: 'Decide', ...own, ...(reported && { value: reported.value }) })
  );
}

/** Searches the torn lines that may precede a line. */
function tearFinder(
  { header, leftOut = [] }: Trace,
  { run }: History,
  { node, logged }: Line,
  hasSlots: boolean,
): FindTear {
  const isTotal = header.order === 'total' && !run.isUnordered;
  const tears = leftOut
    .filter(({ isTruncated }) => isTruncated)
    .map((tear) => ({ tear, couldBe: tornEventTest(tear.fragment ?? '', hasSlots) }));
  const isInPlace = (tear: SkippedLines, pattern: LinePattern, after?: Line): boolean => {
    const [number = 0] = tear.lines;
    const from = after?.logged.line ?? 0;
    // Line numbers start again when a followed file is rotated.
    if (isTotal) return from > logged.line || (from <= number && number <= logged.line);
    if (!run.isUnordered || pattern.node === undefined) return true;
    if (pattern.node === node && tear.file === logged.file) return number <= logged.line;
    // An acceptor writes all its promises and votes to one file.
    const logs = [...(run.byNode.get(pattern.node) ?? [])];
    return logs.every(([name, log]) => name === tear.file || log.firstAsAcceptor === undefined);
  };
  return (pattern, after) =>
    tears.find(({ tear, couldBe }) => isInPlace(tear, pattern, after) && couldBe(pattern))?.tear;
}
