// Presents a run of the learner's cluster to the components that draw the production one.
import type { ClusterRun } from '@synod/course/internal';
import { type Cluster, clusterOf, type Message } from '@synod/roles';
import type { ShownSimulation } from '../components/paxos-cluster.js';
import type { RunRow } from '../components/run-list.js';

const proposers = ['p0', 'p1'];

export const ownCluster: Cluster = clusterOf(['a1', 'a2', 'a3'], {
  name: 'own',
  proposers,
  learners: proposers,
});

const markers = { '1a': 'prepare', '1b': 'promise', '2a': 'proposal', '2b': 'vote' } as const;

export function ownRows({ steps }: ClusterRun): readonly RunRow[] {
  return steps.map(({ move, sent, text }, index) => {
    const { type = '', val } = sent[steps[index - 1]?.sent.length ?? 0]?.message ?? {};
    const isReceived = ({ from, message }: (typeof sent)[number]): boolean =>
      move.move === 'deliver' && from === move.from && message.type === move.type && message.bal === move.bal;
    const source = steps.findIndex((step) => step.sent.some(isReceived));
    return {
      number: index + 1,
      description: text,
      label: text,
      lane: 'node' in move ? move.node : move.to,
      marker:
        type in markers
          ? markers[type as Message['type'] & keyof typeof markers]
          : move.move === 'crash'
            ? 'crash'
            : 'stuttering',
      value: val,
      reads: source < 0 ? [] : [source],
    };
  });
}

/** The cluster after this many steps. */
export function ownSimulation({ steps }: ClusterRun, position: number): ShownSimulation {
  const { network = [], sent = [], memories } = steps[position - 1] ?? {};
  const replies = sent.filter(({ message }) => message.type.endsWith('b'));
  const promised = ownCluster.acceptors.map(
    (node) =>
      `"${node}" :> ${Math.max(-1, ...replies.filter(({ from }) => from === node).map(({ message }) => message.bal))}`,
  );
  const records = sent.map(
    ({ from, message: { type, bal, val = '' } }) =>
      `[type |-> "${type}", acc |-> "${from}", bal |-> ${bal}, val |-> ${JSON.stringify(val)}]`,
  );
  const node: ShownSimulation['world']['node'] = (name) => {
    const { acceptor, proposer, learner } = memories?.get(name) ?? {};
    const hasProposed = sent.some(({ message }) => message.type === '2a' && message.bal === proposer?.ballot);
    const chosen = typeof learner?.chosen === 'string' ? { val: learner.chosen } : undefined;
    const phase = { type: chosen ? 'decided' : hasProposed ? 'proposing' : 'preparing' } as const;
    return {
      up: memories?.has(name) ?? true,
      state: { acceptor, proposer: proposer && { ...proposer, phase }, learner: { chosen } },
      timer: () => proposer,
    };
  };
  const messages = network.map(({ from, to, message }) => ({
    from,
    to,
    message: { ...message, mval: message.mval ?? undefined } as Message,
  }));
  return {
    world: { cluster: ownCluster, messages, node },
    start: { maxBal: `(${promised.join(' @@ ')})`, msgs: `{${records.join(', ')}}` },
    rows: [],
    values: ['A', 'B'],
    ballots: Math.max(1, ...sent.map(({ message }) => message.bal)) + 1,
  };
}
