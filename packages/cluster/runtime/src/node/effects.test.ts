import { afterEach, expect, it, vi } from 'vitest';
import {
  fakeDisk,
  fakeTransport,
  ledgerOn,
  manualTimers,
  nextTurn,
  threeNodes,
  tracesOn,
} from '../../test/node/doubles.js';
import type { NodeLogLine } from './logger.js';
import { startNode } from './start.js';

afterEach(() => void vi.restoreAllMocks());

it.each([
  [100, []],
  [101, [{ level: 'warn', event: 'slow-traces', fields: { milliseconds: 101 } }]],
])('warns about a slow trace write: %d ms', async (milliseconds, expected) => {
  let now = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => now);
  const storage = fakeDisk();
  const transport = fakeTransport();
  const lines: NodeLogLine[] = [];
  await startNode({
    id: 'a2',
    cluster: threeNodes,
    ledger: ledgerOn(storage),
    traces: tracesOn(storage, 'a2', () => {
      now += milliseconds;
    }),
    transport,
    timers: manualTimers(),
    log: (line) => void lines.push(line),
  });
  transport.onReceive('a1', { instance: 'law', message: { type: '1a', bal: 0 } });
  await nextTurn();
  expect(transport.sent).toHaveLength(1);
  expect(lines.filter(({ level }) => level === 'warn')).toEqual(expected);
});
