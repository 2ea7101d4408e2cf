import type { RecordClass } from './record-class.js';

/** Every class of record that the validator knows, in the order of the report. */
export const recordClasses: readonly RecordClass[] = [];

/** What no trace can show. Every report lists these. */
export const outOfReach: readonly { readonly subject: string; readonly reason: string }[] = [
  {
    subject: 'the correctness of results',
    reason:
      'a trace has no keys or values, so it cannot show a wrong result that all members compute identically',
  },
];
