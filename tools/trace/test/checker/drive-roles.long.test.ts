import { describe, expect, it } from 'vitest';
import { type Run, synod } from '../synod.js';

async function drive(...options: readonly string[]): Promise<Run> {
  return await synod(['drive', ...options]);
}

describe('synod drive --roles', () => {
  it('visits every state of MCPaxosTiny and rejects all disabled steps', async () => {
    // `npm run trials` covers every transition.
    const { status, stdout, stderr } = await drive('--model', 'MCPaxosTiny', '--roles', '--cover', 'states');
    expect(stderr).toBe('');
    expect(stdout).toMatch(/^Paxos \(MCPaxosTiny\): conforms\n/);
    expect(stdout).toContain(' rejected    25,378 disabled actions, as expected\n');
    expect(status).toBe(0);
  });

  it('takes random steps with crashes and restarts, and prints JSON', async () => {
    const randomOptions = ['--random', '20', '--seed', '3', '--length', '30', '--json'];
    const { status, stdout } = await drive(
      '--model',
      'MCPaxosTiny',
      '--roles',
      '--restart',
      ...randomOptions,
    );
    const report: unknown = JSON.parse(stdout);
    expect(report).toMatchObject({ verdict: 'conforms', behaviours: 20, steps: 600, seed: 3 });
    expect(status).toBe(0);
  });

  it('covers a model with one acceptor', async () => {
    const { status, stdout } = await drive('--model', 'MCPaxosOne', '--roles', '--restart');
    expect(stdout).toContain('(100%)');
    expect(status).toBe(0);
  });

  it.each([
    [['--model', 'MCPaxosTiny'], 'specify the program to test after --, or use --roles'],
    [['--model', 'MCPaxosTiny', '--roles', '--', 'true'], 'specify either a program or --roles, not both'],
    [['--roles'], '--roles requires a Paxos model, such as --model MCPaxosTiny'],
    [['--roles', '--graph', 'x'], '--roles requires a Paxos model'],
    [
      ['--model', 'MCVoting', '--roles'],
      '--roles supports only Paxos and MultiPaxosLeader, but MCVoting is a model of Voting',
    ],
    [['--model', 'MCPaxosTiny', '--roles', '--timeout', '1'], '--timeout cannot be used with --roles'],
    [['--model', 'MCPaxosTiny', '--restart', '--', 'true'], '--restart requires --roles'],
  ])('rejects %j with a one-line error', async (options, message) => {
    const { status, stdout, stderr } = await drive(...options);
    expect([status, stdout]).toEqual([2, '']);
    expect(stderr).toContain(message);
    expect(stderr.trim().split('\n')).toHaveLength(1);
  });
});
