import type { StateWitness } from '../witness.js';

/**
 * A witness (a state that distinguishes mutants from the original code) for Log, MultiPaxos, MultiPaxosLeader or
 * ReplicatedLog. It lists only the differences from the initial state and the default constants.
 */
interface LogWitness extends Omit<StateWitness, 'why' | 'test' | 'constants'> {
  /**
   * The title of the unit test that fails under the mutants; absent if they differ from the original only when combined
   * with another mutant (`beneath`).
   */
  readonly title?: string;
  /** The test file, without `.test.ts` (default: `Log/definitions` for Log, otherwise `conjuncts`). */
  readonly file?: string;
  readonly constants?: StateWitness['constants'];
}

const dir = 'packages/multipaxos/src';

const defaultConstants = {
  Command: '{v1, v2, noop}',
  Noop: 'noop',
  Acceptor: '{a1, a2}',
  Quorum: '{{a1, a2}}',
  Ballot: '{0, 1, 2}',
  Slot: '{1, 2}',
  None: 'None',
};

const votes = '<<[bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>>';

const initial = {
  maxBal: '(a1 :> -1 @@ a2 :> -1)',
  accepted: `(a1 :> ${votes} @@ a2 :> ${votes})`,
  done: '(a1 :> <<>> @@ a2 :> <<>>)',
  base: '(a1 :> 0 @@ a2 :> 0)',
  msgs: '{}',
};

/** The variables and constants that each module declares. A module that is not listed declares all of them. */
const declared: { readonly [module: string]: readonly string[] } = {
  Log: ['log', 'Command', 'MaxLen'],
  MultiPaxos: [
    'maxBal',
    'accepted',
    'msgs',
    ...Object.keys(defaultConstants).filter((name) => name !== 'Noop'),
  ],
};

/** Fills in the defaults of each witness. `why` is the reason that no bounded model kills the witnesses' mutants. */
export function logWitnesses(why: string, list: readonly LogWitness[]): readonly StateWitness[] {
  return list.map(({ title, file: testFile, constants, state, ...witness }): StateWitness => {
    const { module } = witness;
    const declaredOnly = (all: { readonly [name: string]: string }): { readonly [name: string]: string } =>
      Object.fromEntries(Object.entries(all).filter(([name]) => declared[module]?.includes(name) ?? true));
    const file = `${testFile ?? (module === 'Log' ? 'Log/definitions' : 'conjuncts')}.test.ts`;
    const common = module === 'Log' ? { Command: '{v1, v2}', MaxLen: '2' } : defaultConstants;
    return {
      why,
      ...witness,
      file,
      constants: declaredOnly({ ...common, ...constants }),
      state: declaredOnly({ ...initial, ...state }),
      ...(title === undefined ? {} : { test: { file: `${dir}/${file}`, title } }),
    };
  });
}
