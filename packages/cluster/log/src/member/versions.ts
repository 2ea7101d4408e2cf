import type { NodeId } from '@synod/roles';
import { supportedFormat } from '../storage/format.js';
import type { PeerMessage, Versions } from './wire.js';

/**
 * The versions that this release supports: `wire` for peer messages, `ledger` for WAL records. Version 2 of both adds
 * membership changes and leadership transfer. Record version 3 adds service commands that earlier releases reject.
 * Record version 4 adds history management and configurable limits to the key-value store.
 * Record version 5 adds the quarantine of a diverged member, and counts leases and sessions against the store's quota.
 * Record version 6 lets the store drop the previous values of its compaction revision.
 */
const ownVersions: Versions = { wire: 2, ledger: supportedFormat };

/** Periodically exchanges supported versions and disk status with the peers. */
export interface VersionTracker {
  /**
   * Call it at each tick. It announces this member's versions and disk status periodically, because a peer may have
   * restarted.
   *
   * @param isFull whether this member's disk is nearly full
   */
  tick(isFull: boolean): void;
  receive(from: NodeId, message: PeerMessage & { readonly type: 'versions' }): void;
  /** Call it when a connection to or from a peer has closed. Each side then needs a new announcement. */
  onDisconnect(peer: NodeId): void;
  /** The record version that a peer has announced since it last connected, however long ago. */
  announcedBy(peer: NodeId): number | undefined;
  /** The versions that a member supports, or version 1 if it has not reported them recently. */
  versionsOf(member: NodeId): Versions;
  /**
   * The highest record version that all members support. After a membership change, every member supports at least
   * version 2. Versions 3 and above require every member to be reachable now: one that came back on its old release
   * would get no entries.
   */
  commonRecordVersion(
    members: readonly { readonly id: NodeId; readonly isReachable: boolean }[],
    configuration: number,
  ): number;
  /** The recently active peers, and whether each one's disk is nearly full. */
  readonly diskFullByPeer: ReadonlyMap<NodeId, boolean>;
}

/** The interval between announcements. */
const announceTicks = 20;

/** How long a peer's announcement stays valid. */
const expiryTicks = 3 * announceTicks;

const initialVersions: Versions = { wire: 1, ledger: 1 };

export function createVersionTracker(
  peerIds: readonly NodeId[],
  send: (to: NodeId, message: PeerMessage) => void,
): VersionTracker {
  const reported = new Map<NodeId, Versions & { readonly isFull: boolean; readonly receivedAt: number }>();
  let now = 0;
  let announcedFull = false;
  const recent = (): readonly (readonly [NodeId, Versions & { readonly isFull: boolean }])[] =>
    [...reported].filter(([, { receivedAt }]) => now - receivedAt <= expiryTicks);
  const announceTo = (peer: NodeId): void =>
    send(peer, { type: 'versions', ...ownVersions, isFull: announcedFull });
  const versionsOf = (member: NodeId): Versions => {
    const versions = new Map(recent()).get(member);
    return versions === undefined ? initialVersions : { wire: versions.wire, ledger: versions.ledger };
  };
  return {
    versionsOf,
    onDisconnect(peer) {
      const last = reported.get(peer);
      if (last !== undefined) reported.set(peer, { ...last, receivedAt: -Infinity });
      announceTo(peer);
    },
    announcedBy(peer) {
      const last = reported.get(peer);
      return last?.receivedAt === -Infinity ? undefined : last?.ledger;
    },
    tick(isFull) {
      const hasChanged = isFull !== announcedFull;
      announcedFull = isFull;
      if (hasChanged || now % announceTicks === 0) for (const peer of peerIds) announceTo(peer);
      now += 1;
    },
    receive: (from, { wire, ledger, isFull }) =>
      void reported.set(from, { wire, ledger, isFull, receivedAt: now }),
    commonRecordVersion(members, configuration) {
      const peerVersions = peerIds.map((other) => {
        // Only the leader knows which members are reachable.
        const isReachable = members.find(({ id }) => id === other)?.isReachable;
        const lastKnown =
          isReachable === true ? 1 : Math.min(2, (reported.get(other) ?? initialVersions).ledger);
        const current = isReachable === false ? 1 : versionsOf(other).ledger;
        return Math.max(current, lastKnown, configuration > 1 ? 2 : 1);
      });
      return Math.min(ownVersions.ledger, ...peerVersions);
    },
    get diskFullByPeer() {
      return new Map(recent().map(([id, { isFull }]) => [id, isFull]));
    },
  };
}
