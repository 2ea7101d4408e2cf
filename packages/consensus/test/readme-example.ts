import { Consensus, Init, Inv, Next, type State } from '@synod/consensus';
import { explore, instantiate, single } from '@synod/spec';

const k = Consensus.constants({ Value: ['x', 'y'] });

/** The number of states, and whether agreement holds in each. */
export function agreement(): readonly [states: number, holds: boolean] {
  const { states } = explore(instantiate(Consensus, k));
  return [states.length, states.every((state) => Inv(k, state))];
}

/** The successors of the state in which nothing is chosen. */
export const successors: readonly State[] = [...Next(k, single(Init()))];
