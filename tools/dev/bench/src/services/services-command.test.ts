import { expect, test } from 'vitest';
import { loadRow, protocolRow } from '../log/log-table.js';
import type { LoadFigures } from '../log/measure-load.js';
import { changesText, longestAt } from './measure-changes.js';
import { longestWithin, snapshotText } from './measure-snapshot.js';
import { serviceGoals } from './services-command.js';

test('puts and reads have goals of their own, and a snapshot may stop nobody for long', () => {
  const runs = (commandsASecond: number): readonly LoadFigures[] => [
    { commandsASecond, median: 1, late: 2, servers: 9, clients: 5 },
  ];
  const isMet = (operation: 'put' | 'get', clients: number, own: number): unknown => {
    const of = (name: 'synod' | 'etcd', count: number) =>
      ({ name, outages: [], loads: new Map([['x', runs(count)]]) }) as const;
    return loadRow({ name: 'x', clients, operation }, serviceGoals, of('synod', own), of('etcd', 100)).met;
  };
  expect([isMet('put', 1, 80), isMet('put', 1, 79)]).toEqual([true, false]);
  expect([isMet('put', 16, 150), isMet('put', 16, 149)]).toEqual([true, false]);
  expect([isMet('put', 256, 200), isMet('put', 64, 199)]).toEqual([true, false]);
  expect([isMet('get', 1, 200), isMet('get', 256, 199)]).toEqual([true, false]);
  const before = { get: 30, put: 40, stop: 60, work: 60, client: 70 };
  const met = (during: Partial<typeof before>): boolean =>
    snapshotText({ keys: 1000, seconds: 2, before, during: { ...before, ...during } }).met;
  expect([met({ get: 50, put: 50 }), met({ get: 51 }), met({ put: 51 })]).toEqual([true, false, false]);
});

test("through etcd's protocol, 16 clients and more should get as much as from etcd, whatever it costs", () => {
  const of = (commandsASecond: number, servers: number) => {
    const loads = new Map([['x', [{ commandsASecond, median: 1, late: 2, servers, clients: 5 }]]]);
    return { name: 'etcd', outages: [], loads } as const;
  };
  const row = (clients: number, own: number) => protocolRow({ name: 'x', clients }, of(own, 20), of(100, 10));
  expect([row(16, 100).met, row(16, 99).met, row(1, 50).met]).toEqual([true, false, undefined]);
  expect(row(16, 100).cells.slice(0, 5)).toEqual(["x, etcd's protocol", '100', '100', '1.00', '1']);
});

test('stops are told apart from the work in them, and from those before the snapshot', () => {
  const took = (what: string, begun: number, time: number, work = 0) =>
    ({ what, begun, time, work }) as const;
  const requests = [took('get', 1, 5), took('get', 9, 99), took('put', 2, 7), took('stop', 3, 8, 8)];
  const stops = [took('stop', 1, 40, 2), took('stop', 2, 12, 9), took('stop', 9, 99, 99)];
  expect(longestWithin(requests, stops, 1, 9)).toEqual({ get: 5, put: 7, stop: 40, work: 9, client: 8 });
});

test('a write counts that waited when the leader stopped, or began soon after it', () => {
  const took = (begun: number, answered: number) => ({ begun, answered });
  const writes = [took(0, 999), took(990, 1020), took(1400, 1440), took(1500, 1999)];
  expect(longestAt(1000, writes)).toBe(40);
  expect(changesText({ stopped: [20, 40, 300], paused: [600] })).toEqual({
    met: true,
    text: 'When the leader is told to stop, the slowest write takes 40 ms (20–300); when it stands still, 600 ms (600–600). Wanted: under 100 ms and under 1000 ms, met.',
  });
  expect(changesText({ stopped: [100], paused: [600] }).met).toBe(false);
  expect(changesText({ stopped: [99], paused: [1000] }).met).toBe(false);
});
