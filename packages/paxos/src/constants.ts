// biome-ignore-all format: the TLA+ text is aligned next to the code
import { assume } from '@synod/spec';
import { assumeVoting } from '@synod/voting';
import type { Constants } from './state.js';

/** Checks the assumptions of Paxos about its constants. */
export function assumePaxos(module: string, k: Constants): void {
  assumeVoting(module, k);
  assume(module, 'NoneAssumption', NoneAssumption(k), 'None must not be in Value; rename one of them');
}

/** None is not a value that may be proposed. @spec Paxos!NoneAssumption */
export function NoneAssumption(k: Constants): boolean {
  return !k.Value.has(k.None);                                              // None \notin Value
}
