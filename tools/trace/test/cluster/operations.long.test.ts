import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { memberConfiguration, readServerConfiguration } from '@synod/services';
import { describe, expect, it, onTestFinished } from 'vitest';
import { root } from '../synod.js';
import { asPromised, asShown, machines, partsOf } from './operations.js';

const page = 'docs/operations.md';

/** Each part begins with three members that are well, and has their folders for itself. */
describe(`the commands of ${page} do what it says`, () => {
  const parts = partsOf(readFileSync(join(root, page), 'utf8'));

  it.each(parts.map(({ heading, steps }) => [heading, steps] as const))('%s', async (_, steps) => {
    const all = await machines();
    onTestFinished(() => all.stop());
    for (const step of steps) {
      const done = await all.run(step);
      expect(asShown(step, done)).toEqual(asPromised(step));
    }
  });
});

describe('the files in deploy/', () => {
  const deploy = join(root, 'deploy');
  const there = spawnSync('systemd-analyze', ['--version']).status === 0;

  it.skipIf(!there)('have a unit that systemd accepts', () => {
    const folder = mkdtempSync(join(tmpdir(), 'synod-unit-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    copyFileSync(join(deploy, 'synod.service'), join(folder, 'synod.service'));
    const { status, stderr } = spawnSync(
      'systemd-analyze',
      ['verify', '--man=no', join(folder, 'synod.service')],
      {
        encoding: 'utf8',
      },
    );
    expect([status, stderr]).toEqual([0, '']);
  });

  it('start the program wherever npm has linked it', () => {
    const unit = readFileSync(join(deploy, 'synod.service'), 'utf8');
    const [, env = '', ...command] = /^ExecStart=(\S+) (\S+) (\S+)/m.exec(unit) ?? [];
    expect(command).toEqual(['synod', 'serve']);
    const folder = mkdtempSync(join(tmpdir(), 'synod-path-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    symlinkSync(join(root, 'synod'), join(folder, 'synod'));
    const PATH = `${folder}:${process.env['PATH']}`;
    const { stdout } = spawnSync(env, [...command, '--help'], {
      encoding: 'utf8',
      env: { ...process.env, PATH },
    });
    expect(stdout).toContain('synod serve');
  });

  it('have the same check of health for an image that lacks it', () => {
    const check = /\["(?:CMD", ")?(node", "-e", "[^"]+)"\]/;
    const [image, compose] = ['Containerfile', 'compose.yaml'].map(
      (file) => check.exec(readFileSync(join(deploy, file), 'utf8'))?.[1],
    );
    expect(image).toMatch(/health/);
    expect(compose).toBe(image);
  });

  it('have a configuration in which each container finds itself', () => {
    const configuration = readServerConfiguration(join(deploy, 'synod.json'));
    const compose = readFileSync(join(deploy, 'compose.yaml'), 'utf8');
    const hosts = Array.from(compose.matchAll(/hostname: (\w+)/g), ([, host = '']) => host);
    const addresses = hosts.map((host) => memberConfiguration(configuration, host).members[host]);
    expect(addresses).toEqual(['a1:7501', 'a2:7501', 'a3:7501']);
  });
});
