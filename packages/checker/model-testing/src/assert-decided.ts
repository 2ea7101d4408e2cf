import { type Conclusion, uncheckedLines } from '@synod/checklist/internal';
import { InputError } from '@synod/tla';

/** @throws InputError `inconclusive` if the conclusion is, or if any of its checks is undecided */
export function assertDecided({ verdict, unchecked }: Conclusion): void {
  const undecided = unchecked.filter(({ status }) => status === 'undecided');
  if (verdict !== 'inconclusive' && undecided.length === 0) return;
  throw new InputError(
    'inconclusive',
    ['the result is inconclusive', ...uncheckedLines(undecided)].join('\n'),
  );
}
