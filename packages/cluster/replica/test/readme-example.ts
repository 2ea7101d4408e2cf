import { type LogEffect, type LogInput, type LogRecord, openReplica } from '@synod/replica';
import { clusterOf } from '@synod/roles';

const cluster = clusterOf(['a1', 'a2', 'a3']);
const output: string[] = [];
/** The network: messages that have not arrived yet. */
const inFlight: { readonly to: string; readonly input: LogInput }[] = [];

/** One process: a member of the log, its WAL and its application. */
function start(id: string) {
  const wal: LogRecord[] = [];
  const { replica } = openReplica({ id, cluster, life: 1 }, { records: wal });
  let waiting: LogEffect[] = [];

  const runEffect = (effect: LogEffect): void => {
    if (effect.type === 'send') {
      inFlight.push({ to: effect.to, input: { type: 'message', from: id, message: effect.message } });
    } else if (effect.type === 'execute') {
      const commands = effect.batch.commands.map((command) => new TextDecoder().decode(command));
      output.push(`${id} executes ${commands.join(', ')}`);
    } else if (effect.type === 'answer') {
      output.push(`${id} responds to request ${effect.id}: ${JSON.stringify(effect.outcome)}`);
    } else if (effect.type === 'leader') {
      output.push(`${id} follows ${effect.leader} in ballot ${effect.bal}`);
    }
    // `action` is for tracing; `restore` and `send-snapshot` only occur with snapshots.
  };
  return {
    handle(...inputs: readonly LogInput[]) {
      const { atOnce, records, afterSync } = replica.step(...inputs);
      for (const effect of atOnce) runEffect(effect);
      wal.push(...records);
      waiting.push(...afterSync);
    },
    /** Call this after a sync that started after these effects were queued. */
    synced() {
      const ready = waiting;
      waiting = [];
      for (const effect of ready) runEffect(effect);
      return ready.length;
    },
  };
}

/** Starts three members, elects a1, and submits commands to a2. */
export function run(...commands: readonly string[]): readonly string[] {
  const hosts = new Map(cluster.acceptors.map((id) => [id, start(id)]));
  const deliverAll = (): void => {
    let synced = 0;
    for (const { to, input } of inFlight.splice(0)) hosts.get(to)?.handle(input);
    for (const host of hosts.values()) synced += host.synced();
    if (synced + inFlight.length > 0) deliverAll();
  };
  const tick = (): void => {
    for (const [id, host] of hosts) host.handle({ type: 'tick', chance: id === 'a1' ? 0 : 0.9 });
    deliverAll();
  };
  for (let ticks = 0; ticks < 7; ticks += 1) tick();
  const proposals = commands.map((command, i): LogInput => {
    return { type: 'propose', id: i + 1, command: new TextEncoder().encode(command) };
  });
  hosts.get('a2')?.handle(...proposals);
  deliverAll();
  tick();
  return output;
}
