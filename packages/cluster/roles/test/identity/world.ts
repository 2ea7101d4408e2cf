import {
  type Cluster,
  type HandshakeInput,
  type HandshakeRecord,
  type HandshakeState,
  type IdentityGreeting,
  type IdentityHandshake,
  identityHandshake,
  type NodeId,
  type StateLoss,
} from '../../src/index.js';

interface Member {
  readonly id: NodeId;
  readonly machine: IdentityHandshake;
  identity: string;
  /** The durable records, and those being written. */
  disk: HandshakeRecord[];
  writing: HandshakeRecord[];
  /** The number of promises, votes and ballots in the WAL. */
  position: number;
  state: HandshakeState;
  up: boolean;
  stateLoss?: StateLoss;
}

export interface Packet {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly greeting: IdentityGreeting | undefined;
}

/** A simulated cluster for the identity handshake. The test controls packet delivery, disk syncs and disk loss. */
export interface HandshakeWorld {
  readonly packets: Packet[];
  /** The identities under which each node has participated. */
  readonly participated: ReadonlyMap<NodeId, ReadonlySet<string>>;
  member(id: NodeId): Member;
  step(id: NodeId, input: HandshakeInput): void;
  deliver(packet: Packet): void;
  /** Makes the first pending record durable. */
  sync(id: NodeId): void;
  /** Crashes a node. The first `survivingRecords` pending records reach the disk. */
  crash(id: NodeId, survivingRecords: number): void;
  restart(id: NodeId): void;
  /** The node will find an empty data directory when it restarts. */
  loseDisk(id: NodeId): void;
  /** Delivers packets and syncs records until none are pending. */
  settle(): void;
}

/** @param legacy whether the WALs were written by a version without WAL identities */
export function createWorld(cluster: Cluster, legacy = false): HandshakeWorld {
  const packets: Packet[] = [];
  const participated = new Map<NodeId, Set<string>>();
  const members = new Map<NodeId, Member>();
  let walCount = 0;
  const newWal = (id: NodeId): Pick<Member, 'identity' | 'disk' | 'writing' | 'position'> => {
    walCount += 1;
    return { identity: `${id}/${walCount}`, disk: [], writing: [], position: 0 };
  };
  const recordParticipation = ({ id, machine, state }: Member): void => {
    if (machine.takesPart(state)) participated.get(id)?.add(state.identity);
  };
  const member = (id: NodeId): Member => members.get(id) as Member;
  const step = (id: NodeId, input: HandshakeInput): void => {
    const node = member(id);
    if (!node.up) return;
    const { state, effects } = node.machine.step(node.state, input);
    node.state = state;
    for (const effect of effects) {
      if (effect.type === 'persist') node.writing.push(effect.record);
      if (effect.type === 'greet') {
        const greeting = node.machine.greeting(state, effect.to, node.position);
        packets.push({ from: id, to: effect.to, greeting });
      }
      if (effect.type === 'outcast') Object.assign(node, { up: false, stateLoss: effect.why });
    }
    recordParticipation(node);
  };
  const world: HandshakeWorld = {
    packets,
    participated,
    member,
    step,
    deliver: ({ from, to, greeting }) =>
      step(to, { type: 'greeting', from, greeting, position: member(to).position }),
    sync(id) {
      const record = member(id).up ? member(id).writing.shift() : undefined;
      if (record === undefined) return;
      member(id).disk.push(record);
      step(id, { type: 'written', record });
    },
    crash(id, survivingRecords) {
      const node = member(id);
      node.disk.push(...node.writing.slice(0, survivingRecords));
      node.writing = [];
      node.up = false;
    },
    restart(id) {
      const node = member(id);
      if (node.up) return;
      node.up = true;
      node.state = node.machine.restored(node.identity, node.disk);
      recordParticipation(node);
      step(id, { type: 'start' });
    },
    loseDisk(id) {
      world.crash(id, 0);
      Object.assign(member(id), newWal(id));
    },
    settle() {
      for (;;) {
        const packet = packets.shift();
        const writer = [...members.values()].find(({ up, writing }) => up && writing.length > 0);
        if (packet !== undefined) world.deliver(packet);
        if (writer !== undefined) world.sync(writer.id);
        if (packet === undefined && writer === undefined) return;
      }
    },
  };
  for (const id of new Set([...cluster.acceptors, ...cluster.proposers])) {
    const machine = identityHandshake(id, cluster);
    const wal = newWal(id);
    if (legacy) wal.disk.push({ type: 'met', assumed: true });
    participated.set(id, new Set());
    members.set(id, {
      id,
      machine,
      ...wal,
      state: machine.restored(wal.identity, wal.disk),
      up: false,
    });
  }
  return world;
}
