import { describe, expect, it } from 'vitest';
import { type Run } from '../../../trace/test/synod.js';
import { selfcheck } from './selfcheck.js';

const mutants = (...args: string[]): Promise<Run> => selfcheck(['mutants', ...args]);

describe('npm run selfcheck -- mutants', () => {
  it('reports which check killed each mutant, and the totals', async () => {
    const { status, stdout, stderr } = await mutants('--only', 'Paxos!Send');
    expect(stderr).toBe('');
    expect(stdout).toMatch(
      /^Paxos!Send:including\(s\.msgs,m\)→what was there {2}msgs' = msgs \\cup \{m\} {2}packages\/paxos\/src\/Send\.ts:\d+$/m,
    );
    expect(stdout).toMatch(/^ {2}MCPaxosOne: step Phase1a\(0\) only in the TypeScript code after 0 steps$/m);
    expect(stdout).toMatch(/^MCPaxosOne, step {2,}2$/m);
    expect(stdout).toMatch(/^2 mutants, 0 not killed, in \d+ s$/m);
    expect(status).toBe(0);
  });

  it('prints the result as JSON', async () => {
    const { status, stdout } = await mutants('--only', 'Consensus!Inv:s.chosen.size<=→', '--json');
    const result = JSON.parse(stdout) as { mutants: { id: string; outcome: { type: string } }[] };
    expect(result).toMatchObject({ format: 1, exitCode: 0, unknown: [] });
    expect(result.mutants.map(({ id, outcome }) => `${id} ${outcome.type}`)).toEqual([
      'Consensus!Inv:s.chosen.size<=→< caught',
      'Consensus!Inv:s.chosen.size<=→>= caught',
    ]);
    expect(status).toBe(0);
  });

  it('lists the mutants without running them', async () => {
    const { status, stdout } = await mutants('--list');
    const lines = stdout.trim().split('\n');
    expect(lines.length).toBeGreaterThan(500);
    expect(lines).toContainEqual(
      expect.stringMatching(
        /^Paxos!Phase2b:m\.bal>=→> {2}change comparison {2}packages\/paxos\/src\/Phase2b\.ts:\d+$/,
      ),
    );
    expect(status).toBe(0);
  });

  it('lists each mutant once if several filters match it', async () => {
    const { stdout } = await mutants('--list', '--only', 'Paxos!Send', 'Log!Init', '--only', 'Paxos!Send:');
    const names = stdout
      .trim()
      .split('\n')
      .map((line) => line.replace(/:.*/, ''));
    expect(names).toEqual(['Paxos!Send', 'Paxos!Send', 'Log!Init']);
  });

  it('rejects a filter that matches no id', async () => {
    const { status, stdout, stderr } = await mutants('--only', 'Send', 'Phase3');
    expect([status, stdout]).toEqual([2, '']);
    expect(stderr).toBe(
      `synod: no mutant ID contains "Phase3"; run "npm run selfcheck -- mutants --list" for a list\n`,
    );
  });
});
