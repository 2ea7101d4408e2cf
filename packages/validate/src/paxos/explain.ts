// Finds the lines behind a rule that the module has found violated.

import { compareBallots } from '@synod/models/internal';
import { acceptorNames, type Change } from './configurations.js';
import { type History, highest, isBelow, isSameBallot, nodesOf } from './history.js';
import { sentence, valueText } from './line-text.js';
import type { Line } from './lines.js';
import type { Violation } from './matcher.js';
import type { Merge } from './merge.js';
import { isIntegerSlot, type ReportedVote } from './promise-report.js';
import { type RuleName, rules } from './rules.js';

export interface Explanation {
  readonly message: string;
  readonly evidence: readonly Line[];
}

/** @param before the lines that were taken */
export function explain({ line, rule, slotKey }: Violation, before: History): Explanation {
  const [conflict, evidence] = conflicts[rule](line, before, slotKey);
  return { message: `${sentence(line)}, but ${conflict}`, evidence };
}

type FindConflict = (
  line: Line,
  before: History,
  slotKey: number,
) => readonly [conflict: string, evidence: readonly Line[]];

const higherPromise: FindConflict = (line, before) => {
  const promise = highest(before.promises(line).filter(({ node }) => node === line.node)) as Line;
  return [`it has promised ballot ${promise.ballot.text}`, [promise]];
};

const otherProposal: FindConflict = (line, before) => {
  const other = before.lines('Propose', line.key).find((proposal) => isSameBallot(proposal, line));
  if (other === undefined) return ['nothing has been proposed in that ballot', []];
  return [`${other.node} has proposed ${valueText(other)} in that ballot`, [other]];
};

const otherChoice: FindConflict = (line, before, slotKey) => {
  const [chosen] = before.chosen(slotKey);
  if (chosen === undefined) {
    const rivals = before.lines('Accept', slotKey).filter(({ valueId }) => valueId !== line.valueId);
    return ["a quorum of the slot's acceptors has voted for another value", rivals];
  }
  const votes = votesWith(chosen, before);
  const conflict = `${valueText(chosen)} was chosen in ballot ${chosen.ballot.text}`;
  return [conflict, [...votes, ...before.lines('Decide', line.key).slice(0, 1)]];
};

const missingPromises: FindConflict = (line, before) => {
  const promises = before.promisesFor(line);
  const remedy =
    before.changeFor(line) === undefined ? '' : '. After a change, phase 1 must cover the new acceptors';
  if (promises.length > 0)
    return [
      `only ${nodesOf(promises).join(', ')} promised it, which is no quorum${ofAcceptors(line, before)}${remedy}`,
      withChanges(promises, before.changeFor(line)),
    ];
  let mayBeFirst = before.constants.firstBallot === undefined;
  for (const action of ['PromiseAll', 'Promise'] as const)
    for (const promise of before.all(action)) mayBeFirst &&= !isBelow(promise, line);
  const advice = `. If the lowest ballot skips phase 1 by design, add "FirstBallot": ${line.ballot.text} to the constants`;
  return [`no acceptor has promised it${mayBeFirst ? advice : ''}`, []];
};

function votesWith(vote: Line, before: History): readonly Line[] {
  return before.lines('Accept', vote.key).filter((other) => isSameBallot(other, vote));
}

function withChanges(lines: readonly Line[], ...changes: readonly (Change | undefined)[]): readonly Line[] {
  return [...lines, ...changes.flatMap((change) => change?.line ?? [])];
}

function acceptorsText(change: Change | undefined, { constants }: History): string {
  return JSON.stringify(acceptorNames(change, constants));
}

function ofAcceptors(line: Line, before: History): string {
  return before.run.actions.has('Configure') ? ` of ${acceptorsText(before.changeFor(line), before)}` : '';
}

/** Prefers a vote that the proposer should have heard of. */
function ignoredVote(line: Line, before: History, rivals: readonly Line[]): ReturnType<FindConflict> {
  const promises = before.promisesFor(line);
  const vote = highest(rivals.filter(({ node }) => nodesOf(promises).includes(node)));
  // Only if other rules are waived.
  if (vote === undefined) return ['no quorum shows that this value is safe', promises];
  const conflict = `${vote.node} voted for ${valueText(vote)} in ballot ${vote.ballot.text}. That vote was lost, not reported or ignored`;
  return [
    conflict,
    [vote, ...before.lastVotes(line).filter(({ index }) => index !== vote.index), ...promises],
  ];
}

