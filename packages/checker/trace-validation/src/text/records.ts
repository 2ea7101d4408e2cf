import { counted, thousands } from '@synod/tla/internal';
import type { RecordCounts } from '../report/record-counts.js';

/** Formats `9 records: 6 events, 2 ignored, 1 unreadable; 1 rule never applied`. */
export function recordsText(counts: RecordCounts): string {
  const { total, events, ignored, skipped, unreadable, gaps, continuations, unusedRules, unusedPaths } =
    counts;
  const kinds = [
    counted(events, 'event'),
    `${thousands(ignored)} ignored`,
    ...(skipped === 0 ? [] : [`${thousands(skipped)} skipped`]),
    `${thousands(unreadable)} unreadable`,
    ...(gaps === 0 ? [] : [counted(gaps, 'gap')]),
  ];
  const joined = continuations === 0 ? '' : ` (and ${counted(continuations, 'continuation line')})`;
  const unused = [
    ...(unusedRules.length === 0 ? [] : [counted(unusedRules.length, 'rule')]),
    ...(unusedPaths.length === 0 ? [] : [counted(unusedPaths.length, 'optional path')]),
  ];
  const never = unused.length === 0 ? '' : `; ${unused.join(' and ')} never applied`;
  return `${counted(total, 'record')}${joined}: ${kinds.join(', ')}${never}`;
}
