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
    expect(stdout).toContain(' refusals    25,378 steps that are not allowed were asked for and refused\n');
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
    expect(stdout).toContain('(100 %)');
    expect(status).toBe(0);
  });

  it.each([
    [['--model', 'MCPaxosTiny'], 'name the program to test after --, or give --roles'],
    [['--model', 'MCPaxosTiny', '--roles', '--', 'true'], 'give either a program or --roles, not both'],
    [['--roles'], '--roles needs a model of Paxos, such as --model MCPaxosTiny'],
    [['--roles', '--graph', 'x'], '--roles needs a model of Paxos'],
    [
      ['--model', 'MCVoting', '--roles'],
      'the roles are those of Paxos and MultiPaxosLeader, and MCVoting is a model of Voting',
    ],
    [['--model', 'MCPaxosTiny', '--roles', '--timeout', '1'], '--timeout is for a program'],
    [['--model', 'MCPaxosTiny', '--restart', '--', 'true'], '--restart is for --roles'],
  ])('rejects %j with a one-line error', async (options, message) => {
    const { status, stdout, stderr } = await drive(...options);
    expect([status, stdout]).toEqual([2, '']);
    expect(stderr).toContain(message);
    expect(stderr.trim().split('\n')).toHaveLength(1);
  });
});
