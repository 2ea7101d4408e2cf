import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';

const program = resolve(import.meta.dirname, '../../dist/bench-main.js');

test('benchmarks the store with TLS and a snapshot, and leaves no files behind', () => {
  const dir = mkdtempSync(join(tmpdir(), 'synod-bench-test-'));
  try {
    const json = join(dir, 'result.json');
    // Measure for two seconds, because a busy machine might not complete any request in one.
    const shortRun = [
      '--clients',
      '2',
      '--runs',
      '1',
      '--seconds',
      '2',
      '--warm-up',
      '1',
      '--keys',
      '500',
      '--stops',
      '1',
    ];
    const { status, stdout, stderr } = spawnSync(
      process.execPath,
      [program, 'services', '--no-etcd', ...shortRun, '--folder', dir, '--json', json],
      { encoding: 'utf8' },
    );
    // Whether the goals are met depends on the machine.
    expect([0, 1], stderr).toContain(status);
    expect(stdout).toContain('Maximum, with 500 keys');
    const { runs, snapshot, tls } = JSON.parse(readFileSync(json, 'utf8'));
    expect(Object.keys(runs[0].loads)).toEqual(['2, put', '2, get']);
    expect(runs[0].loads['2, get'][0].opsPerSecond).toBeGreaterThan(1);
    expect(snapshot.during.get).toBeGreaterThan(0);
    expect(tls).toBe(true);
    expect(readdirSync(dir)).toEqual(['result.json']);
  } finally {
    rmSync(dir, { recursive: true, force: true });
  }
});
