import { Checklist, type Unchecked } from '@synod/checklist/internal';
import type { Attempt } from './orders.js';
import type { Situation } from './situations.js';

const optionalProperties: readonly (readonly [name: string, evidence: Situation, lack: string])[] = [
  ['the order of applied entries', 'an applied entry', 'no Apply lines'],
  ['the commit index', 'a commit index', 'no Commit lines'],
  ['the states of the replicas', 'a compared digest', 'no Digest lines of two servers at one index'],
  ['the execution of requests', 'an executed request', 'no Execute lines'],
  ['the acknowledgements', 'an acknowledged request', 'no Acknowledge lines'],
  ['the freshness of reads', 'a read', 'no Read lines'],
];

/** What a conforming run has no evidence for. A wrong FirstIndex, or a missing kind of line, could otherwise look like a full check. */
export function uncheckedProperties({
  committedCount,
  situations,
  isRealTime,
  guess,
}: Pick<Attempt, 'committedCount' | 'situations' | 'isRealTime' | 'guess'>): readonly Unchecked[] {
  const checklist = new Checklist();
  const listed = (name: string) => {
    const check = { kind: 'comparison', name } as const;
    checklist.add(check);
    return check;
  };
  if (guess !== undefined) checklist.remark(listed('the log after a restart'), 'ambiguous-restart', guess);
  if (committedCount === 0)
    checklist.remark(
      listed('the rules on committed entries'),
      'nothing-to-check',
      'no line commits an entry',
    );
  for (const [name, evidence, lack] of optionalProperties)
    if (situations.count(evidence) === 0) checklist.remark(listed(name), 'not-recorded', lack);
  if (situations.count('a read') > 0) {
    if (isRealTime !== true || situations.count('a read of unknown order') > 0)
      checklist.remark(listed('the freshness of reads across servers'), 'unordered-reads');
    if (situations.count('a read after a write') === 0)
      checklist.remark(
        listed('the freshness of reads'),
        'not-recorded',
        'no read starts after an acknowledged write',
      );
  }
  return checklist.conclude().unchecked;
}
