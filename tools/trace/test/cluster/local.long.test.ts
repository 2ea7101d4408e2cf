import {
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { synod } from '../synod.js';
import { run, start } from './nodes.js';

describe('synod cluster', () => {
  it('runs one instance, prints its steps, and exits', async () => {
    const { status, stdout, stderr } = await run('cluster', '--propose', 'A,B');
    expect([status, stderr]).toEqual([0, '']);
    expect(stdout).toContain('a client proposes "A" at a1\n');
    expect(stdout).toMatch(/^a\d promises ballot \d+ to a\d$/m);
    expect(stdout).toMatch(/^a\d asks for votes for "[AB]" in ballot \d+$/m);
    expect(stdout).toMatch(/\nall 3 nodes say that "[AB]" is chosen\n$/);
  });

  it('kills nodes at various crash points, and validates their traces against Paxos.tla', async () => {
    const data = join(mkdtempSync(join(realpathSync(tmpdir()), 'synod-test-')), 'data');
    const { status, stdout } = await run('cluster', '--rounds', '3', '--seed', '5', '--data', data);
    expect(stdout).toMatch(/^3 rounds, seed 5: as it must be\n/);
    expect(stdout).toMatch(/kill -9 {3}[1-9]/);
    expect(stdout).toContain('3 of 3 instances conform to Paxos.tla');
    expect(status).toBe(0);
    const [merged = ''] = readdirSync(join(data, 'merged'));
    const file = join(data, 'merged', merged);
    expect(readFileSync(file, 'utf8')).toContain('"order":"clock"');
    // The merged files are ordinary traces.
    expect((await synod(['validate', file, '--engine', 'model'])).status).toBe(0);
    rmSync(join(data, '..'), { recursive: true });
  });

  it('stops its nodes on SIGINT and removes its files', async () => {
    const { child, firstLine, exited } = start(['cluster', '--nodes', '1']);
    expect(await firstLine).toBe('a1: up. From another terminal:');
    child.kill('SIGINT');
    const { stdout } = await exited;
    const [, config = ''] = /--config (\S+)/.exec(stdout) ?? [];
    expect(config).toContain('cluster.json');
    expect(existsSync(config)).toBe(false);
  });

  it('reports the completed rounds when interrupted, and does not count the unfinished one as a failure', async () => {
    const data = mkdtempSync(join(realpathSync(tmpdir()), 'synod-test-'));
    const { child, exited } = start(['cluster', '--rounds', '500', '--seed', '5', '--data', data]);
    const second = join(data, 'traces', 'round-2');
    while (!existsSync(second)) await new Promise((resolve) => setTimeout(resolve, 10));
    child.kill('SIGINT');
    const { stdout } = await exited;
    expect(stdout).toMatch(
      /^(\d+) rounds, seed 5: as it must be\n[^]*\nstopped: \1 of 500 rounds were made, and nothing in them is wrong\.\n$/,
    );
    rmSync(data, { recursive: true });
  });

  it('does not overwrite files that it did not write', async () => {
    const data = mkdtempSync(join(realpathSync(tmpdir()), 'synod-test-'));
    const config = join(data, 'cluster.json');
    writeFileSync(config, '{"cluster":"parliament"}');
    const { status, stderr } = await synod(['cluster', '--propose', 'A', '--data', data]);
    expect([status, stderr]).toEqual([
      2,
      `synod: ${config} is there already, and synod cluster did not write it: give another folder with --data.\n`,
    ]);
    expect((await synod(['cluster', '--rounds', '1', '--data', data])).stderr).toBe(
      `synod: a test needs a folder that is new or empty, and cluster.json is in ${data}: give another one with --data.\n`,
    );
    expect(readFileSync(config, 'utf8')).toBe('{"cluster":"parliament"}');
    rmSync(data, { recursive: true });
  });

  it.each([
    [['--propose', 'A', '--rounds', '1'], 'give either --propose or --rounds'],
    [['--seed', '1'], '--seed is for --rounds'],
    [['--rounds', '0'], '--rounds must be at least 1'],
    [['--propose', 'A,,B'], 'a value of --propose is empty'],
    [['--nodes', '10'], 'it must be a whole number from 1 to 9.'],
    [['--data', '/dev/null/x', '--propose', 'A'], 'a cluster cannot keep its files in /dev/null/x'],
  ])('rejects %j with a one-line error', async (options, message) => {
    const { status, stdout, stderr } = await synod(['cluster', ...options]);
    expect([status, stdout]).toEqual([2, '']);
    expect(stderr).toContain(message);
    expect(stderr.trim().split('\n')).toHaveLength(1);
  });
});
