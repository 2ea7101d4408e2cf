// Prepares a checked run for the web UI, which knows neither the order of ballots nor the quorums.

import { compareBallots } from '@synod/models/internal';
import type { PaxosStep, PaxosView } from '@synod/trace-validation/internal';
import type { CheckedRun } from './check-run.js';
import type { PaxosConstants } from './constants.js';
import { History } from './history.js';
import { sentence, valueText } from './line-text.js';
import { isSlotLine, type Line } from './lines.js';

const maxEvents = 100_000;
/** Of a longer run, this many lines are kept after the rejected one, and this many more of its slot. */
const contextEvents = 1000;

export function paxosView(run: CheckedRun): PaxosView {
  const { lines, merged, evidence = [] } = run;
  const history = new History(lines, merged);
  const shown = shownLines(run, history);
  const ballots = new Map(shown.map(({ ballot }) => [ballot.key, ballot]));
  const sorted = [...ballots.values()].filter(({ key }) => key !== '').toSorted(compareBallots);
  const ranks = new Map(sorted.map(({ key }, rank) => [key, rank]));
  const memberships = new Map<readonly string[], number>();
  const votes = new Map<string, Map<string, Line>>();
  const addVote = (vote: Line): boolean => {
    const voters = votes.getOrInsertComputed(
      `${vote.key} ${vote.ballot.key} ${vote.valueId}`,
      () => new Map(),
    );
    return history.isQuorum('phase2', [...voters.set(vote.node, vote).values()], vote);
  };
  const toStep = (line: Line): PaxosStep => ({
    file: line.logged.file,
    line: line.logged.line,
    text: sentence(line),
    process: line.node,
    ...(line.logged.seq !== undefined && line.logged.process === line.node && { seq: line.logged.seq }),
    action: line.action,
    group: line.group,
    ...(isSlotLine(line) && { slot: line.slot ?? null }),
    ballot: ranks.get(line.ballot.key) ?? -1,
    value: valueText(line),
    membership: memberships.getOrInsertComputed(history.acceptorsOf(line), () => memberships.size),
    ...(line.action === 'Accept' && addVote(line) && { chooses: true }),
    ...(evidence.some(({ index }) => index === line.index) && { isCause: true }),
  });
  return {
    steps: shown.map(toStep),
    allowed: shown.filter(({ index }) => merged.stepOf(index) > 0).length,
    ballotTexts: sorted.map(({ text }) => text),
    memberships: [...memberships.keys()].map((acceptors) => ({
      acceptors,
      quorum: quorumText(acceptors, lines.constants),
    })),
    lastLine: lines.length === 0 ? 0 : lines.at(lines.length - 1).logged.line,
  };
}

function shownLines({ lines, merged, cause, evidence = [] }: CheckedRun, history: History): readonly Line[] {
  const end = Math.min(lines.length, merged.matched + contextEvents);
  const start = cause === undefined ? 0 : Math.max(0, end - maxEvents);
  const promises =
    cause === undefined ? [] : [...history.promises(cause.line), ...history.promisesFor(cause.line)];
  const cited = new Set([...evidence, ...promises.slice(-contextEvents)].map(({ index }) => index));
  // A cited line may be of another slot, as when a Configure is rejected.
  const keys = new Set([cause?.line, ...evidence].map((line) => line?.key));
  const shown: Line[] = [];
  let position = 0;
  const visit = (line: Line): void => {
    const isNear = position >= start && position < start + maxEvents;
    const isContext = keys.has(line.key) && shown.length < contextEvents;
    if (isNear || isContext || cited.has(line.index)) shown.push(line);
    position += 1;
  };
  for (const line of merged.taken()) visit(line);
  if (cause === undefined) return shown;
  visit(cause.line);
  for (let index = 0; index < lines.length; index++)
    if (merged.stepOf(index) === 0 && index !== cause.line.index) visit(lines.at(index));
  return shown;
}

function quorumText(members: readonly string[], { acceptors, phase1, phase2 }: PaxosConstants): string {
  const anyOf = (size: number): string => `any ${size} of ${members.join(', ')}`;
  if (members !== acceptors) return anyOf((members.length >> 1) + 1);
  const [promises, votes] = [phase1, phase2].map(({ size, sets }) =>
    sets.length === 0 ? anyOf(size) : sets.map((set) => `{${set.join(', ')}}`).join(' or '),
  );
  return promises === votes ? `${votes}` : `${promises} for promises, and ${votes} for votes`;
}
