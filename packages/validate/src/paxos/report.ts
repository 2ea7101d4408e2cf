// Reports a violated rule in the form that the Raft kit uses.

import { singlePrefixDivergence } from '@synod/monitors/internal';
import {
  type DivergenceReport,
  type EventReport,
  eventReport,
  type RuleReport,
} from '@synod/trace-validation/internal';
import type { Explanation } from './explain.js';
import type { History } from './history.js';
import { callText, placeText, sentence, slotText, valueText } from './line-text.js';
import type { Line } from './lines.js';
import type { Violation } from './matcher.js';
import type { Merge } from './merge.js';
import { rules } from './rules.js';

const recentLines = 6;

export function divergenceReport(
  { lanes, cut, taken }: Merge,
  violation: Violation,
  { message, evidence }: Explanation,
  run: History,
): DivergenceReport {
  const { line, rule, conjunct } = violation;
  const shown = lanes.map(({ process, lines }, lane) => {
    const matched = cut[lane] as number;
    const earlier = Math.max(0, matched - recentLines);
    const events = lines.slice(earlier, matched + 1).map((recent) => lineReport(recent, process));
    return { process, matched, events, earlier, later: lines.length - earlier - events.length };
  });
  const event = shown
    .flatMap(({ events }) => events)
    .find(({ index }) => index === line.index) as EventReport;
  const next = [{ event, kind: 'action', message, conjuncts: [conjunct], possible: [] }] as const;
  const divergence = singlePrefixDivergence(taken.length, next, shown);
  // Without the order of the merge, a vote could be listed above its proposal.
  const listed = new Set(shown.flatMap(({ events }) => events.map(({ index }) => index)));
  const behaviour = taken
    .filter(({ index }) => listed.has(index))
    .map((step) => ({ label: callText(step), event: step.index }));
  const omitted = taken.length - behaviour.length;
  return {
    ...divergence,
    prefixes: divergence.prefixes.map((prefix) => ({
      ...prefix,
      behaviour,
      ...(omitted > 0 && { earlier: omitted }),
    })),
    rule: {
      name: rule,
      requirement: rules[rule].requirement,
      safety: assessSafety(rule, run),
      loggingHint: rules[rule].loggingHint,
      evidence: evidence
        .toSorted((a, b) => a.index - b.index)
        .map((earlier) => ({
          file: earlier.event.place.file ?? '',
          line: earlier.event.place.line ?? 0,
          note: sentence(earlier),
        })),
    },
  };
}

function lineReport(line: Line, process: string | undefined): EventReport {
  const event = process === undefined ? line.event : { ...line.event, process };
  return { ...eventReport(event, line.index, undefined), text: callText(line) };
}

function assessSafety(rule: Violation['rule'], run: History): NonNullable<RuleReport['safety']> {
  const conflict = disagreement(run);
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
  const requested = run.lines('Request').map(({ value }) => value);
  // In the file of a single node, the requests that the others received are missing.
  const isPartial = run.constants.acceptors.length > 1 && run.nodes.length === 1;
  if (requested.length === 0 || isPartial) return undefined;
  const valid = new Set([...requested, ...run.constants.noOps]);
  return run.slots.flatMap((slot) => run.lines('Decide', slot)).find(({ value }) => !valid.has(value));
}

/** Two values in one slot, preferably two decisions. No order of the lines, and no missing line, could excuse them. */
export function disagreement(run: History): string | undefined {
  for (const includesChosen of [false, true]) {
    for (const slot of run.slots) {
      const outcomes = [...run.lines('Decide', slot), ...(includesChosen ? run.chosen(slot) : [])];
      const other = outcomes.find(({ value }) => value !== outcomes[0]?.value);
      if (other !== undefined) return `${outcomeText(outcomes[0] as Line)}, and ${outcomeText(other)}`;
    }
  }
  return undefined;
}

function outcomeText(line: Line): string {
  const choice = `a quorum chooses ${valueText(line)} in ballot ${line.ballot.text}${slotText(line)}`;
  return `${line.action === 'Decide' ? sentence(line) : choice} (${placeText(line)})`;
}
