import { Checklist, type Unchecked } from '@synod/checklist/internal';
import { counted } from '@synod/tla/internal';
import type { CoveredRange } from '@synod/trace-validation/internal';

/** The properties that a configuration's verdict does not cover. An `undecided` one makes it inconclusive. */
export function uncheckedProperties({
  records: coverage = [],
  configuration,
  omitted,
}: Pick<CoveredRange, 'records' | 'configuration' | 'omitted'>): readonly Unchecked[] {
  const checklist = new Checklist();
  const where = `in configuration ${configuration}`;
  for (const { subject, status, examined, skipped, notRecordedBy } of coverage) {
    const check = { kind: 'property', name: subject } as const;
    checklist.add(check);
    if (status === 'checked') checklist.pass(check, { unit: 'events', count: examined });
    else if (status === 'not-recorded')
      checklist.remark(check, 'not-recorded', `not recorded by ${notRecordedBy.join(', ')} ${where}`);
    else if (status === 'nothing-to-check') {
      const reason =
        skipped === 0 ? 'nothing to check' : `only ${counted(skipped, 'case')} that the files cannot decide`;
      checklist.remark(check, 'not-recorded', `${reason} ${where}`);
    } else checklist.leaveUndecided(check, 'this version of Synod does not know the class: use a later one');
  }
  if (omitted !== undefined) {
    checklist.remark(
      { kind: 'property', name: 'the end of the traces' },
      'after-prefix',
      `the files of ${omitted.members.join(', ')} end early ${where}`,
    );
  }
  return checklist.conclude().unchecked;
}
