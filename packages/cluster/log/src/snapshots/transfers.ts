import type { NodeId } from '@synod/roles';
import type { LogStore, SnapshotPlace, SnapshotWriter, StoredSnapshot } from '../log-store.js';
import type { PeerMessage } from '../member/member-wire.js';

export interface TransferOptions {
  readonly store: Pick<LogStore, 'readSnapshot' | 'writeSnapshot'>;
  readonly send: (to: NodeId, message: PeerMessage) => void;
  /** The last slot of the latest snapshot that others may have: the trace says that it was taken. */
  readonly offered: () => number;
  readonly executed: () => number;
  /** Whether to receive a snapshot of this size now. The sender offers it again later. */
  readonly accepts: (size: number) => Promise<boolean>;
  /** Makes a received snapshot the latest one, and lets the member take it over. */
  readonly install: (place: SnapshotPlace, writer: SnapshotWriter) => Promise<void>;
  readonly fail: (error: unknown) => void;
}

/**
 * Sends snapshots to members that are far behind, and receives them. The receiver asks for one piece after the
 * other, so a snapshot of any size takes the memory of one piece, and it makes no difference who leads.
 */
export interface Transfers {
  /** Offers the latest snapshot to another member. */
  offer(to: NodeId): void;
  hear(from: NodeId, message: PeerMessage & { readonly type: 'offer' | 'pull' | 'piece' }): void;
  /** The bytes of a snapshot that is coming, and those that are here. */
  readonly coming: { readonly size: number; readonly here: number } | undefined;
  /** Asks again for what was lost on the way. Call it at each tick. */
  tick(): void;
  /** Gives up everything, once all that has begun is done. */
  end(): Promise<void>;
}

/**
 * Pieces are requested one at a time, and a busy member takes long to answer. So they grow while the round trip is shorter
 * than `targetTicks`, and shrink on a slow link, where they would delay heartbeats.
 */
const pieceBytes = { min: 262_144, max: 4_194_304 };
const targetTicks = 4;

/** The ticks after which a piece is asked for again, and after which the other side counts as gone. */
const patience = { again: 20, gone: 200 };

interface Sending {
  readonly stored: StoredSnapshot;
  pieceBytes: number;
  isReading: boolean;
  quiet: number;
}

interface Receiving extends SnapshotPlace {
  readonly from: NodeId;
  readonly size: number;
  readonly writer: SnapshotWriter;
  /** The number of bytes that are written. */
  at: number;
  busy: boolean;
  quiet: number;
}

export function transfers(options: TransferOptions): Transfers {
  const { fail } = options;
  let isOver = false;
  const underWay = new Set<Promise<void>>();
  const send: TransferOptions['send'] = (to, message) => {
    if (!isOver) options.send(to, message);
  };
  const out = sendSnapshots({ ...options, send });
  const into = receiveSnapshots({ ...options, send });
  const safely = (work: () => Promise<void>): void => {
    if (isOver) return;
    const done = work()
      .catch(fail)
      .finally(() => underWay.delete(done));
    underWay.add(done);
  };
  return {
    offer: (to) => safely(() => out.offer(to)),
    hear(from, message) {
      safely(() => {
        if (message.type === 'pull') return out.serve(from, message);
        return message.type === 'offer' ? into.begin(from, message) : into.take(from, message);
      });
    },
    get coming() {
      return into.coming();
    },
    tick() {
      safely(out.tick);
      safely(into.tick);
    },
    async end() {
      isOver = true;
      // Files that are being opened could not be closed yet.
      await Promise.all(underWay);
      await Promise.all([out.end(), into.end()]);
    },
  };
}

