import { clusterOf, effectQueue, type Input, type LedgerRecord, node, validateCluster } from '@synod/roles';

/** Three nodes, each of which is proposer, acceptor and learner. Any two form a quorum. */
const cluster = clusterOf(['a1', 'a2', 'a3']);

/** Proposes values, delivers all messages in order, and returns what happened. */
export function choose(proposals: Readonly<Record<string, string>>): readonly string[] {
  const [problem] = validateCluster(cluster);
  if (problem !== undefined) throw new Error(problem);
  const hosts = new Map(cluster.learners.map((id) => [id, start(id)]));
  const inFlight = Object.entries(proposals).map(([to, value]) => ({
    to,
    input: { type: 'propose', value, chance: 0 } as Input,
  }));
  const output: string[] = [];
  for (const { to, input } of inFlight) {
    for (const effect of hosts.get(to)?.handle(input) ?? []) {
      if (effect.type === 'action') output.push(`${to}: ${effect.action} in ballot ${effect.sent.bal}`);
      if (effect.type === 'learned') output.push(`${to}: ${effect.val} is chosen`);
      if (effect.type === 'send') {
        const { to: other, message } = effect;
        inFlight.push({ to: other, input: { type: 'message', from: to, message, chance: 0 } });
      }
      // Timers are ignored, because no message is lost here.
    }
  }
  return output;
}

/** A node whose WAL is an in-memory array, so every record counts as durable immediately. */
function start(id: string) {
  const role = node(id, cluster);
  const wal: LedgerRecord[] = [];
  const queue = effectQueue<undefined>((_, record) => void wal.push(record));
  let state = role.initial;
  return {
    handle(input: Input) {
      const step = role.step(state, input);
      ({ state } = step);
      queue.push(undefined, step.effects);
      return queue.release(wal.length).map(({ effect }) => effect);
    },
  };
}
