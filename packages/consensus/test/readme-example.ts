import { Consensus, Inv, Next, type State } from '@synod/consensus';
import { explore, instantiate } from '@synod/spec';
import { modelValue, set } from '@synod/tla';

const constants = { Value: set([modelValue('v1'), modelValue('v2')]) };
const k = Consensus.constants(constants);

/** The number of states, and whether agreement holds in each. */
export function agreement(): readonly [states: number, holds: boolean] {
  const { states } = explore(instantiate(Consensus, constants));
  return [states.length, states.every((state) => Inv(k, state))];
}

/** The successors of the state in which nothing is chosen. */
export const successors: readonly State[] = [...Next(k, { chosen: set([]) })];
