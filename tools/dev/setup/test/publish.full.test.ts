import { cpSync, mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { packageDirs, publishedPackages } from '../packages.mjs';
import { bin, root, run } from './run.js';

const dir = mkdtempSync(join(realpathSync(tmpdir()), 'synod-publish-'));
const slow = { timeout: 300_000 };

afterAll(() => rmSync(dir, { recursive: true, force: true }));

describe('the published packages', () => {
  const published = publishedPackages(root);

  it('depend on no unpublished package', () => {
    const names = new Set(published.map(({ manifest }) => manifest.name));
    const missing = published.flatMap(({ manifest: { name, dependencies = {} } }) =>
      Object.keys(dependencies)
        .filter((dependency) => dependency.startsWith('@synod/') && !names.has(dependency))
        .map((dependency) => `${name} needs ${dependency}`),
    );
    expect(missing).toEqual([]);
    expect(names).toContain('@synod/paxos');
    expect(names).not.toContain('@synod/setup');
  });
});

describe('the next release', () => {
  it('gives all packages one version', slow, async () => {
    const copy = join(dir, 'release');
    const manifests = packageDirs(root).map((name) => join(name, 'package.json'));
    for (const file of ['package.json', 'pnpm-workspace.yaml', '.changeset', ...manifests]) {
      mkdirSync(dirname(join(copy, file)), { recursive: true });
      cpSync(join(root, file), join(copy, file), { recursive: true });
    }
    const added = "---\n'@synod/tla': minor\n---\n\nA change that this test makes.\n";
    writeFileSync(join(copy, '.changeset', 'test.md'), added);
    const { status, output } = await run(bin('changeset'), ['version'], copy);
    expect(status, output).toBe(0);
    const released = publishedPackages(copy).map(({ manifest }) => manifest.version);
    expect(new Set(released).size).toBe(1);
    expect(released[0]).not.toBe(publishedPackages(root)[0]?.manifest.version);
  });
});
