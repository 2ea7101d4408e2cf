import { describe, expect, it } from 'vitest';
import { bench } from './bench.js';

describe('what a trace is checked against', () => {
  const { write, validate } = bench();
  const begun = '{"action":"Phase1a","params":{"b":0}}';
  const named = (spec: string, model: string): string => JSON.stringify({ trace: 1, spec, model });

  it.each([
    // MultiPaxosLeader extends MultiPaxos, and allows less.
    [
      'another module, though this one extends it',
      named('MultiPaxos', 'MCMultiPaxosLeader'),
      [],
      /is one of MultiPaxos/,
    ],
    [
      'the module of another model',
      named('Voting', 'MCPaxosTiny'),
      ['--follow', '--timeout', '60'],
      /is one of Voting/,
    ],
    [
      'Next, where its parts have names',
      named('Paxos', 'MCPaxosTiny'),
      ['--engine', 'graph'],
      /has no action Next/,
    ],
  ])('is not %s', async (_, header, options, message) => {
    const file = write('other.ndjson', [header, begun, '{"action":"Next"}']);
    const { status, stderr } = await validate([file, ...options]);
    expect([status, stderr]).toEqual([2, expect.stringMatching(message)]);
  });

  it('is the TypeScript where the model is too large to be kept: it has the ballots of the trace', async () => {
    const file = write('wide.ndjson', [
      named('Paxos', 'MCPaxosSmall'),
      '{"action":"Phase1a","params":{"b":5}}',
    ]);
    const { status, stdout } = await validate([file]);
    expect([status, stdout]).toEqual([0, expect.stringContaining('model, ballots 0..5')]);
  });

  it('are the rules of the replicated log, if that is wanted', async () => {
    const constants = { Acceptor: ['a1'], Quorum: [['a1']] };
    const header = { trace: 1, spec: 'ReplicatedLog', constants, order: 'clock', meta: { configuration: 1 } };
    const event = { process: 'a1', seq: 0, clock: { a1: 1 }, action: 'Phase1a', params: { b: 0 } };
    const file = write('log.ndjson', [JSON.stringify(header), JSON.stringify(event)]);
    const { status, stdout } = await validate([file, '--engine', 'window']);
    expect([status, stdout]).toEqual([0, expect.stringContaining('conforms')]);
  });
});