/** The acceptor's highest vote in a slot, and what its promise reports instead: preferably a vote that it never logged. */
export function falseClaim(
  line: Line,
  before: History,
  slotKey: number,
): { readonly reported: ReportedVote | undefined; readonly vote: Line | undefined } {
  const slot = before.run.slotOf(slotKey);
  const own = before.lines('Accept', slotKey).filter(({ node }) => node === line.node);
  const all = line.report?.votes.filter((vote) => vote.slot === slot) ?? [];
  const unlogged = all.filter(
    (vote) => !own.some((other) => isSameBallot(other, vote) && other.value === vote.value),
  );
  return { reported: highest(unlogged) ?? highest(all), vote: highest(own) };
}

const falseReport: FindConflict = (line, before, slotKey) => {
  const { reported, vote } = falseClaim(line, before, slotKey);
  const slot = line.action === 'PromiseAll' ? before.run.slotOf(slotKey) : undefined;
  const claim = `${slot === undefined ? '' : `in slot ${slot} `}it reports ${reported ? `a vote ${voteText(reported)}` : 'no vote'}`;
  const truth = vote === undefined ? 'it has logged none' : `its highest is ${voteText(vote)}`;
  const mayKnow = before.chosen(slotKey).some(({ value }) => value === (reported?.value ?? value));
  const sentences = [`${claim}, although ${truth}`];
  if (mayLackFrom(line, slot))
    sentences.push('If the reply covers only later slots, log the first of them as "from"');
  if (mayKnow)
    sentences.push(
      `If ${line.node} already knew that this slot is decided, log Decide then, not when the value is applied`,
    );
  return [sentences.join('. '), vote === undefined ? [] : [vote]];
};

function mayLackFrom({ report }: Line, slot: string | undefined): boolean {
  if (report === undefined || Number.isFinite(report.from) || !isIntegerSlot(slot)) return false;
  return report.votes.every((vote) => Number(vote.slot) > Number(slot));
}

function voteText(vote: ReportedVote): string {
  return `for ${valueText(vote)} in ballot ${vote.ballot.text}`;
}

const otherConfiguration: FindConflict = (line, before) => {
  const rival = before.configurations.of(line).at(Number(line.slot)) as Change;
  return [`in an earlier line, ${sentence(rival.line)}`, [rival.line]];
};

