import { setImmediate as nextTurn } from 'node:timers/promises';
import { digestSessions, type LiveDigest, mix } from '../state/live-digest.js';
import type { SessionStateMachine } from '../state/machine.js';
import type { DigestState, TraceRecords } from './trace-records.js';

export interface RestoreRecorder {
  /** Replaces the machine's `snapshot`, for the snapshots of the log. */
  readonly snapshot: SessionStateMachine['snapshot'];
  readonly onRestored: () => Promise<void>;
}

/** Records a digest of the live state at each snapshot and after each restore. */
export function recordRestores(
  trace: TraceRecords,
  machine: SessionStateMachine,
  digestApplication: DigestState,
): RestoreRecorder {
  /** @returns the digest, and a function that completes and records it */
  const start = (action: 'Saved' | 'Restored'): readonly [LiveDigest, () => Promise<void>] => {
    const { index = 0 } = machine;
    const sessions = digestSessions(machine);
    const application = digestApplication(machine);
    const finish = async (): Promise<void> => {
      let digest = application.step();
      for (; digest === undefined; digest = application.step()) await nextTurn();
      const total = mix(sessions, digest);
      // A large state has few snapshots, so the segment with this record may be deleted before the restore.
      if (action === 'Saved') trace.headerFields['saved'] = [index, total];
      trace.write(action, `"index":${index},"digest":${total}`);
    };
    return [application, finish];
  };
  return {
    snapshot(divergence) {
      const chunks = machine.snapshot(divergence);
      return withDigest(chunks, ...start('Saved'));
    },
    async onRestored() {
      const [digest, finish] = start('Restored');
      await finish().finally(() => digest.release());
    },
  };
}

/** Completes the digest before the chunks end, so that its record precedes every use of the snapshot. */
async function* withDigest(
  chunks: AsyncIterable<Uint8Array | string>,
  digest: LiveDigest,
  finish: () => Promise<void>,
): AsyncGenerator<Uint8Array | string, void, undefined> {
  try {
    yield* chunks;
    await finish();
  } finally {
    digest.release();
  }
}
