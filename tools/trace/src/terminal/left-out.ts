// The remarks about a whole command, which belong to none of its models and traces.
import { Checklist, type Conclusion, type RemarkOptions, type Unchecked } from '@synod/checklist/internal';

/** A file, or a comment in one, that `synod check` has found and no job takes. */
export interface LeftOut extends Unchecked {
  /** The specifications whose traces would use the file. Only reading the traces shows which they name. */
  readonly usedBy?: readonly string[];
}

/** What the plan adds to the options of a job. */
export interface LeftOutOption {
  readonly leftOut?: readonly LeftOut[] | undefined;
}

export function withLeftOut(
  conclusion: Conclusion,
  { leftOut = [], allow, deny }: LeftOutOption & RemarkOptions,
): Conclusion {
  if (leftOut.length === 0) return conclusion;
  // The job could not know that the plan needs this allowance.
  const isNeeded = leftOut.some(({ waiver }) => waiver === 'left-out');
  const unchecked = conclusion.unchecked.filter(({ name }) => !(isNeeded && name === 'allow left-out'));
  const checklist = new Checklist();
  const verdict = unchecked.length < conclusion.unchecked.length ? 'passed' : conclusion.verdict;
  checklist.include({ ...conclusion, unchecked, verdict }, 'the run');
  checklist.addUnchecked(leftOut.map(({ usedBy: _, ...check }) => check));
  return checklist.conclude({ isInterrupted: conclusion.isInterrupted, allow, deny });
}

export function commandRemarks({ unchecked }: Conclusion): readonly Unchecked[] {
  return unchecked.filter(
    ({ kind, waiver }) =>
      kind === 'cfg' && (waiver === 'left-out' || waiver === 'unread-files' || waiver === 'unused-allowance'),
  );
}
