import { MultiPaxos } from '@synod/multipaxos';
import { explore, instantiate } from '@synod/spec';
import { key, modelValue, set } from '@synod/tla';

const [a1, a2] = [modelValue('a1'), modelValue('a2')];

const model = instantiate(MultiPaxos, {
  Command: set([modelValue('pay'), modelValue('ship')]),
  Acceptor: set([a1, a2]),
  Quorum: set([set([a1, a2])]),
  Ballot: set([0]),
  Slot: set([1, 2]),
  None: modelValue('None'),
});

/** Every log that can be chosen, under any order of message delivery. */
export function logs(): readonly string[] {
  const log = model.operators.find(({ name }) => name === 'log');
  const { states } = explore(model);
  return [...new Set(states.map((state) => key(log?.value(state, []) ?? [])))].toSorted();
}
