import { expect, test, vi } from 'vitest';
import { decodeEntry } from '../protocol/entry.js';
import { type ApplyLoopOptions, startApplyLoop } from './apply-loop.js';

/** A leader with an idle log. @returns its proposals, and its status and state, which the test may change */
function leader(): { sent: unknown[]; status: Record<string, unknown>; state: Record<string, unknown> } {
  const sent: unknown[] = [];
  const status = { role: 'leading', configuration: 1, ballot: 1, applied: 5, ledger: 1 };
  const state = { sessions: new Map(), ended: new Map(), digest: 0, isLowDisk: false };
  const send = async (entry: Uint8Array): Promise<void> => void sent.push(decodeEntry(entry));
  const log = { status: () => ({ ...status }), entries: () => ({ [Symbol.asyncIterator]: () => endless }) };
  const endless = { next: () => new Promise(() => {}) };
  const idle = { tick() {} };
  startApplyLoop({
    state,
    log,
    send,
    quarantine: idle,
    consistency: idle,
    options: { id: 'a1' },
  } as unknown as ApplyLoopOptions);
  return { sent, status, state };
}

test('enters low-disk mode only if all members support it, but leaves it regardless', async () => {
  vi.useFakeTimers();
  try {
    const { sent, status, state } = leader();
    Object.assign(status, { short: true });
    await vi.advanceTimersByTimeAsync(300);
    expect(sent).toEqual([]);
    Object.assign(status, { ledger: 2 });
    await vi.advanceTimersByTimeAsync(100);
    expect(sent).toEqual([{ type: 'low-disk', isLowDisk: true }]);
    Object.assign(state, { isLowDisk: true });
    Object.assign(status, { ledger: 1, short: false });
    await vi.advanceTimersByTimeAsync(100);
    expect(sent.slice(1)).toEqual([{ type: 'low-disk', isLowDisk: false }]);
  } finally {
    vi.clearAllTimers();
    vi.useRealTimers();
  }
});
