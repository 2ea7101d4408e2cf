// biome-ignore-all format: the TLA+ text is aligned next to the code
import { type Constants as Assignment, assume, readConstants, scalar } from '@synod/spec';
import { assumeSlots, shapes } from '../MultiPaxos/index.js';
import type { Constants } from './state.js';

/**
 * Reads the constants of ReplicatedLog from the assignments of a cfg file.
 *
 * @throws InputError if one is missing or of the wrong shape, or an ASSUME of the module does not hold
 */
export function constants(assignment: Assignment): Constants {
  const k = readConstants('ReplicatedLog', { ...shapes, Noop: scalar }, assignment) as Constants;
  assumeSlots('ReplicatedLog', k);
  const advice = 'Noop must be in Command, and None must not be';
  assume('ReplicatedLog', 'CommandAssumption', CommandAssumption(k), advice);
  return k;
}

/** @spec ReplicatedLog!CommandAssumption */
export function CommandAssumption(k: Constants): boolean {
  return k.Command.has(k.Noop) && !k.Command.has(k.None);                   // Noop \in Command /\ None \notin Command
}
