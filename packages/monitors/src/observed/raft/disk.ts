// Buffered and durable writes. An entry counts as a replica once it is on the disk.

import type { Place } from '@synod/tla';
import { commonLength, isPrefix, type Log, prefix } from './logs.js';
import type { Leader, Server } from './state.js';

/** @param accepted the new entries that are not of an earlier term than the server's */
export function save(
  server: Server,
  log: Log,
  disk: Log,
  place: Place,
  accepted: readonly { readonly leader: Leader; readonly slot: number }[] = [],
): void {
  const kept = commonLength(server.log, log);
  const ranges = server.buffered.filter(({ first }) => first <= kept);
  for (const range of ranges) range.last = Math.min(range.last, kept);
  for (const { leader, slot } of accepted) {
    const range = ranges.at(-1);
    if (range?.leader === leader && range.last === slot - 1) range.last = slot;
    else ranges.push({ leader, first: slot, last: slot });
  }
  const durable = commonLength(log, disk);
  for (const { leader, first, last } of ranges) {
    const slot = Math.min(last, durable);
    if (slot >= first && slot > (leader.acked.get(server.name)?.slot ?? 0))
      leader.acked.set(server.name, { slot, place });
  }
  if (kept < Math.max(log.length, server.log.length)) server.logPlace = place;
  server.buffered = ranges.filter(({ last }) => last > durable);
  server.snapshot = Math.min(server.snapshot, kept);
  server.log = log;
  server.disk = disk;
}

/** Notes that a buffered write removes the entries after the first `kept` ones. */
export function queueTruncation(server: Server, kept: number): void {
  const { log, disk, queued } = server;
  if (kept < log.length)
    server.queued = [...queued, prefix(log, kept), ...(isPrefix(log, disk) ? [] : [log])];
}

/** Writes reach the disk in order, so it cannot return to a log without these durable entries. */
export function settle(server: Server, durable: Log): void {
  server.queued = server.queued.filter((log) => isPrefix(durable, log));
}

export function flush(server: Server, slot: number, place: Place): void {
  const { log, disk } = server;
  const flushed = prefix(log, slot);
  settle(server, flushed);
  if (slot >= log.length || !isPrefix(flushed, disk)) save(server, log, flushed, place);
}
