import { crc32 } from 'node:zlib';
import { throttleChunks } from '@synod/log/internal';
import type { ContentDigest } from '../protocol/entry.js';
import { type ContentResult, digestContent } from './equality.js';
import { mix } from './live-digest.js';
import type { SessionStateMachine } from './machine.js';
import type { SessionState } from './sessions.js';
import { addSerializedValue } from './v8-digest.js';

export interface StateDigests extends Pick<ContentResult, 'digestFailure'> {
  /** Covers the version in force, the sessions and the application's state, but no results. */
  readonly state: number;
  /** The CRC-32 of the whole snapshot, which traces record and releases up to 1.0.0 compare. */
  readonly legacyState: number;
  /** Absent for the key-value store, whose bytes are stable. */
  readonly content?: ContentDigest;
}

/** A snapshot starts with the length of the session table, and that table. */
const sessionChunks = 2;

/** Digests the state at the time of the call. It may take a while, and commands continue meanwhile. */
export async function digestState(machine: SessionStateMachine, isStore = false): Promise<StateDigests> {
  const sessions = digestWithoutResults(machine);
  const own = machine.ownDigest();
  const snapshot = throttleChunks(machine.snapshot(), { areCopied: true });
  let state = sessions;
  let legacyState = 0;
  let count = 0;
  let isSerialized = true;
  async function* chunks(): AsyncGenerator<Uint8Array | string> {
    for await (const chunk of snapshot) {
      legacyState = crc32(chunk, legacyState);
      count += 1;
      // `crc32` can return 0 for an empty buffer, whatever the initial value.
      if (count <= sessionChunks || chunk.length === 0) continue;
      // In any other format, a later chunk may be a client's value that only looks like V8's.
      const byValue: number | undefined = isSerialized ? addSerializedValue(state, chunk) : undefined;
      isSerialized = byValue !== undefined;
      state = byValue ?? crc32(chunk, state);
      if (!isStore) yield chunk;
    }
  }
  const { content, digestFailure } = await digestContent(chunks(), own);
  if (isStore) return { state, legacyState };
  const digest = content === undefined ? undefined : mix(sessions, content);
  return { state, legacyState, content: { digest, isOwn: own !== undefined }, digestFailure };
}

function digestWithoutResults({ sessions, ended, isLowDisk, isUpgraded, version }: SessionState): number {
  let digest = [version, sessions.size, ended.size, Number(isLowDisk), Number(isUpgraded)].reduce(mix, 0);
  for (const [id, { ttl, activity, lastSequence, results }] of sessions)
    digest = [id, ttl, activity, lastSequence, results.size].reduce(mix, digest);
  for (const [id, lastSequence] of ended) digest = mix(mix(digest, id), lastSequence);
  return digest;
}
