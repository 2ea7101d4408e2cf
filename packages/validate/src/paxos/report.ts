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

export function divergenceReport(
  { lanes, cut, matched: total, stepOf, causal }: Merge,
  violation: Violation,
  { message, evidence }: Explanation,
  run: History,
  conflict: string | undefined,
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
  const next = [{ event, kind: 'action', message, conjuncts: [conjunct], possible: [] }] as const;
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
  conflict: string | undefined,
): NonNullable<RuleReport['safety']> {
  if (conflict !== undefined) return { property: 'agreement', lost: true, reason: conflict };
  const kept = 'no two values were chosen or decided in the lines that were read';
  const invalid = unrequestedDecision(run);
  if (invalid !== undefined)
    return {
      property: 'validity',
      lost: true,
      reason: `${outcomeText(invalid)}, which no client requested; ${kept}`,
    };
  // Other rules can be waived too, but that is rarely the remedy.
  const isOptional = rule === 'PromisesIncrease' || rule === 'PromisedByQuorum';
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

/** Two values in one slot, preferably two decisions. No order of the lines, and no missing line, could excuse them. */
export function disagreement(run: History): string | undefined {
  let choice: string | undefined;
  for (const slot of run.slots()) {
    const outcomes = [...run.lines('Decide', slot), ...run.chosen(slot)];
    const other = outcomes.find(({ valueId }) => valueId !== outcomes[0]?.valueId);
    if (other === undefined) continue;
    const text = `${outcomeText(outcomes[0] as Line)}, and ${outcomeText(other)}`;
    if (other.action === 'Decide') return text;
    choice ??= run.run.actions.has('Configure')
      ? `${text}, counted among the acceptors that its proposer uses`
      : text;
  }
  return choice;
}

function outcomeText(line: Line): string {
  const choice = `a quorum chooses ${valueText(line)} in ballot ${line.ballot.text}${slotText(line)}`;
  return `${line.action === 'Decide' ? sentence(line) : choice} (${placeText(line)})`;
}