function sendSnapshots({ store, send, offered }: TransferOptions): {
  readonly offer: (to: NodeId) => Promise<void>;
  readonly serve: (to: NodeId, message: PeerMessage & { readonly type: 'pull' }) => Promise<void>;
  readonly tick: () => Promise<void>;
  readonly end: () => Promise<void>;
} {
  // What a member has begun to read stays open for it, while newer snapshots take its place.
  const open = new Map<NodeId, Sending>();
  const opening = new Set<NodeId>();
  const close = async (to: NodeId): Promise<void> => {
    const sending = open.get(to);
    open.delete(to);
    await sending?.stored.close();
  };
  const offer = async (to: NodeId): Promise<void> => {
    if (opening.has(to)) return;
    let stored = open.get(to)?.stored;
    if (stored === undefined) {
      opening.add(to);
      stored = await store.readSnapshot();
      opening.delete(to);
      if (stored === undefined) return;
      if (stored.slot > offered()) return await stored.close();
      open.set(to, { stored, pieceBytes: pieceBytes.min, isReading: false, quiet: 0 });
    }
    const { slot, index, size } = stored;
    send(to, { type: 'offer', slot, index, size });
  };
  return {
    offer,
    async serve(to, { slot, from }) {
      const sending = open.get(to);
      if (sending?.stored.slot !== slot) {
        // This member has started again, or has given it up.
        await offer(to);
        return;
      }
      // A slow disk must not collect a read for each repeated request.
      if (sending.isReading) return;
      const scaled = sending.pieceBytes * (from > 0 && sending.quiet <= targetTicks ? 2 : 1 / 2);
      sending.pieceBytes = Math.min(Math.max(scaled, pieceBytes.min), pieceBytes.max);
      sending.quiet = 0;
      sending.isReading = true;
      const bytes = await sending.stored.read(from, sending.pieceBytes);
      sending.isReading = false;
      send(to, { type: 'piece', slot, from, bytes });
    },
    async tick() {
      for (const [to, sending] of open) {
        sending.quiet += 1;
        if (sending.quiet >= patience.gone && !sending.isReading) await close(to);
      }
    },
    async end() {
      await Promise.all([...open.keys()].map(close));
    },
  };
}

function receiveSnapshots({ store, send, executed, accepts, install }: TransferOptions): {
  readonly begin: (from: NodeId, message: PeerMessage & { readonly type: 'offer' }) => Promise<void>;
  readonly take: (from: NodeId, message: PeerMessage & { readonly type: 'piece' }) => Promise<void>;
  readonly tick: () => Promise<void>;
  readonly end: () => Promise<void>;
  readonly coming: () => Transfers['coming'];
} {
  let receiving: Receiving | undefined;
  let beginning = false;
  const pull = ({ from, slot, at }: Receiving): void => send(from, { type: 'pull', slot, from: at });
  const end = async (): Promise<void> => {
    const given = receiving;
    receiving = undefined;
    await given?.writer.discard();
  };
  /** Asks for the next piece, or finishes. */
  const goOn = async (now: Receiving): Promise<void> => {
    if (now.at < now.size) return pull(now);
    if (executed() >= now.slot) return await end();
    receiving = undefined;
    await install({ slot: now.slot, index: now.index }, now.writer);
  };
  return {
    end,
    coming: () => receiving && { size: receiving.size, here: receiving.at },
    async begin(from, { slot, index, size }) {
      // A sender that has started again may have another one.
      if (receiving !== undefined && receiving.from === from && receiving.slot !== slot) await end();
      if (beginning || receiving !== undefined || slot <= executed()) return;
      beginning = true;
      const writer = (await accepts(size)) ? await store.writeSnapshot({ slot, index }) : undefined;
      beginning = false;
      if (writer === undefined) return;
      receiving = { from, slot, index, size, writer, at: 0, busy: false, quiet: 0 };
      await goOn(receiving);
    },
    async take(from, { slot, from: at, bytes }) {
      const now = receiving;
      if (
        now === undefined ||
        now.from !== from ||
        now.slot !== slot ||
        now.at !== at ||
        now.busy ||
        bytes.length === 0
      )
        return;
      now.busy = true;
      await now.writer.write(bytes, true);
      now.busy = false;
      now.at += bytes.length;
      now.quiet = 0;
      if (receiving === now) await goOn(now);
    },
    async tick() {
      if (receiving === undefined || receiving.busy) return;
      receiving.quiet += 1;
      if (receiving.quiet >= patience.gone) await end();
      else if (receiving.quiet % patience.again === 0) pull(receiving);
    },
  };
}