const conflicts: Readonly<Record<RuleName, FindConflict>> = {
  Agreement: otherChoice,
  GroupsAgree(line, before) {
    for (const other of before.all('Decide')) if (other.slot === line.slot) return [sentence(other), [other]];
    throw new Error('expected an earlier decision in the slot');
  },
  ChosenByQuorum(line, before, slotKey) {
    if (before.chosen(line.key).length > 0) return otherChoice(line, before, slotKey);
    const votes = before.lines('Accept', line.key).filter(({ value }) => value === line.value);
    if (votes.length === 0) return ['no acceptor has voted for it', []];
    const last = highest(votes) as Line;
    const voters = nodesOf(votes).map((node) =>
      before.acceptorsOf(last).includes(node) ? node : `${node} (no member, to the proposer)`,
    );
    return before.isQuorum('phase2', votes, last)
      ? ['no single ballot has a quorum of votes for it', votes]
      : [
          `only ${voters.join(', ')} voted for it, which is no quorum${ofAcceptors(last, before)}`,
          withChanges(votes, before.changeFor(last)),
        ];
  },
  WasRequested: () => ['no client has requested it', []],
  FirstBallotIsLowest: (_, { constants }) => [
    `ballot ${constants.firstBallot?.text} is higher and skips phase 1`,
    [],
  ],
  OneValuePerBallot: otherProposal,
  KeepsEarlierValue: (line, before) => ignoredVote(line, before, before.openVotes(line)),
  AdoptsHighestVote: (line, before) =>
    ignoredVote(
      line,
      before,
      before.lastVotes(line).filter(({ value }) => value !== line.value),
    ),
  VotesIncrease(line, before) {
    const votes = line.action === 'PromiseAll' ? before.all('Accept') : before.lines('Accept', line.key);
    const vote = highest(
      [...votes].filter(({ node, groupId }) => node === line.node && groupId === line.groupId),
    ) as Line;
    return [
      `it has voted in ballot ${vote.ballot.text}, and no report shows that it remembers that vote`,
      [vote],
    ];
  },
  WasProposed: otherProposal,
  KeepsPromise: higherPromise,
  PromisesIncrease: higherPromise,
  ReportsHighestVote: falseReport,
  PromisedByQuorum: missingPromises,
  ConfigurationAgreement: otherConfiguration,
  OneConfigurationPerBallot(line, before, slotKey) {
    const [other] = otherProposal(line, before, slotKey)[1] as [Line];
    const conflict = `it needs a quorum${ofAcceptors(line, before)}, and an earlier proposal in that ballot one${ofAcceptors(other, before)}`;
    return [conflict, withChanges([other], before.changeFor(line), before.changeFor(other))];
  },
  NoOutdatedQuorum(line, before, slotKey) {
    const current = before.configurations.of(line).at(Number(line.slot)) as Change;
    const conflict = `that completes a quorum${ofAcceptors(line, before)}, the acceptors that the proposer uses, while ${sentence(current.line)}. One of the two has the wrong configuration`;
    const [, proposals] = otherProposal(line, before, slotKey);
    return [
      conflict,
      withChanges([...proposals, ...votesWith(line, before)], current, before.changeFor(line)),
    ];
  },
  KeepsAcceptors(_, before, slotKey) {
    const vote = (before.chosen(slotKey)[0] ?? before.lines('Accept', slotKey)[0]) as Line;
    const conflict = `a quorum${ofAcceptors(vote, before)} chooses ${valueText(vote)} for slot ${vote.slot}`;
    return [conflict, withChanges(votesWith(vote, before), before.changeFor(vote))];
  },
};

/**
 * Chooses the likeliest cause among the lines at which the nodes are stuck. The others mostly wait for lines behind it.
 *
 * @param run all lines, taken or not
 * @param mergeWithout merges them again, and passes over one line
 */
export function rootCause(
  { violations, stepOf }: Merge,
  run: History,
  mergeWithout: (line: Line) => Merge,
): Violation {
  const rank = (violation: Violation): number => {
    if (rules[violation.rule].dependsOn !== 'other nodes') return 0;
    if (!isSuppliedLater(violation, run, stepOf)) return 1;
    // The nodes wait for each other. An acceptor rarely invents a proposal, but a node may well act too early.
    return violation.rule === 'WasProposed' ? 3 : 2;
  };
  const likeliest = violations.toSorted(
    (a, b) =>
      rank(a) - rank(b) ||
      Number(a.line.action === 'Decide') - Number(b.line.action === 'Decide') ||
      compareBallots(a.line.ballot, b.line.ballot),
  )[0] as Violation;
  if (violations.length === 1 || rank(likeliest) < 2) return likeliest;
  // An early decision can hold up the very proposal that would justify it.
  const decision = violations.find(
    ({ line }) => line.action === 'Decide' && mergeWithout(line).stepOf(likeliest.line.index) > 0,
  );
  return decision ?? likeliest;
}

function isSuppliedLater({ line, rule }: Violation, run: History, stepOf: Merge['stepOf']): boolean {
  const hasValue = ({ value }: Line): boolean => value === line.value;
  if (rule === 'WasRequested') return run.lines('Request', line.valueId).length > 0;
  if (rule === 'ChosenByQuorum') return run.chosen(line.key).some(hasValue);
  if (rule === 'WasProposed')
    return run
      .lines('Propose', line.key)
      .some((other) => isSameBallot(other, line) && stepOf(other.index) === 0);
  if (rule === 'PromisedByQuorum') return run.isQuorum('phase1', run.promisesFor(line), line);
  const promises = run.promises(line).filter((promise) => !isBelow(promise, line));
  return run.isQuorum('blocking', promises, line) && run.openVotes(line).length === 0;
}
