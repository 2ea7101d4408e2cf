import { Checklist, type Unchecked, type Waiver } from '@synod/checklist/internal';
import type { PaxosConstants } from './constants.js';
import { isBelow, nodesOf } from './history.js';
import { placeText, sentence } from './line-text.js';
import { type Action, isAcceptorLine, type Line } from './lines.js';
import type { Merge } from './merge.js';

/** What a conforming run has no evidence for. */
export function uncheckedProperties(
  { taken, lanes }: Merge,
  constants: PaxosConstants,
): readonly Unchecked[] {
  const checklist = new Checklist();
  const list = (name: string, waiver: Waiver, reason?: string): void => {
    const check = { kind: 'comparison', name } as const;
    checklist.add(check);
    checklist.waive(check, waiver, reason);
  };
  const lacks = (action: Action): boolean => !taken.some((line) => line.action === action);
  if (lacks('Decide')) list('the decisions', 'nothing-to-check', 'no Decide lines');
  if (lacks('Request')) list('the validity of the values', 'not-recorded', 'no Request lines');
  for (const rule of constants.waived) list(`the rule ${rule}`, 'waived-rule');
  for (const acceptor of silentAcceptors(taken, constants))
    list(`the acceptor ${acceptor}`, 'not-recorded', 'it logged no promise or vote');
  if (lanes.length > 1 && lanes.every(({ needs }) => needs === undefined))
    list('the order across nodes', 'unordered-nodes');
  const doubt = stepBelowVote(taken);
  if (doubt !== undefined) list('the rule VotesIncrease', 'vote-is-no-promise', doubt);
  return checklist.conclude().unchecked;
}

export function silentAcceptors(lines: readonly Line[], { acceptors }: PaxosConstants): readonly string[] {
  const active = nodesOf(lines.filter(isAcceptorLine));
  return acceptors.filter((acceptor) => !active.includes(acceptor));
}

/** A correct acceptor that does not treat its vote as a promise logs the same as one that has forgotten the vote. */
function stepBelowVote(lines: readonly Line[]): string | undefined {
  const highestVotes = new Map<string, Line>();
  const seen = new Set<string>();
  for (const line of lines.filter(isAcceptorLine)) {
    const { action, node, slot, ballot } = line;
    const acceptor = JSON.stringify([node, slot]);
    const step = `${acceptor} ${action} ${ballot.text}`;
    if (seen.has(step)) continue;
    seen.add(step);
    const anySlot = JSON.stringify([node]);
    const vote = highestVotes.get(action === 'PromiseAll' ? anySlot : acceptor);
    if (vote !== undefined && isBelow(line, vote))
      return `${sentence(line)} (${placeText(line)}) after its vote in ballot ${vote.ballot.text} (${placeText(vote)}). That is safe only if it still reports the higher vote`;
    if (action !== 'Accept') continue;
    highestVotes.set(acceptor, line);
    if (!isBelow(line, highestVotes.get(anySlot) ?? line)) highestVotes.set(anySlot, line);
  }
  return undefined;
}
