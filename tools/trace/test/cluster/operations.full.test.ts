// @module-tag systemd
import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { memberConfiguration, readServerConfiguration } from '@synod/services/internal';
import { describe, expect, it, onTestFinished } from 'vitest';
import { root } from '../synod.js';
import { actualTranscript, expectedTranscript, parseSections, startMachines } from './operations.js';

const pages = ['docs/store/operations.md', 'docs/store/recovery.md', 'docs/store/upgrading.md'];

/** Each section starts with three healthy members and fresh data directories. */
describe.each(pages)('the commands in %s work as documented', (page) => {
  const sections = parseSections(readFileSync(join(root, page), 'utf8'));

  it.each(sections.map(({ heading, steps }) => [heading, steps] as const))('%s', async (_, steps) => {
    const cluster = await startMachines();
    for (const step of steps) {
      const result = await cluster.run(step);
      expect(actualTranscript(step, result)).toEqual(expectedTranscript(step));
    }
  });
});

describe('the files in deploy/', () => {
  const deploy = join(root, 'deploy');
  const hasSystemd = spawnSync('systemd-analyze', ['--version']).status === 0;

  it.skipIf(!hasSystemd)('include a unit that systemd accepts', () => {
    const dir = mkdtempSync(join(tmpdir(), 'synod-unit-'));
    onTestFinished(() => rmSync(dir, { recursive: true }));
    copyFileSync(join(deploy, 'synod.service'), join(dir, 'synod.service'));
    const { status, stderr } = spawnSync(
      'systemd-analyze',
      ['verify', '--man=no', join(dir, 'synod.service')],
      {
        encoding: 'utf8',
      },
    );
    expect([status, stderr]).toEqual([0, '']);
  });

  it('include a unit that restarts a member killed by an early reload', () => {
    expect(readFileSync(join(deploy, 'synod.service'), 'utf8')).toMatch(/^RestartForceExitStatus=SIGHUP$/m);
  });

  it('include a unit that finds synod on the PATH, wherever npm has linked it', () => {
    const unit = readFileSync(join(deploy, 'synod.service'), 'utf8');
    const [, env = '', ...command] = /^ExecStart=(\S+) (\S+) (\S+)/m.exec(unit) ?? [];
    expect(command).toEqual(['synod', 'serve']);
    const dir = mkdtempSync(join(tmpdir(), 'synod-path-'));
    onTestFinished(() => rmSync(dir, { recursive: true }));
    symlinkSync(join(root, 'synod'), join(dir, 'synod'));
    const PATH = `${dir}:${process.env['PATH']}`;
    const { stdout } = spawnSync(env, [...command, '--help'], {
      encoding: 'utf8',
      env: { ...process.env, PATH },
    });
    expect(stdout).toContain('synod serve');
  });

  it('use the same health check in the Containerfile and the compose file', () => {
    const check = /\["(?:CMD", ")?(node", "-e", "[^"]+)"\]/;
    const [image, compose] = ['Containerfile', 'compose.yaml'].map(
      (file) => check.exec(readFileSync(join(deploy, file), 'utf8'))?.[1],
    );
    expect(image).toMatch(/health/);
    expect(compose).toBe(image);
  });

  it('give each container the certificates that its configuration names, and not the key of the CA', () => {
    const dir = mkdtempSync(join(tmpdir(), 'synod-tls-'));
    onTestFinished(() => rmSync(dir, { recursive: true }));
    copyFileSync(join(deploy, 'certificates.sh'), join(dir, 'certificates.sh'));
    expect(spawnSync('sh', [join(dir, 'certificates.sh')]).status).toBe(0);
    const configuration = readServerConfiguration(join(deploy, 'synod.json'));
    const compose = readFileSync(join(deploy, 'compose.yaml'), 'utf8');
    for (const service of compose.split('hostname: ').slice(1)) {
      const mounts = Array.from(service.matchAll(/- \.\/(tls\/\S+?):(\S+):ro/g));
      const { tls } = memberConfiguration(configuration, service.slice(0, 2));
      expect(mounts.map(([, , target]) => target)).toEqual(
        expect.arrayContaining([tls?.ca, tls?.cert, tls?.key]),
      );
      for (const [, source = ''] of mounts)
        expect(readFileSync(join(dir, source), 'utf8')).toContain('BEGIN');
    }
    expect(compose).not.toContain('ca.key');
  });

  it('include a configuration that matches the host name of each container', () => {
    const configuration = readServerConfiguration(join(deploy, 'synod.json'));
    const compose = readFileSync(join(deploy, 'compose.yaml'), 'utf8');
    const hosts = Array.from(compose.matchAll(/hostname: (\w+)/g), ([, host = '']) => host);
    const addresses = hosts.map((host) => memberConfiguration(configuration, host).members[host]);
    expect(addresses).toEqual(['a1:7501', 'a2:7501', 'a3:7501']);
  });
});
