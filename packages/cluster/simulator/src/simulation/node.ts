import type { Cluster, NodeId } from '@synod/roles';
import { Disk } from './disk.js';
import { type Handshake, newHandshake } from './handshake.js';
import type { Protocol } from './protocols.js';

/** Node-level simulation events (moves), common to the simulations of single-decree Paxos and of the replicated log. */
export type MachineMove =
  /** All of the node's writes become durable, and the effects that were waiting for them run. */
  | { readonly move: 'sync'; readonly node: NodeId }
  /**
   * The node crashes and loses its memory. The first `kept` unsynced bytes survive (default: 0), so a record may be
   * torn.
   *
   * `between` selects a crash point after a sync but before its effects. At `'ledger'`, the WAL is durable but nothing
   * has been written to the trace. At `'trace'`, the trace has been written but no message has been sent.
   *
   * With `sync: 'failed'`, a sync failed and only the process stops. The unsynced bytes remain readable, but the next machine
   * crash loses them.
   */
  | {
      readonly move: 'crash';
      readonly node: NodeId;
      readonly kept?: number;
      readonly between?: 'ledger' | 'trace';
      readonly sync?: 'failed';
    }
  /** The node restarts and recovers from its disk. */
  | { readonly move: 'restart'; readonly node: NodeId }
  /** The data directory of a stopped node is wiped. */
  | { readonly move: 'empty'; readonly node: NodeId }
  /** `to` receives an identity handshake message from `from`, with what `from` knows about both nodes' WALs. */
  | { readonly move: 'greet'; readonly from: NodeId; readonly to: NodeId };

/** The base class of simulated processes: a disk, and the identity handshake with the peers. */
export abstract class SimulatedNode {
  readonly id: NodeId;
  up = true;
  disk: Disk = new Disk();
  /** Whether the node has lost its WAL, and with it promises that others rely on. */
  protected hasLostWal = false;
  /** Created lazily, because in most runs no node's identity changes. */
  protected handshake: Handshake | undefined;
  private readonly newHandshake: () => Handshake;

  constructor(id: NodeId, cluster: Cluster, protocol: Pick<Protocol, 'identityHandshake'>) {
    this.id = id;
    this.newHandshake = () => newHandshake(id, cluster, protocol);
  }

  /** Whether there are unsynced writes. */
  abstract get isDirty(): boolean;
  abstract sync(): void;
  /** Crashes the machine. With `between`, the crash comes after a sync, before (`'ledger'`) or after the trace write. */
  abstract crash(keptBytes: number, between: 'ledger' | 'trace' | undefined): void;
  abstract restart(): void;
  protected abstract stop(): void;

  /** The state of the node's identity handshake. */
  get standing(): Handshake {
    this.handshake ??= this.newHandshake();
    return this.handshake;
  }

  /** Whether the node is a voter, so that it may promise, vote and start ballots. */
  get takesPart(): boolean {
    return this.handshake?.takesPart ?? true;
  }

  /** Whether the node accepts messages from a peer. */
  listensTo(peer: NodeId): boolean {
    return this.handshake?.listensTo(peer) ?? true;
  }

  /** Receives a peer's handshake message. The node stops if the message shows that it has lost its state. */
  greeted(peer: SimulatedNode): void {
    if (!this.standing.hear(peer.id, peer.standing.greeting(this.id))) this.crash(0, undefined);
  }

  /** Fails a sync, which stops the process but not the machine. */
  failSync(): void {
    this.disk.failSync();
    this.stop();
  }

  /** Wipes the node's data directory. */
  empty(): void {
    this.standing.lose();
    this.hasLostWal = true;
    this.disk = new Disk();
  }

  /** Runs `action`. If the protocol code throws, reports a violation and crashes the node. */
  attempt(checker: { violate(type: 'crash', message: string): void }, action: () => boolean): boolean {
    try {
      return action();
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error);
      checker.violate('crash', `${this.id} failed: ${reason}`);
      this.crash(0, undefined);
      return true;
    }
  }

  /**
   * Applies a move. Returns false if it is not enabled.
   *
   * @param nodes all nodes, to look up the sender of a handshake message
   */
  make(move: MachineMove, nodes: ReadonlyMap<NodeId, SimulatedNode>): boolean {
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
        const sender = nodes.get(move.from);
        if (!this.up || sender?.up !== true || sender === this) return false;
        this.greeted(sender);
        return true;
      }
    }
  }
}
