import type { NodeId } from '@synod/roles';
import { ignoreDiskFull } from '../errors.js';
import type { PeerMessage } from '../member/wire.js';
import type { LogStore, SnapshotMeta, SnapshotWriter, StoredSnapshot } from '../store.js';

export interface TransferOptions {
  readonly store: Pick<LogStore, 'readSnapshot' | 'writeSnapshot'>;
  readonly send: (to: NodeId, message: PeerMessage) => void;
  /** Whether snapshots may be sent now. If not, a transfer in progress stalls, and its receiver turns to another member. */
  readonly maySend: () => boolean;
  /** The last slot of the latest snapshot that may be offered to peers. A snapshot must be recorded in the trace first. */
  readonly offeredSlot: () => number;
  /** Returns the last executed slot. */
  readonly executed: () => number;
  /** Whether to receive a snapshot of this size now. If not, the sender offers it again later. */
  readonly canAccept: (size: number) => Promise<boolean>;
  /** Commits a received snapshot and installs it in the replica. */
  readonly install: (meta: SnapshotMeta, writer: SnapshotWriter, size: number) => Promise<void>;
  readonly fail: (error: unknown) => void;
}

/**
 * Sends snapshots to members that are far behind, and receives them. The receiver pulls one chunk at a time, so a
 * transfer holds only one chunk in memory, and a leader change does not interrupt it.
 */
export interface Transfers {
  /** Offers the latest snapshot to another member. */
  offer(to: NodeId): void;
  /** Handles a snapshot offer, a chunk request (`pull`) or a chunk (`piece`). */
  receive(from: NodeId, message: PeerMessage & { readonly type: 'offer' | 'pull' | 'piece' }): void;
  /** The size of the incoming snapshot, and the bytes received so far (`here`). */
  readonly incoming: { readonly size: number; readonly here: number } | undefined;
  /** Retransmits lost requests and expires idle transfers. Call it at each tick. */
  tick(): void;
  /** Waits for operations in flight, and then abandons all transfers. */
  stop(): Promise<void>;
}

/**
 * Chunks are requested one at a time, and a busy member is slow to respond. The chunk size therefore grows while the
 * round trip is shorter than `targetTicks`. It shrinks on a slow link, where large chunks would delay heartbeats.
 */
const chunkBytes = { min: 262_144, max: 4_194_304 };
const targetTicks = 4;

/** The ticks after which a chunk is requested again, and after which the transfer is abandoned. */
const timeoutTicks = { retry: 20, abandon: 200 };

interface OutgoingTransfer {
  readonly stored: StoredSnapshot;
  chunkBytes: number;
  isPulled: boolean;
  isReading: boolean;
  idleTicks: number;
}

interface IncomingTransfer extends SnapshotMeta {
  readonly from: NodeId;
  readonly size: number;
  readonly writer: SnapshotWriter;
  /** The number of bytes written. */
  offset: number;
  busy: boolean;
  idleTicks: number;
}

export function createTransfers(options: TransferOptions): Transfers {
  const { fail } = options;
  let isStopped = false;
  const inFlight = new Set<Promise<void>>();
  const send: TransferOptions['send'] = (to, message) => {
    if (!isStopped) options.send(to, message);
  };
  const sender = createSender({
    ...options,
    send(to, message) {
      if (options.maySend()) send(to, message);
    },
  });
  const receiver = createReceiver({ ...options, send });
  const track = (work: () => Promise<void>): void => {
    if (isStopped) return;
    // A snapshot that turns out not to fit has been discarded, and is offered again.
    const done = work()
      .catch(ignoreDiskFull)
      .catch(fail)
      .finally(() => inFlight.delete(done));
    inFlight.add(done);
  };
  return {
    offer: (to) => track(() => sender.offer(to)),
    receive(from, message) {
      track(() => {
        if (message.type === 'pull') return sender.handlePull(from, message);
        return message.type === 'offer'
          ? receiver.handleOffer(from, message)
          : receiver.handleChunk(from, message);
      });
    },
    get incoming() {
      return receiver.incoming();
    },
    tick() {
      track(sender.tick);
      track(receiver.tick);
    },
    async stop() {
      isStopped = true;
      // Wait first, because a file that is still being opened cannot be closed.
      await Promise.all(inFlight);
      await Promise.all([sender.stop(), receiver.stop()]);
    },
  };
}

