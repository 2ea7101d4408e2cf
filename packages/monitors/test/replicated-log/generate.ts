import type { LogEvent } from '@synod/multipaxos';

export interface RunOptions {
  readonly slots: number;
  readonly seed?: number;
  /** The number of slots between leader changes. */
  readonly slotsPerLeader?: number;
  /** The number of slots between snapshots. */
  readonly slotsPerSnapshot?: number;
}

/** The first line of each trace. */
export const header = {
  trace: 1,
  spec: 'ReplicatedLog',
  constants: {
    Acceptor: ['a1', 'a2', 'a3'],
    Quorum: [
      ['a1', 'a2'],
      ['a1', 'a3'],
      ['a2', 'a3'],
    ],
  },
  order: 'clock',
  meta: { configuration: 1 },
};

/** An event as its process records it. */
export interface RunEvent {
  readonly process: string;
  readonly seq: number;
  readonly clock: Readonly<Record<string, number>>;
  readonly event: LogEvent;
}

/** Formats an event as a trace line. */
export function lineOf({ process, seq, clock, event }: RunEvent): string {
  return JSON.stringify({ process, seq, clock, ...event });
}

interface Node {
  readonly name: string;
  readonly clock: Record<string, number>;
  /** Messages in flight: the sender's clock and the handler to run on delivery. */
  readonly inbox: { readonly clock: Record<string, number>; readonly onDelivery: () => void }[];
  seq: number;
  /** The last executed slot. */
  done: number;
  /** The last slot in the latest snapshot. */
  base: number;
}

/**
 * A fault-free run of three members with random message delays.
 */
export function* generatedRun({
  slots,
  seed = 1,
  slotsPerLeader = 5000,
  slotsPerSnapshot = 1000,
}: RunOptions): Generator<RunEvent> {
  let random = seed;
  const pick = (limit: number): number => {
    random = (Math.imul(random, 1_103_515_245) + 12_345) >>> 0;
    return Math.floor((random / 2 ** 32) * limit);
  };
  const nodes = header.constants.Acceptor.map(
    (name): Node => ({ name, clock: {}, inbox: [], seq: 0, done: 0, base: 0 }),
  );
  const pendingEvents: RunEvent[] = [];
  const record = (node: Node, event: LogEvent): void => {
    const { name, clock, seq } = node;
    clock[name] = seq + 1;
    pendingEvents.push({ process: name, seq, clock: { ...clock }, event });
    node.seq += 1;
  };
  const send = (from: Node, to: Node, onDelivery: () => void): void => {
    to.inbox.push({ clock: { ...from.clock }, onDelivery });
  };
  const commands: string[] = [];
  let chosen = 0;
  const execute = (node: Node, upTo: number): void => {
    const { name: a } = node;
    while (node.done < upTo) {
      node.done += 1;
      record(node, { action: 'Execute', params: { a, s: node.done, v: commands[node.done] as string } });
      if (node.done % slotsPerSnapshot !== 0) continue;
      record(node, { action: 'Snapshot', params: { a, s: node.done } });
      node.base = node.done;
    }
  };
  for (let b = 0; ; b += 1) {
    if (chosen >= slots) return;
    const leader = nodes[b % nodes.length] as Node;
    const last = Math.min(slots, chosen + slotsPerLeader);
    let next = chosen + 1;
    let promises = 0;
    const votes = new Map<number, number>();
    const proposeSlots = (): void => {
      for (; next <= last && next <= chosen + 4; next += 1) {
        const [s, v] = [next, `${b}.${next}`];
        commands[s] = v;
        record(leader, { action: 'Phase2a', params: { b, s, v } });
        const chosenAtSend = chosen;
        for (const node of nodes) {
          send(leader, node, () => {
            record(node, { action: 'Phase2b', params: { a: node.name, b, s, v } });
            execute(node, chosenAtSend);
            send(node, leader, () => {
              votes.set(s, (votes.get(s) ?? 0) + 1);
              while ((votes.get(chosen + 1) ?? 0) > 1) chosen += 1;
              execute(leader, chosen);
              proposeSlots();
            });
          });
        }
      }
    };
    record(leader, { action: 'Phase1a', params: { b } });
    for (const node of nodes) {
      send(leader, node, () => {
        record(node, { action: 'Phase1b', params: { a: node.name, b } });
        send(node, leader, () => {
          promises += 1;
          if (promises === 2) proposeSlots();
        });
      });
    }
    for (let busy = nodes.filter(({ inbox }) => inbox.length > 0); busy.length > 0;) {
      const node = busy[pick(busy.length)] as Node;
      const message = node.inbox.shift();
      for (const [process, count] of Object.entries(message?.clock ?? {}))
        node.clock[process] = Math.max(count, node.clock[process] ?? 0);
      message?.onDelivery();
      yield* pendingEvents.splice(0);
      busy = nodes.filter(({ inbox }) => inbox.length > 0);
    }
    for (const node of nodes) {
      for (const { clock } of nodes)
        for (const [process, count] of Object.entries(clock))
          node.clock[process] = Math.max(count, node.clock[process] ?? 0);
      execute(node, chosen);
    }
    yield* pendingEvents.splice(0);
  }
}
