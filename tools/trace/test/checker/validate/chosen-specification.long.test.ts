import { describe, expect, it } from 'vitest';
import { createFixture } from './fixtures.js';

describe('selecting the specification for a trace', () => {
  const { write, validate } = createFixture();
  const phase1a = '{"action":"Phase1a","params":{"b":0}}';
  const headerFor = (spec: string, model: string): string => JSON.stringify({ trace: 1, spec, model });

  it.each([
    // MultiPaxosLeader extends MultiPaxos but allows fewer behaviours.
    [
      'a module that the model only extends',
      headerFor('MultiPaxos', 'MCMultiPaxosLeader'),
      [],
      /the trace is for MultiPaxos/,
    ],
    [
      'the module of another model',
      headerFor('Voting', 'MCPaxosTiny'),
      ['--follow', '--timeout', '60'],
      /the trace is for Voting/,
    ],
    [
      'Next as an action when its subactions have names',
      headerFor('Paxos', 'MCPaxosTiny'),
      ['--engine', 'graph'],
      /has no action Next/,
    ],
  ])('rejects a trace that names %s', async (_, header, options, message) => {
    const file = write('other.ndjson', [header, phase1a, '{"action":"Next"}']);
    const { status, stderr } = await validate([file, ...options]);
    expect([status, stderr]).toEqual([2, expect.stringMatching(message)]);
  });

  it("uses the TypeScript specification, with the trace's ballots, if the model is too large to have a bundled TLC export", async () => {
    const file = write('wide.ndjson', [
      headerFor('Paxos', 'MCPaxosSmall'),
      '{"action":"Phase1a","params":{"b":5}}',
    ]);
    const { status, stdout } = await validate([file]);
    expect([status, stdout]).toEqual([0, expect.stringContaining('model, ballots 0..5')]);
  });

  it('checks ReplicatedLog over a sliding window of slots with --engine window', async () => {
    const constants = { Acceptor: ['a1'], Quorum: [['a1']] };
    const header = { trace: 1, spec: 'ReplicatedLog', constants, order: 'clock', meta: { configuration: 1 } };
    const event = { process: 'a1', seq: 0, clock: { a1: 1 }, action: 'Phase1a', params: { b: 0 } };
    const file = write('log.ndjson', [JSON.stringify(header), JSON.stringify(event)]);
    const { status, stdout } = await validate([file, '--engine', 'window']);
    expect([status, stdout]).toEqual([0, expect.stringContaining('conforms')]);
  });
});
