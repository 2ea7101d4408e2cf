import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { endedRetentionMs, graceMs, LeaseCluster, tickMs } from './lease-cluster.js';

const ttl = 15_000;

/** A timer starts at the next tick, and expires one tick after the TTL. */
const roundingMs = 2 * tickMs;

/** Injects the nth fault. */
type Fault = (cluster: LeaseCluster, n: number) => void;

/** Injects a fault every `periodMs`, and returns the time until the condition holds; at most five minutes. */
async function timeUntil(
  cluster: LeaseCluster,
  isDone: () => boolean,
  periodMs: number,
  fault: Fault,
): Promise<number> {
  while (!isDone() && cluster.nowMs < 300_000) {
    await cluster.advance(tickMs);
    if (cluster.nowMs % periodMs === 0) fault(cluster, cluster.nowMs / periodMs);
  }
  return cluster.nowMs;
}

function lifetime(size: number, periodMs: number, fault: Fault): Promise<number> {
  const cluster = new LeaseCluster(size);
  const lease = cluster.append({ type: 'open', ttl });
  return timeUntil(cluster, () => !cluster.state.sessions.has(lease), periodMs, fault);
}

const transfer: Fault = (cluster, n) => cluster.elect(n % 3);

/** Restarts the leader, which wins the next election. */
const restartLeader: Fault = (cluster) => {
  cluster.restart(0);
  cluster.elect(0);
};

/** Replaces each member in turn with one that has only a snapshot, and makes that one the leader. */
const replaceMember: Fault = (cluster, n) => {
  cluster.takeSnapshot(n % 3);
  cluster.restart(n % 3);
  cluster.elect(n % 3);
};

const rollingRestart: Fault = (cluster, n) => {
  cluster.restart(n % 3);
  if (cluster.leader === undefined) cluster.elect((n + 1) % 3);
};

/** Makes a member lead as soon as it returns from a partition. */
const leadAfterPartition: Fault = (cluster, n) => {
  cluster.isolated.clear();
  cluster.elect(n % 3);
  cluster.isolated.add((n + 1) % 3);
};

describe('a lease that nobody renews', () => {
  it.each([
    ['leadership transfers', 8500, transfer],
    ['elections within the grace period', 1000, transfer],
    ['an election at every tick', tickMs, transfer],
    ['restarts of the leader', 2000, restartLeader],
  ])('expires within the TTL and one grace period under %s', async (_, periodMs, fault) => {
    const ms = await lifetime(3, periodMs, fault);
    expect(ms).toBeGreaterThan(ttl);
    expect(ms).toBeLessThanOrEqual(ttl + graceMs + 2 * roundingMs);
  });

  it.each([
    ['rolling restarts', 2000, rollingRestart],
    ['replacements of members', 2000, replaceMember],
    ['leaders that were partitioned', 2000, leadAfterPartition],
  ])('expires under %s', async (_, periodMs, fault) => {
    const ms = await lifetime(3, periodMs, fault);
    expect(ms).toBeGreaterThan(ttl);
    expect(ms).toBeLessThanOrEqual(ttl + graceMs + 2000);
  });

  it('expires although the only member keeps restarting, even after snapshots', async () => {
    const ms = await lifetime(1, 1500, (cluster, n) =>
      n % 2 === 0 ? restartLeader(cluster, n) : cluster.takeSnapshot(0),
    );
    expect(ms).toBeGreaterThan(ttl);
    expect(ms).toBeLessThan(2 * ttl);
  });

  it('gains at most 5 s from a restart of all members', async () => {
    const cluster = new LeaseCluster(3);
    const lease = cluster.append({ type: 'open', ttl: 100_000 });
    const ms = await timeUntil(
      cluster,
      () => !cluster.state.sessions.has(lease),
      60_000,
      () => {
        for (const id of [0, 1, 2]) cluster.restart(id);
        cluster.elect(1);
      },
    );
    expect(ms).toBeLessThanOrEqual(105_000 + 2 * roundingMs);
  });
});

describe('a live holder', () => {
  it('keeps its lease through an outage that is longer than the TTL', async () => {
    const cluster = new LeaseCluster(3);
    const lease = cluster.append({ type: 'open', ttl });
    await cluster.advance(ttl / 3);
    cluster.elect(undefined);
    await cluster.advance(4 * ttl);
    cluster.elect(1);
    await cluster.advance((2 * ttl) / 3);
    expect(cluster.state.sessions.has(lease)).toBe(true);
  });

  it('has a grace period to reach a new leader, even if the old one failed unnoticed', async () => {
    const cluster = new LeaseCluster(3);
    const lease = cluster.append({ type: 'open', ttl });
    await cluster.advance(ttl);
    cluster.elect(1);
    await cluster.advance(graceMs);
    expect(cluster.state.sessions.has(lease)).toBe(true);
  });

  it('causes no checkpoints under a stable leader', async () => {
    const cluster = new LeaseCluster(3);
    await cluster.advance(10_000);
    const lease = cluster.append({ type: 'open', ttl: 10_000 });
    for (let i = 0; i < 10; i += 1) {
      await cluster.advance(3400);
      cluster.append({ type: 'renew', sessions: [lease] });
    }
    expect(cluster.log).toHaveLength(11);
  });
});

it.each([
  ['elections', transfer],
  ['rolling restarts', rollingRestart],
  ['replacements of members', replaceMember],
])('an ended session is forgotten on time under %s', async (_, fault) => {
  const cluster = new LeaseCluster(3);
  const session = cluster.append({ type: 'open', ttl });
  cluster.append({ type: 'close', session });
  const ms = await timeUntil(cluster, () => !cluster.state.ended.has(session), 5000, fault);
  expect(ms).toBeGreaterThan(endedRetentionMs);
  expect(ms).toBeLessThan(1.1 * endedRetentionMs);
});

it('no sequence of faults expires a lease early', async () => {
  const faults = [transfer, restartLeader, replaceMember, rollingRestart, leadAfterPartition];
  const step = fc.record({
    fault: fc.constantFrom(...faults),
    n: fc.nat(2),
    renewed: fc.nat(5),
    ticks: fc.nat(20),
  });
  const property = fc.property(fc.array(step, { minLength: 15 }), async (steps) => {
    const cluster = new LeaseCluster(3);
    const leases = [1000, 2500, 6000].map((ms) => ({
      id: cluster.append({ type: 'open', ttl: ms }),
      ms,
      at: 0,
    }));
    for (const { fault, n, renewed, ticks } of steps) {
      cluster.isolated.clear();
      fault(cluster, n);
      const lease = leases[renewed];
      if (lease !== undefined && cluster.state.sessions.has(lease.id)) {
        cluster.append({ type: 'renew', sessions: [lease.id] });
        lease.at = cluster.nowMs;
      }
      for (let tick = 0; tick < ticks; tick += 1) {
        await cluster.advance(tickMs);
        const { sessions } = cluster.state;
        if (leases.some(({ id, ms, at }) => !sessions.has(id) && cluster.nowMs - at <= ms)) return false;
      }
    }
    return true;
  });
  await fc.assert(property, { seed: 56, numRuns: 50 });
});
