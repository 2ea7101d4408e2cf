import { expect, it } from 'vitest';
import { deriveTimeouts, type ElectionSettings, electionOptions } from './election-timing.js';

it('defaults to heartbeats every 50 ms and an election after 300 to 600 ms', () => {
  const timing = { heartbeat: 1, electionTimeout: { min: 6, max: 12 }, startup: 6, requestTimeout: 100 };
  expect(electionOptions({})).toEqual({ tick: 50, timing });
});

it('rounds to ticks, and derives the default election timeout from the heartbeat interval', () => {
  expect(electionOptions({ heartbeatIntervalMs: 120, electionTimeoutMs: 4990 }).timing).toEqual({
    heartbeat: 2,
    electionTimeout: { min: 100, max: 200 },
    startup: 12,
    requestTimeout: 288,
  });
  expect(electionOptions({ heartbeatIntervalMs: 100 }).timing.electionTimeout).toEqual({ min: 12, max: 24 });
});

it.each([
  [{ heartbeatIntervalMs: 0 }, 'heartbeatIntervalMs must be an integer from 50 to 2000, got 0.'],
  [{ heartbeatIntervalMs: Number.NaN }, 'heartbeatIntervalMs must be'],
  [{ heartbeatIntervalMs: 200, electionTimeoutMs: 900 }, 'electionTimeoutMs must be an integer from 1000 '],
  [{ electionTimeoutMs: 50_001 }, 'to 50000, got 50001.'],
  [{ electionTimeoutMs: '5000' }, 'electionTimeoutMs must be'],
])('rejects %j', (settings, message) => {
  expect(() => electionOptions(settings as ElectionSettings)).toThrow(message);
});

it('derives timeouts that outlast a failover', () => {
  expect(deriveTimeouts({ heartbeatIntervalMs: 50, electionTimeoutMs: 300 })).toEqual(deriveTimeouts({}));
  const { requestMs, leaderlessMs } = deriveTimeouts({ heartbeatIntervalMs: 50, electionTimeoutMs: 5000 });
  expect(Math.min(requestMs, leaderlessMs)).toBeGreaterThan(2 * 5000);
});