function createSender({ store, send, offeredSlot }: TransferOptions): {
  readonly offer: (to: NodeId) => Promise<void>;
  readonly handlePull: (to: NodeId, message: PeerMessage & { readonly type: 'pull' }) => Promise<void>;
  readonly tick: () => Promise<void>;
  readonly stop: () => Promise<void>;
} {
  // A snapshot stays open for a peer that has started reading it, even if newer ones replace it.
  const transfersByPeer = new Map<NodeId, OutgoingTransfer>();
  const opening = new Set<NodeId>();
  const close = async (to: NodeId): Promise<void> => {
    const outgoing = transfersByPeer.get(to);
    transfersByPeer.delete(to);
    await outgoing?.stored.close();
  };
  const offer = async (to: NodeId): Promise<void> => {
    // A peer that has declined a snapshot may want a later one.
    const previous = transfersByPeer.get(to);
    if (previous?.isPulled === false && previous.stored.slot < offeredSlot()) await close(to);
    if (opening.has(to)) return;
    let stored = transfersByPeer.get(to)?.stored;
    if (stored === undefined) {
      opening.add(to);
      stored = await store.readSnapshot();
      opening.delete(to);
      if (stored === undefined) return;
      if (stored.slot > offeredSlot()) return await stored.close();
      transfersByPeer.set(to, {
        stored,
        chunkBytes: chunkBytes.min,
        isPulled: false,
        isReading: false,
        idleTicks: 0,
      });
    }
    const { slot, index, size } = stored;
    send(to, { type: 'offer', slot, index, size });
  };
  return {
    offer,
    async handlePull(to, { slot, from: offset }) {
      const outgoing = transfersByPeer.get(to);
      if (outgoing?.stored.slot !== slot) {
        // This member has restarted, or has abandoned the transfer.
        await offer(to);
        return;
      }
      // A slow disk must not accumulate a read for each retransmitted request.
      if (outgoing.isReading) return;
      const scaled = outgoing.chunkBytes * (offset > 0 && outgoing.idleTicks <= targetTicks ? 2 : 1 / 2);
      outgoing.chunkBytes = Math.min(Math.max(scaled, chunkBytes.min), chunkBytes.max);
      outgoing.idleTicks = 0;
      outgoing.isPulled = true;
      outgoing.isReading = true;
      const bytes = await outgoing.stored.read(offset, outgoing.chunkBytes);
      outgoing.isReading = false;
      send(to, { type: 'piece', slot, from: offset, bytes });
    },
    async tick() {
      for (const [to, outgoing] of transfersByPeer) {
        outgoing.idleTicks += 1;
        if (outgoing.idleTicks >= timeoutTicks.abandon && !outgoing.isReading) await close(to);
      }
    },
    async stop() {
      await Promise.all([...transfersByPeer.keys()].map(close));
    },
  };
}

function createReceiver({ store, send, executed, canAccept, install }: TransferOptions): {
  readonly handleOffer: (from: NodeId, message: PeerMessage & { readonly type: 'offer' }) => Promise<void>;
  readonly handleChunk: (from: NodeId, message: PeerMessage & { readonly type: 'piece' }) => Promise<void>;
  readonly tick: () => Promise<void>;
  readonly stop: () => Promise<void>;
  readonly incoming: () => Transfers['incoming'];
} {
  let incoming: IncomingTransfer | undefined;
  let isStarting = false;
  const pull = ({ from, slot, offset }: IncomingTransfer): void =>
    send(from, { type: 'pull', slot, from: offset });
  const stop = async (): Promise<void> => {
    const abandoned = incoming;
    incoming = undefined;
    await abandoned?.writer.discard();
  };
  /** Requests the next chunk, or finishes the transfer. */
  const advance = async (transfer: IncomingTransfer): Promise<void> => {
    if (transfer.offset < transfer.size) return pull(transfer);
    if (executed() >= transfer.slot) return await stop();
    incoming = undefined;
    await install({ slot: transfer.slot, index: transfer.index }, transfer.writer, transfer.size);
  };
  return {
    stop,
    incoming: () => incoming && { size: incoming.size, here: incoming.offset },
    async handleOffer(from, { slot, index, size }) {
      // A restarted sender may offer a different snapshot.
      if (incoming !== undefined && incoming.from === from && incoming.slot !== slot) await stop();
      if (isStarting || incoming !== undefined || slot <= executed()) return;
      isStarting = true;
      const writer = (await canAccept(size)) ? await store.writeSnapshot({ slot, index }) : undefined;
      isStarting = false;
      if (writer === undefined) return;
      incoming = { from, slot, index, size, writer, offset: 0, busy: false, idleTicks: 0 };
      await advance(incoming);
    },
    async handleChunk(from, { slot, from: chunkOffset, bytes }) {
      const transfer = incoming;
      if (
        transfer === undefined ||
        transfer.from !== from ||
        transfer.slot !== slot ||
        transfer.offset !== chunkOffset ||
        transfer.busy ||
        bytes.length === 0
      )
        return;
      transfer.busy = true;
      await transfer.writer.write(bytes, true).catch(async (error: unknown) => {
        if (incoming === transfer) await stop();
        throw error;
      });
      transfer.busy = false;
      transfer.offset += bytes.length;
      transfer.idleTicks = 0;
      if (incoming === transfer) await advance(transfer);
    },
    async tick() {
      if (incoming === undefined || incoming.busy) return;
      incoming.idleTicks += 1;
      if (incoming.idleTicks >= timeoutTicks.abandon) await stop();
      else if (incoming.idleTicks % timeoutTicks.retry === 0) pull(incoming);
    },
  };
}
