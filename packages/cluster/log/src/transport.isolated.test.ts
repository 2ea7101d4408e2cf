import type { NodeLogLine } from '@synod/runtime';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { suppressExpectedMismatches } from './transport.js';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it('logs a configuration mismatch only if no membership change explains it soon', () => {
  const lines: string[] = [];
  let isFirstConfiguration = true;
  const log = suppressExpectedMismatches(
    ({ event }) => lines.push(event),
    () => isFirstConfiguration,
  );
  const line = (event: string, reason: string): NodeLogLine => ({ level: 'warn', event, fields: { reason } });
  log(line('a slow node', 'slow'));
  log(line('another file on one machine', 'other-configuration'));
  expect(lines).toEqual(['a slow node']);
  vi.runAllTimers();
  expect(lines).toEqual(['a slow node', 'another file on one machine']);
  log(line('a node that is waiting to be added', 'other-configuration'));
  isFirstConfiguration = false;
  vi.runAllTimers();
  expect(lines).toHaveLength(2);
});
