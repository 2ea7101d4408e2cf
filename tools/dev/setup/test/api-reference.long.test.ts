import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { recommendedEntryPoints } from '../packages.mjs';
import { root, run } from './run.js';

it('the API reference covers the recommended entry points, without their deprecated exports', async () => {
  const dir = mkdtempSync(join(tmpdir(), 'synod-api-docs-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const { status, output } = await run(process.execPath, [join(root, 'tools/dev/setup/docs.mjs'), dir]);
  expect(status, output).toBe(0);
  expect(readdirSync(join(dir, 'modules')).toSorted()).toEqual(
    recommendedEntryPoints.map((name) => `${name.replaceAll('/', '_')}.html`).toSorted(),
  );
  const conformance = readFileSync(join(dir, 'modules/synod_conformance.html'), 'utf8');
  expect(conformance).toContain('.openSpecification.html');
  expect(conformance).not.toContain('.CertifiedSource.html');
  expect(readFileSync(join(dir, 'functions/synod_explorer.checkModel.html'), 'utf8')).toContain('liveness');
});
