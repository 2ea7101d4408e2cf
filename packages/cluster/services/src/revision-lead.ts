import type { Backup } from '@synod/log';
import { readChunks } from './restore-backup.js';
import { createStateMachine } from './state/machine.js';
import type { State } from './store/state.js';
import { stateQuery, storeV2 } from './store/state-machine.js';

/** How far the store's revision is ahead of the index of a snapshot. It is 0 for a snapshot of another application. */
export function revisionLead(snapshot: Pick<Backup, 'index' | 'size' | 'read'>): Promise<number> {
  const machine = createStateMachine(storeV2());
  return machine.restore(readChunks(snapshot), snapshot.index).then(
    () => (machine.query(stateQuery) as State).revision - snapshot.index,
    () => 0,
  );
}
