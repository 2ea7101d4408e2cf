import {
  type Acquaintance,
  type AcquaintanceInput,
  type AcquaintanceRecord,
  type AcquaintanceState,
  acquaintance,
  type Cluster,
  type Greeting,
  type NodeId,
  type Outcast,
} from '../../src/index.js';

interface Member {
  readonly id: NodeId;
  readonly machine: Acquaintance;
  identity: string;
  /** The records on the disk and those on their way there. */
  disk: AcquaintanceRecord[];
  writing: AcquaintanceRecord[];
  /** The number of promises, votes and ballots in the ledger. */
  position: number;
  state: AcquaintanceState;
  up: boolean;
  outcast?: Outcast;
}

export interface Letter {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly greeting: Greeting | undefined;
}

/** Nodes that meet while their disks are slow or get lost. Letters wait until the test delivers them. */
export interface Meeting {
  readonly letters: Letter[];
  /** The identities with which each node took part. */
  readonly part: ReadonlyMap<NodeId, ReadonlySet<string>>;
  member(id: NodeId): Member;
  give(id: NodeId, input: AcquaintanceInput): void;
  deliver(letter: Letter): void;
  /** Makes the first record on its way durable. */
  sync(id: NodeId): void;
  /** Crashes a node: the first `kept` records on their way reach the disk. */
  crash(id: NodeId, kept: number): void;
  restart(id: NodeId): void;
  /** The node finds an empty folder at its next start. */
  loseDisk(id: NodeId): void;
  /** Lets all pending things happen until nothing is left. */
  settle(): void;
}

/** @param old whether the ledgers are older than identities */
export function meeting(cluster: Cluster, old = false): Meeting {
  const letters: Letter[] = [];
  const part = new Map<NodeId, Set<string>>();
  const members = new Map<NodeId, Member>();
  let ledgers = 0;
  const begin = (id: NodeId): Pick<Member, 'identity' | 'disk' | 'writing' | 'position'> => {
    ledgers += 1;
    return { identity: `${id}/${ledgers}`, disk: [], writing: [], position: 0 };
  };
  const note = ({ id, machine, state }: Member): void => {
    if (machine.takesPart(state)) part.get(id)?.add(state.identity);
  };
  const member = (id: NodeId): Member => members.get(id) as Member;
  const give = (id: NodeId, input: AcquaintanceInput): void => {
    const to = member(id);
    if (!to.up) return;
    const { state, effects } = to.machine.step(to.state, input);
    to.state = state;
    for (const effect of effects) {
      if (effect.type === 'persist') to.writing.push(effect.record);
      if (effect.type === 'greet') {
        const greeting = to.machine.greeting(state, effect.to, to.position);
        letters.push({ from: id, to: effect.to, greeting });
      }
      if (effect.type === 'outcast') Object.assign(to, { up: false, outcast: effect.why });
    }
    note(to);
  };
  const world: Meeting = {
    letters,
    part,
    member,
    give,
    deliver: ({ from, to, greeting }) =>
      give(to, { type: 'greeting', from, greeting, position: member(to).position }),
    sync(id) {
      const record = member(id).up ? member(id).writing.shift() : undefined;
      if (record === undefined) return;
      member(id).disk.push(record);
      give(id, { type: 'written', record });
    },
    crash(id, kept) {
      const who = member(id);
      who.disk.push(...who.writing.slice(0, kept));
      who.writing = [];
      who.up = false;
    },
    restart(id) {
      const who = member(id);
      if (who.up) return;
      who.up = true;
      who.state = who.machine.restored(who.identity, who.disk);
      note(who);
      give(id, { type: 'start' });
    },
    loseDisk(id) {
      world.crash(id, 0);
      Object.assign(member(id), begin(id));
    },
    settle() {
      for (;;) {
        const letter = letters.shift();
        const writer = [...members.values()].find(({ up, writing }) => up && writing.length > 0);
        if (letter !== undefined) world.deliver(letter);
        if (writer !== undefined) world.sync(writer.id);
        if (letter === undefined && writer === undefined) return;
      }
    },
  };
  for (const id of new Set([...cluster.acceptors, ...cluster.proposers])) {
    const machine = acquaintance(id, cluster);
    const made = begin(id);
    if (old) made.disk.push({ type: 'met', assumed: true });
    part.set(id, new Set());
    members.set(id, { id, machine, ...made, state: machine.restored(made.identity, made.disk), up: false });
  }
  return world;
}
