import { Checklist, type Remark, type Unchecked } from '@synod/checklist/internal';
import type { History } from './history.js';
import { placeText, sentence } from './line-text.js';
import { type Action, type Line } from './lines.js';
import type { Merge } from './merge.js';

/**
 * What a conforming run has no evidence for.
 *
 * @param unreported the first promise whose report is right only because of its acceptor's decision
 */
export function uncheckedProperties(
  { lanes }: Merge,
  history: History,
  unreported: readonly [promise: Line, decision: Line] | undefined,
): readonly Unchecked[] {
  const { constants, actions, silentAcceptors, unlisted, reports } = history.run;
  const checklist = new Checklist();
  const list = (name: string, waiver: Remark, reason?: string): void => {
    checklist.remark({ kind: 'comparison', name }, waiver, reason);
  };
  const lacks = (action: Action): boolean => !actions.has(action);
  if (lacks('Decide')) list('the decisions', 'nothing-to-check', 'no Decide lines');
  if (lacks('Request')) list('the validity of the values', 'not-recorded', 'no Request lines');
  for (const rule of constants.waived)
    list(`the rule ${rule}`, 'waived-rule', `the header has "Waived": ["${rule}"]`);
  for (const acceptor of silentAcceptors)
    list(`the acceptor ${acceptor}`, 'not-recorded', 'it logged no promise or vote');
  for (const node of unlisted.keys())
    list(
      `the votes of ${node}`,
      'not-recorded',
      'no configuration lists that node, so they count for no quorum',
    );
  if (lanes.length > 1 && lanes.every(({ needs }) => needs === undefined))
    list('the order across nodes', 'unordered-nodes');
  if (reports.logged > 0 && reports.missing > 0)
    list(
      'the reports of some promises',
      'not-recorded',
      `${reports.missing} of ${reports.logged + reports.missing} have no parameter "reported"`,
    );
  if (unreported !== undefined) {
    const [promise, decision] = unreported;
    const reason = `${sentence(decision)} (${placeText(decision)}), and then reports nothing or that value in place of its own vote (${placeText(promise)}). That is safe if the proposer learns the decision`;
    list('the reports for decided slots', 'not-recorded', reason);
  }
  const late = lateStart(history);
  if (late !== undefined) list('the first slot of a configuration', 'not-recorded', late);
  return checklist.conclude().unchecked;
}

/** A node that catches up from a snapshot logs the same as one that is wrong about where a configuration starts. */
function lateStart({ configurations }: History): string | undefined {
  for (const groupId of configurations.groups.keys()) {
    const all = configurations.of({ groupId });
    for (const { line, start, acceptors } of all.changes) {
      const previous = all.at(start - 1);
      const known = configurations.of(line, line.node).at(start - 1)?.acceptors ?? [];
      if (previous?.line.valueId === line.valueId && known.join() !== acceptors.join())
        return `${sentence(line)} (${placeText(line)}), and ${previous.line.node} from slot ${previous.start} (${placeText(previous.line)}). That is right only if ${line.node} skipped the slots between`;
    }
  }
  return undefined;
}
