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
    expect(stdout).toContain('a client proposes "A" to a1\n');
    expect(stdout).toMatch(/^a\d promised ballot \d+ to a\d$/m);
    expect(stdout).toMatch(/^a\d proposed "[AB]" in ballot \d+$/m);
    expect(stdout).toMatch(/\nall 3 nodes report that "[AB]" is chosen\n$/);
  });

  it('kills nodes at various crash points, and validates their traces against Paxos.tla', async () => {
    const data = join(mkdtempSync(join(realpathSync(tmpdir()), 'synod-test-')), 'data');
    const { status, stdout } = await run('cluster', '--rounds', '3', '--seed', '5', '--data', data);
    expect(stdout).toMatch(/^3 rounds, seed 5: passed\n/);
    expect(stdout).toMatch(/kill -9 +[1-9]/);
    expect(stdout).toContain('3 of 3 instances conform to Paxos.tla');
    expect(status).toBe(0);
    const [merged = ''] = readdirSync(join(data, 'merged'));
    const file = join(data, 'merged', merged);
    expect(readFileSync(file, 'utf8')).toContain('"order":"clock"');
    // The merged files are ordinary traces.
    expect((await synod(['validate', file])).status).toBe(0);
    // The decisions are checked too.
    writeFileSync(file, readFileSync(file, 'utf8').replace('"chosen":{"#contains":["', '$&not '));
    expect(await synod(['validate', file])).toMatchObject({
      status: 1,
      stdout: expect.stringContaining('chosen: the trace has'),
    });
    rmSync(join(data, '..'), { recursive: true });
  });

  it('reports a single round in the singular', async () => {
    const { stdout } = await run('cluster', '--rounds', '1', '--seed', '5');
    expect(stdout).toMatch(/^1 round, seed 5: passed\n[^]* 1 of 1 instance conforms to /);
  });

  it('stops its nodes on SIGINT and removes its files', async () => {
    const { child, firstLine, exited } = start(['cluster', '--nodes', '1']);
    expect(await firstLine).toBe('Started a1. From another terminal:');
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
      /^(\d+) rounds?, seed 5: passed\n[^]*\ninterrupted: \1 of 500 rounds completed, with no failures\.\n$/,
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
      `synod: ${config} already exists and was not written by synod cluster. Specify another directory with --data.\n`,
    ]);
    expect((await synod(['cluster', '--rounds', '1', '--data', data])).stderr).toBe(
      `synod: the test needs a new or empty directory, but ${data} contains cluster.json. Choose another with --data.\n`,
    );
    expect(readFileSync(config, 'utf8')).toBe('{"cluster":"parliament"}');
    rmSync(data, { recursive: true });
  });

  it.each([
    [['--propose', 'A', '--rounds', '1'], 'specify either --propose or --rounds'],
    [['--seed', '1'], '--seed requires --rounds'],
    [['--rounds', '0'], '--rounds must be at least 1'],
    [['--propose', 'A,,B'], '--propose contains an empty value'],
    [['--nodes', '10'], 'an integer from 1 to 9'],
    [['--data', '/dev/null/x', '--propose', 'A'], 'cannot use /dev/null/x as the data directory'],
  ])('rejects %j with a one-line error', async (options, message) => {
    const { status, stdout, stderr } = await synod(['cluster', ...options]);
    expect([status, stdout]).toEqual([2, '']);
    expect(stderr).toContain(message);
    expect(stderr.trim().split('\n')).toHaveLength(1);
  });
});
