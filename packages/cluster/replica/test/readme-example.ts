import { type LogEffect, type LogInput, type LogRecord, openReplica } from '@synod/replica';
import { clusterOf } from '@synod/roles';

const cluster = clusterOf(['a1', 'a2', 'a3']);
const story: string[] = [];
/** The network: messages that have not arrived yet. */
const arriving: { readonly to: string; readonly input: LogInput }[] = [];

/** One process: a member of the log, its disk, and its program. */
function start(id: string) {
  const ledger: LogRecord[] = [];
  const { replica } = openReplica({ id, cluster, life: 1 }, { records: ledger });
  let waiting: LogEffect[] = [];

  const happen = (effect: LogEffect): void => {
    if (effect.type === 'send') {
      arriving.push({ to: effect.to, input: { type: 'message', from: id, message: effect.message } });
    } else if (effect.type === 'execute') {
      const commands = effect.batch.commands.map((command) => new TextDecoder().decode(command));
      story.push(`${id} executes ${commands.join(', ')}`);
    } else if (effect.type === 'answer') {
      story.push(`${id} answers ${effect.id}: ${JSON.stringify(effect.outcome)}`);
    } else if (effect.type === 'leader') {
      story.push(`${id} follows ${effect.leader} in ballot ${effect.bal}`);
    }
    // `action` is for a trace; `restore` and `send-snapshot` need snapshots.
  };
  return {
    take(...inputs: readonly LogInput[]) {
      const { atOnce, records, afterSync } = replica.step(...inputs);
      for (const effect of atOnce) happen(effect);
      ledger.push(...records);
      waiting.push(...afterSync);
    },
    /** Call it when a sync has ended that began after these effects were given. */
    synced() {
      const ready = waiting;
      waiting = [];
      for (const effect of ready) happen(effect);
      return ready.length;
    },
  };
}

/** Starts three members, lets one of them lead, and proposes commands to another one. */
export function run(...commands: readonly string[]): readonly string[] {
  const hosts = new Map(cluster.acceptors.map((id) => [id, start(id)]));
  const settle = (): void => {
    let synced = 0;
    for (const { to, input } of arriving.splice(0)) hosts.get(to)?.take(input);
    for (const host of hosts.values()) synced += host.synced();
    if (synced + arriving.length > 0) settle();
  };
  const tick = (): void => {
    for (const [id, host] of hosts) host.take({ type: 'tick', chance: id === 'a1' ? 0 : 0.9 });
    settle();
  };
  for (let ticks = 0; ticks < 7; ticks += 1) tick();
  const proposals = commands.map((command, at): LogInput => {
    return { type: 'propose', id: at + 1, command: new TextEncoder().encode(command) };
  });
  hosts.get('a2')?.take(...proposals);
  settle();
  tick();
  return story;
}
