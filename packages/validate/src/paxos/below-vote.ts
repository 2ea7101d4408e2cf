import { History, highest, isBelow } from './history.js';
import { isAcceptorLine, type Line } from './lines.js';
import type { Merge } from './merge.js';
import type { RunLines } from './run-lines.js';

/** An acceptor may go below its vote if ReportsHighestVote shows that it keeps that vote, or if the header says so. */
export function requiresIncreasingVotes({ constants, reports }: RunLines): boolean {
  const isFullyReported = reports.logged > 0 && reports.missing === 0;
  return !isFullyReported && !constants.waived.includes('VotesIncrease');
}

/** The first line that breaks VotesIncrease, as an acceptor does that has lost its disk. */
export function stepBelowVote(run: RunLines, merged: Merge): Line | undefined {
  if (!requiresIncreasingVotes(run)) return undefined;
  const { taken, stepOf } = merged;
  const history = new History(run, merged);
  /** For each acceptor of each group, the line of its highest vote in any slot, counting from 1. */
  const highestVotes = run.createArray();
  for (const line of taken()) {
    if (!isAcceptorLine(line)) continue;
    const { action, node, groupId, key, index } = line;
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
    if (!isRepeat && line.report === undefined && vote !== undefined && isBelow(line, vote)) return line;
  }
  return undefined;
}
