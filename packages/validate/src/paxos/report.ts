// Reports a violated rule in the form that the Raft kit uses.

import { singlePrefixDivergence } from '@synod/monitors/internal';
import { type DivergenceReport, type EventReport, type RuleReport } from '@synod/trace-validation/internal';
import type { Explanation } from './explain.js';
import type { History } from './history.js';
import { callText, placeText, sentence, slotText, valueText } from './line-text.js';
import type { Line } from './lines.js';
import type { Violation } from './matcher.js';
import { indexesOf, type Merge } from './merge.js';
import { rules } from './rules.js';

const recentLines = 6;

/** Two values in one slot. */
interface Conflict {
  readonly text: string;
  /** False if it rests on counting votes while the members change, which the program may do with other quorums. */
  readonly isCertain: boolean;
}

export function divergenceReport(
  { lanes, cut, matched: total, stepOf, causal }: Merge,
  violation: Violation,
  { message, evidence }: Explanation,
  run: History,
  conflict: Conflict | undefined,
): DivergenceReport {
  const { line, rule, conjunct } = violation;
  const shown = lanes.map((lane, i) => {
    const { process, length } = lane;
    const matched = cut[i] as number;
    const earlier = Math.max(0, matched - recentLines);
    const events = indexesOf(lane, earlier, matched + 1).map((index) =>
      lineReport(run.run.at(index), process),
    );
    return { process, matched, events, earlier, later: length - earlier - events.length };
  });
  const event = shown
    .flatMap(({ events }) => events)
    .find(({ index }) => index === line.index) as EventReport;
  const next = [
    { event, kind: 'action', message, conjuncts: conjunct ? [conjunct] : [], possible: [] },
  ] as const;
  const divergence = singlePrefixDivergence(total, next, shown);
  // Without the order of the merge, a vote could be listed above its proposal.
  const behaviour = shown
    .flatMap(({ events }) => events.filter(({ index }) => stepOf(index) > 0))
    .toSorted((a, b) => stepOf(a.index) - stepOf(b.index))
    .map(({ text, index }) => ({ label: text, event: index }));
  const omitted = total - behaviour.length;
  return {
    ...divergence,
    ...(causal && { causal }),
    prefixes: divergence.prefixes.map((prefix) => ({
      ...prefix,
      behaviour,
      ...(omitted > 0 && { earlier: omitted }),
    })),
    rule: {
      name: rule,
      requirement: rules[rule].requirement,
      safety: assessSafety(rule, run, conflict),
      loggingHint: rules[rule].loggingHint,
      evidence: evidence
        .toSorted((a, b) => a.index - b.index)
        .map((earlier) => ({
          file: earlier.logged.file,
          line: earlier.logged.line,
          note: sentence(earlier),
        })),
    },
  };
}

export function lineReport(line: Line, process: string | undefined): EventReport {
  const { index, action, logged } = line;
  return { index, text: callText(line), action, ...logged, ...(process !== undefined && { process }) };
}

function assessSafety(
  rule: Violation['rule'],
  run: History,
  conflict: Conflict | undefined,
): NonNullable<RuleReport['safety']> {
  if (conflict?.isCertain === true) return { property: 'agreement', lost: true, reason: conflict.text };
  const kept =
    conflict === undefined
      ? 'no two values were chosen or decided in the lines that were read'
      : `no two decisions differ, although ${conflict.text}, counted among the acceptors that its proposer uses`;
  const invalid = unrequestedDecision(run);
  if (invalid !== undefined)
    return {
      property: 'validity',
      lost: true,
      reason: `${outcomeText(invalid)}, which no client requested; ${kept}`,
    };
  // Other rules can be waived too, but that is rarely the remedy.
  const isOptional = ['PromisesIncrease', 'PromisedByQuorum', 'AdoptsHighestVote', 'VotesIncrease'].includes(
    rule,
  );
  const advice = `. If the program breaks this rule by design, add "Waived": ["${rule}"] to the constants`;
  return { property: 'agreement', lost: false, reason: `${kept}${isOptional ? advice : ''}` };
}

function unrequestedDecision(run: History): Line | undefined {
  const { constants, byNode, actions } = run.run;
  // In the file of a single node, the requests that the others received are missing.
  const isPartial = constants.acceptors.length > 1 && byNode.size === 1;
  if (!actions.has('Request') || isPartial) return undefined;
  for (const line of run.all('Decide'))
    if (run.lines('Request', line.valueId).length === 0 && !constants.noOps.includes(line.value)) return line;
  return undefined;
}

/** Prefers two decisions. No order of the lines, and no missing line, could excuse a certain conflict. */
export function disagreement(history: History): Conflict | undefined {
  const { run } = history;
  /** The first decision at each position of one log, counting from 1. */
  const decided = run.createArray();
  let choice: Conflict | undefined;
  for (const slot of history.slots()) {
    const decisions = history.lines('Decide', slot);
    const outcomes = [...decisions, ...history.chosen(slot)];
    if (run.constants.isOneLog === true && decisions[0] !== undefined) {
      const position = run.positionKey(decisions[0]);
      if (decided.get(position) === 0) decided.set(position, decisions[0].index + 1);
      outcomes.unshift(run.at(decided.get(position) - 1));
    }
    const other = outcomes.find(({ valueId }) => valueId !== outcomes[0]?.valueId);
    if (other === undefined) continue;
    const text = `${outcomeText(outcomes[0] as Line)}, and ${outcomeText(other)}`;
    if (other.action === 'Decide') return { text, isCertain: true };
    choice ??= { text, isCertain: !run.actions.has('Configure') };
  }
  return choice;
}

function outcomeText(line: Line): string {
  const choice = `a quorum chooses ${valueText(line)} in ballot ${line.ballot.text}${slotText(line)}`;
  return `${line.action === 'Decide' ? sentence(line) : choice} (${placeText(line)})`;
}
