import {
  type AcquaintanceInput,
  type AcquaintanceRecord,
  type Cluster,
  acquaintance as deployedAcquaintance,
  type Greeting,
  type NodeId,
} from '@synod/roles';
import type { Protocol } from './deployed-protocols.js';
import { Disk } from './simulated-disk.js';

/** The moves of a machine, whatever its program is. */
export type MachineMove =
  /** The disk has written everything that the node gave it. The effects that waited for this take place. */
  | { readonly move: 'sync'; readonly node: NodeId }
  /**
   * The node crashes and loses its memory. Of the bytes that were not durable, the first `kept` are on the
   * disk (default: none), so a record may be torn.
   *
   * `between`: the crash came after the last sync, but before its effects. `ledger`: before anything was
   * written to the trace. `trace`: before any message was sent.
   *
   * `sync`: a sync failed, and the node stopped while the machine goes on. The written bytes can still be
   * read, but are not on the disk: the next crash of the machine takes them.
   */
  | {
      readonly move: 'crash';
      readonly node: NodeId;
      readonly kept?: number;
      readonly between?: 'ledger' | 'trace';
      readonly sync?: 'failed';
    }
  /** The node starts again from its ledger. */
  | { readonly move: 'restart'; readonly node: NodeId }
  /** The folder of a stopped node is emptied. The node will start again with a new ledger. */
  | { readonly move: 'empty'; readonly node: NodeId }
  /** One node hears the greeting of another, with what that one knows about both ledgers. */
  | { readonly move: 'greet'; readonly from: NodeId; readonly to: NodeId };

/** A process of any kind of cluster: its machine's disk, and its handshake with the others. */
export abstract class SimulatedNode {
  readonly id: NodeId;
  up = true;
  disk: Disk = new Disk();
  /** Whether the node has lost a ledger, and with it promises that others rely on. */
  protected hasLost = false;
  /** Made on demand: in most runs all nodes know each other from beginning to end. */
  protected known: Handshake | undefined;
  private readonly newHandshake: () => Handshake;

  constructor(id: NodeId, cluster: Cluster, protocol: Pick<Protocol, 'acquaintance'>) {
    this.id = id;
    this.newHandshake = () => newHandshake(id, cluster, protocol);
  }

  /** Whether something waits for the disk. */
  abstract get isDirty(): boolean;
  abstract sync(): void;
  /** Crashes the machine. `between`: right after a sync, before the trace was written or after it. */
  abstract crash(kept: number, between: 'ledger' | 'trace' | undefined): void;
  abstract restart(): void;
  protected abstract stop(): void;

  /** The node's progress in meeting the others. */
  get standing(): Handshake {
    this.known ??= this.newHandshake();
    return this.known;
  }

  /** Whether the node promises, votes and begins ballots. */
  get takesPart(): boolean {
    return this.known?.takesPart ?? true;
  }

  /** Whether the node accepts messages of another. */
  listensTo(other: NodeId): boolean {
    return this.known?.listensTo(other) ?? true;
  }

  /** Hears the greeting of another node. The node may have to stop. */
  greeted(other: SimulatedNode): void {
    if (!this.standing.hear(other.id, other.standing.greeting(this.id))) this.crash(0, undefined);
  }

  /** Fails a sync, and stops the node. The machine goes on. */
  failSync(): void {
    this.disk.failSync();
    this.stop();
  }

  /** Empties the node's folder for its next start. */
  empty(): void {
    this.standing.lose();
    this.hasLost = true;
    this.disk = new Disk();
  }

  /** Does something with the node. If its program throws an error, the node stops. */
  attempt(journal: { violate(type: 'crash', message: string): void }, act: () => boolean): boolean {
    try {
      return act();
    } catch (error) {
      const said = error instanceof Error ? error.message : String(error);
      journal.violate('crash', `${this.id} failed: ${said}`);
      this.crash(0, undefined);
      return true;
    }
  }

  /** Makes a move. Returns false if it is impossible. @param others all nodes, whose greetings may be heard */
  make(move: MachineMove, others: ReadonlyMap<NodeId, SimulatedNode>): boolean {
    switch (move.move) {
      case 'sync':
        if (!this.up || !this.isDirty) return false;
        this.sync();
        return true;
      case 'crash':
        if (!this.up) return false;
        if (move.sync === 'failed') this.failSync();
        else this.crash(move.kept ?? 0, move.between);
        return true;
      case 'restart':
      case 'empty':
        if (this.up) return false;
        if (move.move === 'empty') this.empty();
        else this.restart();
        return true;
      case 'greet': {
        const greets = others.get(move.from);
        if (!this.up || greets?.up !== true || greets === this) return false;
        this.greeted(greets);
        return true;
      }
    }
  }
}

/**
 * A node's progress in meeting the others. When a run begins, all nodes have met, and each knows the ledgers
 * of all.
 */
interface Handshake {
  readonly takesPart: boolean;
  listensTo(from: NodeId): boolean;
  greeting(to: NodeId): Greeting;
  /** Hears the greeting of another node. Returns false if this node must stop. */
  hear(from: NodeId, greeting: Greeting): boolean;
  /** Gives the node a new ledger. */
  lose(): void;
  /** Starts the node again with its ledger. */
  restart(): void;
}

/**
 * Everything that the node writes about others is durable at once. The tests of `@synod/roles` try crashes in
 * between.
 */
function newHandshake(id: NodeId, cluster: Cluster, protocol: Pick<Protocol, 'acquaintance'>): Handshake {
  const { acquaintance = deployedAcquaintance } = protocol;
  const machine = acquaintance(id, cluster);
  const others = new Set([...cluster.acceptors, ...cluster.proposers].filter((other) => other !== id));
  let ledgers = 1;
  let records: AcquaintanceRecord[] = [
    ...Array.from(others, (node) => ({ type: 'known', node, identity: `${node}/1` }) as const),
    { type: 'met' },
  ];
  let state = machine.restored(`${id}/1`, records);
  const give = (input: AcquaintanceInput): boolean => {
    const { state: after, effects } = machine.step(state, input);
    state = after;
    for (const effect of effects) {
      if (effect.type === 'outcast') return false;
      if (effect.type !== 'persist') continue;
      records.push(effect.record);
      give({ type: 'written', record: effect.record });
    }
    return true;
  };
  return {
    get takesPart() {
      return machine.takesPart(state);
    },
    listensTo: (from) => from === id || machine.listensTo(state, from),
    greeting: (to) => machine.greeting(state, to, 0),
    hear: (from, greeting) => give({ type: 'greeting', from, greeting, position: 0 }),
    lose() {
      ledgers += 1;
      records = [];
    },
    restart() {
      state = machine.restored(`${id}/${ledgers}`, records);
      give({ type: 'start' });
    },
  };
}
