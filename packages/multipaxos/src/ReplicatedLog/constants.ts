// biome-ignore-all format: the TLA+ text is aligned next to the code
import { assume } from '@synod/spec';
import { assumeSlots } from '../MultiPaxos/index.js';
import type { Constants } from './state.js';

/** Checks the assumptions of ReplicatedLog about its constants. */
export function assumeReplicatedLog(module: string, k: Constants): void {
  assumeSlots(module, k);
  assume(module, 'CommandAssumption', CommandAssumption(k), 'Noop must be in Command, and None must not be');
}

/** @spec ReplicatedLog!CommandAssumption */
export function CommandAssumption(k: Constants): boolean {
  return k.Command.has(k.Noop) && !k.Command.has(k.None);                   // Noop \in Command /\ None \notin Command
}
