import { History, highest, isBelow } from './history.js';
import { isAcceptorLine, type Line } from './lines.js';
import type { Merge } from './merge.js';
import { covers } from './promise-report.js';
import type { RunLines } from './run-lines.js';

/**
 * The first line that breaks VotesIncrease, as an acceptor does that has lost its disk. It may go below its vote if a report,
 * which ReportsHighestVote has checked, shows that it remembers the vote, or if no promise of the run lacks one.
 */
export function stepBelowVote(run: RunLines, merged: Merge): Line | undefined {
  const { constants, reports } = run;
  const isFullyReported = reports.logged > 0 && reports.missing === 0;
  if (isFullyReported || constants.waived.includes('VotesIncrease')) return undefined;
  /** The low votes that no report has followed yet. */
  let lowVotes: Line[] = [];
  const { taken, stepOf } = merged;
  const history = new History(run, merged);
  /** For each acceptor of each group, the line of its highest vote in any slot, counting from 1. */
  const highestVotes = run.createArray();
  for (const line of taken()) {
    if (!isAcceptorLine(line)) continue;
    const { action, node, groupId, key, index } = line;
    if (line.report !== undefined) {
      lowVotes = lowVotes.filter((vote) => !isReportedBy(line, vote));
      continue;
    }
    const acceptor = run.acceptorKey(groupId, node);
    const top = highestVotes.get(acceptor) === 0 ? line : run.at(highestVotes.get(acceptor) - 1);
    if (!isBelow(line, top)) {
      if (action === 'Accept') highestVotes.set(acceptor, index + 1);
      continue;
    }
    const isRepeat = !history.lines(action, key).some((first) => first.index === index);
    const earlier = history
      .lines('Accept', key)
      .filter((own) => own.node === node && stepOf(own.index) < stepOf(index));
    const vote = action === 'PromiseAll' ? top : highest(earlier);
    if (isRepeat || vote === undefined || !isBelow(line, vote)) continue;
    if (action !== 'Accept' || reports.logged === 0) return lowVotes[0] ?? line;
    lowVotes.push(line);
  }
  return lowVotes[0];
}

function isReportedBy({ action, node, groupId, key, report }: Line, vote: Line): boolean {
  if (node !== vote.node || groupId !== vote.groupId || report === undefined) return false;
  return action === 'Promise' ? key === vote.key : covers(report, vote.slot);
}
