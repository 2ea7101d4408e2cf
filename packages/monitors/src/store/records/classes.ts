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
