// @module-tag python
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { root, synod } from '../synod.js';

const page = readFileSync(join(root, 'docs/reference/trace-format.md'), 'utf8');
const blocks = (kind: string): readonly string[] =>
  Array.from(page.matchAll(new RegExp(`^\`\`\`${kind}\\n([^]*?)^\`\`\`$`, 'gm')), ([, text = '']) => text);

const dir = mkdtempSync(join(realpathSync(tmpdir()), 'synod-traces-'));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

/** Writes the page's code blocks of one kind to files, and returns their paths. */
function files(kind: string): readonly string[] {
  return blocks(kind).map((text, index) => {
    const file = join(dir, `${kind.replace(' ', '-')}-${index}`);
    writeFileSync(file, text);
    return file;
  });
}

describe('docs/reference/trace-format.md', () => {
  const good = [...files('ndjson'), ...files('json')];

  it.each(['graph', 'model'])('shows traces that conform with the %s engine', async (engine) => {
    expect(good.length).toBeGreaterThan(6);
    const { status, stdout, stderr } = await synod([
      'validate',
      ...good,
      '--model',
      'MCPaxosTiny',
      '--engine',
      engine,
    ]);
    expect([status, stderr]).toEqual([0, '']);
    expect(stdout.match(/ conforms$/gm)).toHaveLength(good.length);
  });

  it('shows invalid traces with their exact error messages', async () => {
    const messages = blocks('text');
    const wrong = files('ndjson wrong');
    expect(wrong).toHaveLength(messages.length);
    const { status, stderr } = await synod(['validate', ...wrong, '--model', 'MCPaxosTiny']);
    const expected = messages.map((message, index) => message.replace('run.ndjson', wrong[index] ?? ''));
    expect(status).toBe(2);
    for (const message of expected) expect(stderr).toContain(message);
  });

  it.skipIf(spawnSync('python3', ['--version']).status !== 0)(
    'shows a trace writer whose output conforms',
    async () => {
      const { status } = spawnSync('python3', ['-c', blocks('python')[0] ?? ''], { cwd: dir });
      expect(status).toBe(0);
      const logs = ['a1.ndjson', 'p0.ndjson'].map((log) => join(dir, log));
      const run = await synod(['validate', '--together', ...logs, '--model', 'MCPaxosTiny']);
      expect([run.status, run.stderr]).toEqual([0, '']);
    },
  );
});
