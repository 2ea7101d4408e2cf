import { leases } from './leases.js';
import { readResponses } from './reads.js';
import type { RecordClass } from './record-class.js';
import { restores } from './restores.js';
import { retries } from './retries.js';
import { syncs } from './syncs.js';
import { watches } from './watches.js';

/** Every class of record that the validator knows, in the order of the report. */
export const recordClasses: readonly RecordClass[] = [
  readResponses,
  syncs,
  retries,
  restores,
  leases,
  watches,
];

/** What no trace can show. Every report lists these. */
export const outOfReach: readonly { readonly subject: string; readonly reason: string }[] = [
  {
    subject: 'the correctness of results',
    reason:
      'a trace has no keys or values, so it cannot show a wrong result that all members compute identically',
  },
  {
    subject: 'the durability of syncs',
    reason: 'a trace shows the system calls, but only a power-loss test shows what the disk has kept',
  },
  {
    subject: "the client's side of a request",
    reason:
      'clients record no trace, so it cannot show what they receive, or that they confirm the leader for a client-confirmed read',
  },
];
