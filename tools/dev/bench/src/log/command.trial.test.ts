import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';

const program = resolve(import.meta.dirname, '../../dist/bench-main.js');

test('benchmarks the log with real processes and leaves no files behind', () => {
  const dir = mkdtempSync(join(tmpdir(), 'synod-bench-test-'));
  try {
    const json = join(dir, 'result.json');
    // Measure for two seconds, because a busy machine might not complete any request in one.
    const shortRun = ['--clients', '3', '--runs', '1', '--seconds', '2', '--warm-up', '1'];
    const { status, stdout } = spawnSync(
      process.execPath,
      [program, 'log', '--no-etcd', ...shortRun, '--folder', dir, '--json', json],
      { encoding: 'utf8' },
    );
    // Whether the goals are met depends on the machine.
    expect([0, 1]).toContain(status);
    expect(stdout).toContain('Failover time:');
    const [run] = JSON.parse(readFileSync(json, 'utf8')).runs;
    expect(run.name).toBe('synod');
    expect(run.loads['3'][0].opsPerSecond).toBeGreaterThan(1);
    expect(run.outageSeconds[0]).toBeGreaterThan(0);
    expect(readdirSync(dir)).toEqual(['result.json']);
  } finally {
    rmSync(dir, { recursive: true, force: true });
  }
});
