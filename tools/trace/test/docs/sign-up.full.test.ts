// @module-tag chromium
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buildSync } from 'esbuild';
import puppeteer, { type Browser, type Page } from 'puppeteer-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { root } from '../synod.js';

const browserPath = process.env['CHROMIUM'] ?? '/usr/bin/chromium';
const port = 8640;
const ids = ['a1', 'a2', 'a3'];

// CI installs the browser. Without it, the suite is reported as skipped.
describe.skipIf(!existsSync(browserPath))('the sign-up example, in a browser', () => {
  const scratch = mkdtempSync(join(tmpdir(), 'synod-sign-up-'));
  const processes = new Map<string, ChildProcess>();
  let browser: Browser;

  async function start(id: string): Promise<void> {
    const child = spawn(process.execPath, ['sign-up.mjs', id, `${port}`], {
      cwd: scratch,
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    processes.set(id, child);
    const [line] = await once(child.stdout, 'data');
    expect(String(line)).toBe(`${id}: http://${addressOf(id)}\n`);
  }

  async function kill(id: string): Promise<void> {
    const child = processes.get(id);
    if (child === undefined || child.signalCode !== null) return;
    child.kill('SIGKILL');
    await once(child, 'exit');
  }

  const addressOf = (id: string): string => `127.0.0.1:${port + 11 + ids.indexOf(id)}`;

  async function open(id: string): Promise<Page> {
    const page = await browser.newPage();
    await page.goto(`http://${addressOf(id)}/`);
    return page;
  }

  async function signUp(page: Page, name: string, person: string): Promise<string> {
    // Background pages do not render, so anything that waits for rendering would hang.
    await page.$eval('[name=name]', (input, text) => ((input as HTMLInputElement).value = text), name);
    await page.$eval('[name=person]', (input, text) => ((input as HTMLInputElement).value = text), person);
    await page.$eval('button', (button) => button.click());
    const answer = await page.waitForFunction(
      () => {
        const text = document.querySelector('output')?.textContent ?? '';
        return text === '' || text.startsWith('One moment') ? undefined : text;
      },
      { polling: 'mutation' },
    );
    return (await answer.jsonValue()) ?? '';
  }

  beforeAll(async () => {
    const example = join(root, 'examples/sign-up');
    buildSync({
      entryPoints: [join(example, 'sign-up.mts')],
      outfile: join(scratch, 'sign-up.mjs'),
      bundle: true,
      format: 'esm',
      platform: 'node',
      alias: { 'synod/services': join(root, 'packages/cluster/services/dist/index.js') },
      banner: {
        js: "import { createRequire } from 'node:module'; const require = createRequire(import.meta.url);",
      },
    });
    copyFileSync(join(example, 'page.html'), join(scratch, 'page.html'));
    await Promise.all(ids.map(start));
    browser = await puppeteer.launch({ executablePath: browserPath, args: ['--no-sandbox'] });
  });

  afterAll(async () => {
    await browser.close();
    await Promise.all(ids.map(kill));
    rmSync(scratch, { recursive: true });
  });

  it('gives a name to exactly one of two concurrent requests', async () => {
    const [first, second] = await Promise.all([open('a1'), open('a2')]);
    const answers = await Promise.all([
      signUp(first, 'Ada', 'one@example.org'),
      signUp(second, 'ada', 'other@example.org'),
    ]);
    expect(answers.filter((answer) => answer.endsWith('is yours.'))).toHaveLength(1);
    expect(answers.filter((answer) => answer.endsWith('is already taken.'))).toHaveLength(1);
  });

  it('stays available when any one process is killed', async () => {
    const pages = await Promise.all(ids.map(open));
    for (const id of ids) {
      await kill(id);
      for (const [index, page] of pages.entries()) {
        const name = `${id} gone ${index}`;
        expect(await signUp(page, name, 'me@example.org')).toBe(`${name} is yours.`);
      }
      await start(id);
    }
    // The last process to restart has caught up.
    await kill('a1');
    expect(await signUp(pages[2] as Page, 'a3 gone 0', 'other@example.org')).toContain('is already taken');
  });
});
