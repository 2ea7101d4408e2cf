import type { LogInput } from '@synod/replica';
import { clusterOf } from '@synod/roles';
import { describe, expect, it } from 'vitest';
import {
  allFaults,
  type LogProtocol,
  type LogRun,
  logScheduleText,
  productionLogProtocol,
  readLogSchedule,
  readSchedule,
  replayLog,
  type SimulateLogOptions,
  shrinkLog,
  simulateLog,
} from '../../src/index.js';
import { noFaults } from '../../src/simulation/fault-rates.js';
import { expectConforms, nodes } from './scenario.js';

const run = (seed: number, options: Partial<SimulateLogOptions> = {}): LogRun =>
  simulateLog(seed, { cluster: clusterOf(nodes), faults: allFaults, ...options });

/** A seeded bug: the replica loses its votes on restart. */
const losesState: LogProtocol = {
  ...productionLogProtocol,
  readRecords(bytes) {
    const { records, rest } = productionLogProtocol.readRecords(bytes);
    return { records: records.filter(({ type }) => type !== 'vote'), rest };
  },
};

describe('simulateLog', () => {
  it('conforms to the specification, with all faults enabled and with none', () => {
    for (let seed = 1; seed <= 8; seed += 1) expectConforms(run(seed));
    const faultFree = run(1, { faults: noFaults, cluster: clusterOf([...nodes, 'n4', 'n5']) });
    expectConforms(faultFree);
    expect(faultFree.log.length).toBeGreaterThanOrEqual(5);
  });

  it('is deterministic, and replays from a schedule file', () => {
    const first = run(17);
    expect(run(17)).toEqual(first);
    const schedule = readLogSchedule(logScheduleText(first.schedule));
    expect(schedule).toEqual(first.schedule);
    expect(replayLog(schedule)).toEqual(first);
  });

  it('detects a replica that loses its votes, and shrinks the run', () => {
    const violatesDurability = ({ violations }: LogRun): boolean => violations[0]?.type === 'durability';
    let seed = 1;
    while (!violatesDurability(run(seed, { protocol: losesState }))) seed += 1;
    const candidate = run(seed, { protocol: losesState });
    const { run: short } = shrinkLog(candidate, violatesDurability, { protocol: losesState, replays: 300 });
    expect(short.violations[0]?.message).toMatch(/^n\d had (?:voted for|promised) .* but restarted with/);
    expect(short.schedule.moves.length).toBeLessThan(100);
  });
});

describe('the election liveness check', () => {
  const faults = new Set(['crash', 'slow-disk'] as const);
  const withInputs = (change: (input: LogInput) => readonly LogInput[]): LogProtocol => ({
    ...productionLogProtocol,
    openReplica(...args) {
      const opened = productionLogProtocol.openReplica(...args);
      const step = opened.replica.step.bind(opened.replica);
      opened.replica.step = (...inputs) => step(...inputs.flatMap(change));
      return opened;
    },
  });
  const messages = (protocol: LogProtocol): string =>
    Array.from({ length: 12 }, (_, seed) => run(seed, { faults, protocol }).violations[0]?.message).join(
      '\n',
    );

  it.each([3, 5])('passes with %i members', (size) => {
    const cluster = clusterOf([...nodes, 'n4', 'n5'].slice(0, size));
    for (let seed = 1; seed <= 25; seed += 1) expect(run(seed, { cluster, faults }).violations).toEqual([]);
  });

  it('reports members that start a ballot at every tick without a leader', () => {
    const eager = withInputs((input) => (input.type === 'tick' ? [input, { type: 'lead' }] : [input]));
    expect(messages(eager)).toMatch(/the election after the last fault took more than \d+ ballots/);
  });

  it('reports members whose timeouts expire late', () => {
    const late = withInputs((input) => [input.type === 'tick' ? { ...input, chance: 20 } : input]);
    expect(messages(late)).toMatch(/no leader was elected within \d+ ticks of the last fault/);
  });
});

describe('a log schedule', () => {
  const header = '{"schedule":1,"cluster":CLUSTER,"log":{"timing":{},"limits":{}}}\n'.replace(
    'CLUSTER',
    JSON.stringify(clusterOf(nodes)),
  );

  it.each([
    ['single-decree Paxos schedule: omit --log', header.replace(',"log":{"timing":{},"limits":{}}', '')],
    ['resend must be an integer >= 1, got 0.', header.replace('"timing":{}', '"timing":{"resend":0}')],
    ['unknown field log.limits.more', header.replace('"limits":{}', '"limits":{"more":1}')],
    ['line 2: move must be one of propose, read, tick, ', `${header}{"move":"query","node":"n1"}`],
    ['line 2: chance must be at least 0 and less than 1', `${header}{"move":"tick","node":"n1","chance":1}`],
    [
      'line 2: commands[0] must be a string, got 7.',
      `${header}{"move":"propose","node":"n1","commands":[7]}`,
    ],
  ])('is rejected with a reason: %s', (message, text) => {
    expect(() => readLogSchedule(text)).toThrow(message);
  });

  it('is rejected by readSchedule', () => {
    expect(() => readSchedule(header)).toThrow('replicated log schedule');
  });
});
