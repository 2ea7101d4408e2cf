/// <reference lib="dom" />
// @module-tag chromium
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { extname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { program } from '@synod/trace/internal';
import type { Page } from 'puppeteer-core';
import { Application, DocumentReflection, PageEvent } from 'typedoc';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { browsers, expectText, launch } from '../../../page/test/browsers.js';
import { recommendedEntryPoints } from '../packages.mjs';
import { configureParser } from '../site/markdown.js';
import { bin, type RunResult, root, run } from './run.js';

const dir = mkdtempSync(join(tmpdir(), 'synod-site-'));
const site = join(dir, 'site');
const slow = { timeout: 600_000 };
const [chromium] = browsers;

const build = (output: string): Promise<RunResult> =>
  run(bin('tsx'), [join(root, 'tools/dev/setup/site/main.ts'), output]);

beforeAll(async () => {
  const { status, output } = await build(site);
  if (status !== 0) throw new Error(output);
}, slow.timeout);
afterAll(() => rmSync(dir, { recursive: true }));

it('the build does not replace a directory that has other files', slow, async () => {
  writeFileSync(join(dir, 'notes.txt'), '');
  expect((await build(dir)).status).toBe(2);
  expect(readdirSync(dir)).toContain('notes.txt');
});

it('the site and the package document the same exports', slow, async () => {
  const assembled = await run(process.execPath, [join(root, 'tools/dev/setup/run.cjs'), 'assemble']);
  expect(assembled.status, assembled.output).toBe(0);
  expect(readdirSync(join(site, 'modules'))).toHaveLength(recommendedEntryPoints.length);
  const documented = recommendedEntryPoints.flatMap((entry) => {
    const html = readFileSync(join(site, `modules/${entry.replaceAll('/', '_')}.html`), 'utf8');
    const inSite = Array.from(
      html.matchAll(/class="tsd-member-summary-name">.*?<\/svg>(.*?)<\/(?:a|span)>/g),
      ([, name = '']) => name.replaceAll(/<.*?>/g, ''),
    );
    const page = join(root, 'dist/api-docs', `${entry.split('/').slice(1).join('-') || entry}.md`);
    const markdown = readFileSync(page, 'utf8');
    expect(markdown).not.toContain('@synod/');
    expect(new Set(markdown.match(/(?<=^## ).*/gm)), entry).toEqual(new Set(inSite));
    return inSite;
  });
  expect(documented).toContain('openSpecification');
  expect(documented).not.toContain('CertifiedSource');
  expect(readFileSync(join(site, 'functions/synod_explorer.checkModel.html'), 'utf8')).toContain('liveness');
});

it('the site has the help of every command', () => {
  const reference = (name: string): string => readFileSync(join(site, `docs/reference/${name}.html`), 'utf8');
  const synod = program(() => {}, true);
  const names = synod
    .createHelp()
    .visibleCommands(synod)
    .map((command) => command.name())
    .filter((name) => name !== 'help');
  expect(names.length).toBeGreaterThan(40);
  for (const name of names) expect(reference(`commands/${name}`)).toContain(`Usage: synod ${name}`);
  expect(reference('commands/kv')).toContain('Usage: synod kv put');
  expect(reference('commands')).not.toContain('Manual: ');
});

it('a listing shows the name of its file', () => {
  expect(readFileSync(join(site, 'docs/check/ci.html'), 'utf8')).toContain('>Seats.cfg</div><pre>');
});

it('TLA+ and placeholders stay text, in prose and in code', slow, async () => {
  const app = await Application.bootstrap(
    { readme: 'none', markdownItLoader: configureParser, logLevel: 'Error' },
    [],
  );
  const project = app.converter.convert([]);
  const text = 'A <<a>> and <FILE> and {{x}}.\n\n```tla\n<<b>>\n```';
  project.addChild(new DocumentReflection('page', project, [{ kind: 'text', text }], {}));
  let html = '';
  app.renderer.on(PageEvent.END, ({ contents = '' }) => {
    html += contents;
  });
  await app.generateDocs(project, join(dir, 'text'));
  expect(html).toContain('A &lt;&lt;a&gt;&gt; and &lt;FILE&gt; and {{x}}.');
  expect(html).toContain('&lt;&lt;b&gt;&gt;');
});

/** Serves the site on loopback under a path, and returns its URL. */
async function serve(): Promise<string> {
  const base = '/some/path/';
  const types: Record<string, string> = {
    '.html': 'text/html',
    '.css': 'text/css',
    '.js': 'text/javascript',
  };
  const server = createServer((request, response) => {
    const { pathname } = new URL(request.url ?? '', 'http://localhost');
    readFile(join(site, pathname.slice(base.length))).then(
      (bytes) =>
        response.writeHead(200, { 'content-type': types[extname(pathname)] ?? 'text/plain' }).end(bytes),
      () => response.writeHead(404).end(),
    );
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}${base}`;
}

async function follow(page: Page, selector: string): Promise<void> {
  await Promise.all([page.waitForNavigation(), page.locator(selector).click()]);
}

async function search(page: Page, query: string): Promise<void> {
  await page.waitForFunction(() => 'searchData' in window);
  await page.locator('#tsd-search-trigger').click();
  await page.keyboard.sendCharacter(query);
  // The index is unpacked in the background, and input before that is ignored.
  const hasResults = (): boolean => {
    if (document.querySelector('#tsd-search-results a') !== null) return true;
    document.querySelector('#tsd-search-input')?.dispatchEvent(new Event('input'));
    return false;
  };
  await page.waitForFunction(hasResults, { polling: 1000 });
}

it.skipIf(chromium.path === undefined).each([
  ['under a path of a server', serve],
  ['from disk', () => Promise.resolve(`${pathToFileURL(site).href}/`)],
])('%s, the sidebar, the search and the web UI work, and request nothing else', slow, async (_, locate) => {
  const base = await locate();
  const browser = await launch(chromium);
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  page.setDefaultTimeout(120_000);
  await page.setViewport({ width: 1300, height: 900 });
  const requests: string[] = [];
  const errors: string[] = [];
  page.on('request', (request) => requests.push(request.url()));
  page.on('pageerror', (error) => errors.push(String(error)));
  page.on('console', (message) => message.type() === 'error' && errors.push(message.text()));

  await page.goto(`${base}index.html`);
  for (const part of ['Learn', 'Check your system', 'Run the store', 'Reference'])
    await page.waitForSelector(`#tsd-nav-container ::-p-text(${part})`);
  await search(page, 'checkModel');
  await follow(page, '#tsd-search-results a');
  expect(page.url()).toBe(`${base}functions/synod_explorer.checkModel.html`);
  await search(page, '--save-trace:');
  await follow(page, '#tsd-search-results a');
  await expectText(page, '--save-trace');
  await follow(page, '#tsd-nav-container a[href$="ui.html"]::-p-text(Open the web UI)');
  await expectText(page, 'Scenarios');
  expect(page.url()).toContain(`${base}ui.html`);

  expect(requests.some((url) => url.startsWith(`${base}assets/search.js`))).toBe(true);
  expect(requests.filter((url) => !url.startsWith(base) && !/^(?:data|blob):/.test(url))).toEqual([]);
  // From disk, the browser refuses TypeDoc's file of icons, and a script supplies them instead.
  expect(errors.filter((error) => !/^Unsafe attempt to load URL file:\S*icons\.svg/.test(error))).toEqual([]);
});

it.skipIf(chromium.path === undefined)(
  'the site looks like the web UI, and its tables fit a phone',
  slow,
  async () => {
    const browser = await launch(chromium);
    onTestFinished(() => browser.close());
    const page = await browser.newPage();
    page.setDefaultTimeout(120_000);
    const visit = (path: string): Promise<unknown> => page.goto(pathToFileURL(join(site, path)).href);
    const styleOf = (selector: string): Promise<Record<string, string>> =>
      page.$eval(selector, (element) => {
        const { color, backgroundColor, font } = getComputedStyle(element);
        return { color, backgroundColor, font };
      });

    await visit('ui.html');
    await page.emulateMediaFeatures([{ name: 'prefers-color-scheme', value: 'light' }]);
    const light = await styleOf('body');
    await page.emulateMediaFeatures([{ name: 'prefers-color-scheme', value: 'dark' }]);
    const dark = await styleOf('body');
    expect(dark).not.toEqual(light);

    await visit('specs/Consensus.tla.html');
    expect(await styleOf('body')).toEqual(dark);
    await page.select('header #tsd-theme', 'light');
    expect(await styleOf('body')).toEqual(light);
    expect(await page.$('header .title svg')).not.toBeNull();
    expect(await page.$('.settings')).toBeNull();
    const listing = await page.$eval('.tla', ({ textContent }) => textContent);
    expect(listing.trim()).toBe(readFileSync(join(root, 'specs/Consensus.tla'), 'utf8').trim());
    expect((await styleOf('.tla .keyword'))['color']).not.toBe(light['color']);

    await page.setViewport({ width: 375, height: 800 });
    for (const path of ['docs/reference/remarks.html', 'docs/reference/verdicts.html', 'docs/index.html']) {
      await visit(path);
      await page.waitForSelector('td', { visible: true });
      const rightEdges = await page.$$eval('td, td code', (cells) =>
        cells.map((cell) => cell.getBoundingClientRect().right),
      );
      expect(Math.max(...rightEdges), path).toBeLessThanOrEqual(375);
    }
    const label = await page.$eval('td:last-child', (cell) => getComputedStyle(cell, '::before').content);
    expect(label).toBe('"A pass proves"');
  },
);
