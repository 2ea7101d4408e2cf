import type { NodeId } from '@synod/roles';
import type { NodeLog } from '@synod/runtime';

interface DiskSpaceOptions {
  readonly id: NodeId;
  /** The free space on this member's disk, or undefined if it is unknown. */
  readonly freeBytes: () => Promise<number | undefined>;
  readonly reserveBytes: () => number;
  /** Deletes the files that should give way before the disk counts as full. */
  readonly makeRoom?: ((missingBytes: number) => Promise<void>) | undefined;
  /** The recently active peers, and whether each one's disk is nearly full. */
  readonly peerDisks: () => ReadonlyMap<NodeId, boolean>;
  readonly isQuorum: (members: ReadonlySet<NodeId>) => boolean;
  readonly log: NodeLog;
}

/** Tracks the free disk space of all members. */
export interface DiskSpaceMonitor {
  /** Measures the local disk. Call it periodically. */
  check(): Promise<void>;
  /** Whether the log may grow by this much on a full disk. A write takes at most half of the space that is left. */
  allocate(bytes: number): boolean;
  /** Whether the local disk's free space has dropped below the reserve, and has not recovered yet. */
  readonly isFull: boolean;
  /** Whether this member should stop participating: its disk is full, and the members with free space form a quorum. */
  readonly isPausedForSpace: boolean;
  /**
   * Whether too few members have free space to form a quorum. All members then keep participating, and use their reserved
   * disk space for writes that reclaim space, such as deletions.
   */
  readonly isQuorumLowOnSpace: boolean;
}

/**
 * Hysteresis: once a disk is full, it counts as full until its free space exceeds the reserve by 25%. This constant
 * caps that margin.
 */
const maxHysteresisBytes = 67_108_864;

/** A small disk may never have that margin, so the reserve alone suffices after this many consecutive checks. */
const steadyChecks = 5;

/** The space that a full disk keeps for promises, segment headers and a restart. */
const floorBytes = 32_768;

export function createDiskSpaceMonitor({
  id,
  freeBytes,
  reserveBytes,
  makeRoom,
  peerDisks,
  isQuorum,
  log,
}: DiskSpaceOptions): DiskSpaceMonitor {
  let isFull = false;
  let leftBytes = 0;
  let checksWithReserve = 0;
  const membersWithSpace = (): ReadonlySet<NodeId> => {
    const peersWithSpace = [...peerDisks()].flatMap(([other, full]) => (full ? [] : [other]));
    return new Set(isFull ? peersWithSpace : [id, ...peersWithSpace]);
  };
  const measure = async (neededBytes: number): Promise<number | undefined> => {
    const bytes = await freeBytes();
    if (bytes === undefined || bytes >= neededBytes || makeRoom === undefined) return bytes;
    return makeRoom(neededBytes - bytes).then(freeBytes, () => bytes);
  };
  return {
    async check() {
      const minFreeBytes = reserveBytes();
      const resumeThreshold = minFreeBytes + Math.min(minFreeBytes / 4, maxHysteresisBytes);
      const neededBytes = isFull ? resumeThreshold : minFreeBytes;
      // A failing disk is detected by the next write.
      const bytes = await measure(neededBytes).catch(() => undefined);
      if (bytes === undefined) return;
      leftBytes = bytes - floorBytes;
      checksWithReserve = bytes < minFreeBytes ? 0 : checksWithReserve + 1;
      const isFullNow = bytes < neededBytes && checksWithReserve < steadyChecks;
      if (isFullNow === isFull) return;
      isFull = isFullNow;
      const [freeMib, neededMib] = [bytes, minFreeBytes].map((size) => Math.round(size / 2 ** 20));
      const fields = { node: id, free: bytes };
      if (isFull) {
        const message = `${id} is low on disk space: ${freeMib} MiB free, but ${neededMib} MiB required to participate`;
        log({ level: 'error', event: 'disk-full', fields, message });
      } else
        log({ level: 'info', event: 'disk-free', fields, message: `${id} has enough free disk space again` });
    },
    allocate(bytes) {
      if (bytes > Math.max(0, leftBytes / 2)) return false;
      leftBytes -= bytes;
      return true;
    },
    get isFull() {
      return isFull;
    },
    get isPausedForSpace() {
      return isFull && isQuorum(membersWithSpace());
    },
    get isQuorumLowOnSpace() {
      const peers = peerDisks();
      return (
        (isFull || [...peers.values()].includes(true)) &&
        !isQuorum(membersWithSpace()) &&
        isQuorum(new Set([id, ...peers.keys()]))
      );
    },
  };
}
