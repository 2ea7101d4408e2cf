import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { freeAddress, markdownTable, temporaryDir, withGeneratedText } from '@synod/testing';
import { expect, it, onTestFinished } from 'vitest';
import { serveStore } from '../src/index.js';
import { createMetrics } from '../src/server/metrics.js';

const root = join(import.meta.dirname, '../../../..');
const reference = join(root, 'docs/reference/metrics.md');
const guides = ['docs/store/operations.md', 'docs/store/deploy-a-new-version.md'];

async function scrapeMember(): Promise<string> {
  const http = await freeAddress();
  const members = { a1: await freeAddress() };
  const options = { id: 'a1', cluster: 'test', members, http, data: temporaryDir(), etcd: '127.0.0.1:0' };
  const member = await serveStore(options, () => {});
  onTestFinished(() => member.stop());
  return (await fetch(`http://${http}/metrics`)).text();
}

it('the manual lists the metrics that a member serves, and no others (update it with vitest -u)', async () => {
  // One metric exists only with TLS.
  const withTls = createMetrics({ id: 'a1', tls: { ca: 'none', cert: 'none', key: 'none' } });
  const text = `${await scrapeMember()}\n${await withTls.text()}`;
  const metrics = new Map<string, readonly string[]>();
  for (const [, name = '', help = '', type = ''] of text.matchAll(/^# HELP (\w+) (.*)\n# TYPE \1 (\w+)/gm))
    metrics.set(name, [`\`${name}\``, type, help]);
  const rows = [...metrics.keys()].toSorted().map((name) => metrics.get(name) ?? []);
  const page = withGeneratedText(reference, markdownTable(['Metric', 'Type', 'Description'], rows));
  await expect(page).toMatchFileSnapshot(reference);

  const manual = [page, ...guides.map((guide) => readFileSync(join(root, guide), 'utf8'))].join('\n');
  expect(manual.match(/\bsynod_(?!state_NAME)[a-z_]+/g)?.filter((name) => !metrics.has(name))).toEqual([]);
});
