// Compares the decisions of groups that seem to continue one log, if the header does not say whether they do.
import type { History } from './history.js';
import { placeText, sentence } from './line-text.js';
import { isSlotLine, type Line } from './lines.js';

/** Describes the first slot that a successor and another group decide differently. */
export function handoverConflict(history: History): string | undefined {
  const { run, configurations } = history;
  if (run.constants.isOneLog !== undefined || configurations.groups.size === 0) return undefined;
  const successors = likelySuccessors(history);
  if (successors.size === 0) return undefined;
  const decided = new Map<Line['slot'], number>();
  for (const { groupId, slot, index } of history.all('Decide'))
    if (successors.has(groupId)) decided.set(slot, index);
  for (const line of history.all('Decide')) {
    const other = run.at(decided.get(line.slot) ?? line.index);
    if (other.valueId !== line.valueId)
      return `${sentence(line)} (${placeText(line)}), but ${sentence(other)} (${placeText(other)}), which starts as if it continued another group. If the groups are one log, add "OneLog": true to the constants, and otherwise "OneLog": false.`;
  }
  return undefined;
}

/** A successor starts with a Configure at a slot that another group has reached. A shard has its own earlier slots. */
function likelySuccessors({ run, configurations }: History): ReadonlySet<number> {
  const ranges = new Map<number, { readonly first: number; readonly last: number }>();
  for (const line of run.firstLines()) {
    if (!isSlotLine(line)) continue;
    const slot = Number(line.slot);
    const { first = slot, last = slot } = ranges.get(line.groupId) ?? {};
    ranges.set(line.groupId, { first: Math.min(first, slot), last: Math.max(last, slot) });
  }
  const successors = new Set<number>();
  for (const [groupId, own] of ranges) {
    const start = configurations.of({ groupId }).changes[0]?.start ?? Infinity;
    if (own.first >= start && ranges.values().some(({ first, last }) => first < start && last + 1 >= start))
      successors.add(groupId);
  }
  return successors;
}
