// Finds the lines behind a rule that the module has found violated.

import { compareBallots } from './ballots.js';
import { hasQuorum } from './constants.js';
import { type History, highest, isBelow, nodesOf } from './history.js';
import { sentence, valueText } from './line-text.js';
import type { Line } from './lines.js';
import type { Violation } from './matcher.js';
import type { Merge } from './merge.js';
import { type RuleName, rules } from './rules.js';

export interface Explanation {
  readonly message: string;
  readonly evidence: readonly Line[];
}

/** @param before the lines that were taken */
export function explain({ line, rule }: Violation, before: History): Explanation {
  const [conflict, evidence] = conflicts[rule](line, before);
  return { message: `${sentence(line)}, but ${conflict}`, evidence };
}

type FindConflict = (line: Line, before: History) => readonly [conflict: string, evidence: readonly Line[]];

const higherPromise: FindConflict = (line, before) => {
  const promises = line.action === 'PromiseAll' ? before.lines('PromiseAll') : before.promises(line.slot);
  const promise = highest(promises.filter(({ node }) => node === line.node)) as Line;
  return [`it has promised ballot ${promise.ballot.text}`, [promise]];
};

const otherProposal: FindConflict = (line, before) => {
  const other = before.lines('Propose', line.slot).find(({ ballot }) => ballot === line.ballot);
  if (other === undefined) return ['nothing has been proposed in that ballot', []];
  return [`${other.node} has proposed ${valueText(other)} in that ballot`, [other]];
};

const otherChoice: FindConflict = (line, before) => {
  const chosen = before.chosen(line.slot)[0] as Line;
  const votes = before.lines('Accept', line.slot).filter(({ ballot }) => ballot === chosen.ballot);
  const conflict = `${valueText(chosen)} was chosen in ballot ${chosen.ballot.text}`;
  return [conflict, [...votes, ...before.lines('Decide', line.slot).slice(0, 1)]];
};

const missingPromises: FindConflict = (line, before) => {
  const promises = before.promisesFor(line);
  if (promises.length > 0)
    return [`only ${nodesOf(promises).join(', ')} promised it, which is no quorum`, promises];
  const all = [
    ...before.lines('PromiseAll'),
    ...before.slots.flatMap((slot) => before.lines('Promise', slot)),
  ];
  const mayBeFirst = before.constants.firstBallot === undefined && !all.some((other) => isBelow(other, line));
  const advice = `. If the lowest ballot skips phase 1 by design, add "FirstBallot": ${line.ballot.text} to the constants`;
  return [`no acceptor has promised it${mayBeFirst ? advice : ''}`, []];
};

const conflicts: Readonly<Record<RuleName, FindConflict>> = {
  Agreement: otherChoice,
  ChosenByQuorum(line, before) {
    if (before.chosen(line.slot).length > 0) return otherChoice(line, before);
    const votes = before.lines('Accept', line.slot).filter(({ value }) => value === line.value);
    if (votes.length === 0) return ['no acceptor has voted for it', []];
    return hasQuorum(before.constants.phase2, nodesOf(votes))
      ? ['no single ballot has a quorum of votes for it', votes]
      : [`only ${nodesOf(votes).join(', ')} voted for it, which is no quorum`, votes];
  },
  WasRequested: () => ['no client has requested it', []],
  FirstBallotIsLowest: (_, { constants }) => [
    `ballot ${constants.firstBallot?.text} is higher and skips phase 1`,
    [],
  ],
  OneValuePerBallot: otherProposal,
  KeepsEarlierValue(line, before) {
    const votes = before.lastVotes(line);
    const vote = highest(votes.filter(({ value }) => value !== line.value));
    // Only if other rules are waived.
    if (vote === undefined) return ['no quorum shows that this value is safe', before.promisesFor(line)];
    const conflict = `${vote.node} voted for ${valueText(vote)} in ballot ${vote.ballot.text}. That vote was lost, not reported or ignored`;
    return [conflict, [...votes, ...before.promisesFor(line)]];
  },
  WasProposed: otherProposal,
  KeepsPromise: higherPromise,
  PromisesIncrease: higherPromise,
  PromisedByQuorum: missingPromises,
};

/**
 * Chooses the likeliest cause among the lines at which the nodes are stuck. The others mostly wait for lines behind it.
 *
 * @param run all lines, taken or not
 * @param mergeWithout merges them again, and passes over one line
 */
export function rootCause(
  violations: readonly Violation[],
  run: History,
  mergeWithout: (line: Line) => Merge,
): Violation {
  const rank = (violation: Violation): number => {
    if (rules[violation.rule].dependsOn !== 'other nodes') return 0;
    if (!isSuppliedLater(violation, run)) return 1;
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
    ({ line }) => line.action === 'Decide' && mergeWithout(line).taken.includes(likeliest.line),
  );
  return decision ?? likeliest;
}

function isSuppliedLater({ line, rule }: Violation, run: History): boolean {
  const hasValue = ({ value }: Line): boolean => value === line.value;
  if (rule === 'WasRequested') return run.lines('Request').some(hasValue);
  if (rule === 'ChosenByQuorum') return run.chosen(line.slot).some(hasValue);
  if (rule === 'WasProposed')
    return run.lines('Propose', line.slot).some((other) => other.ballot === line.ballot && hasValue(other));
  const votes = rule === 'KeepsEarlierValue' ? run.lastVotes(line) : [];
  const adopted = highest(votes.filter(hasValue));
  const objectors = nodesOf(votes.filter((vote) => adopted === undefined || isBelow(adopted, vote)));
  const promised = nodesOf(run.promisesFor(line)).filter((node) => !objectors.includes(node));
  return hasQuorum(run.constants.phase1, promised);
}
