/// <reference lib="dom" />
import { spawnSync } from 'node:child_process';
import { delimiter, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import puppeteer, { type Browser, type Page } from 'puppeteer-core';

/** How long a page may take on a busy machine. Milliseconds. */
const timeout = 120_000;

/** The page as it is built. */
export const file = join(import.meta.dirname, '../dist/page.html');

function found(names: readonly string[]): string | undefined {
  return (process.env['PATH'] ?? '')
    .split(delimiter)
    .flatMap((folder) => names.map((name) => join(folder, name)))
    .find((path) => spawnSync(path, ['--version']).status === 0);
}

/** The browsers that are at hand: without a window, and as strict with files as they are for people. */
export const browsers = [
  { name: 'chrome', path: found(['chromium', 'chromium-browser', 'google-chrome']) },
  { name: 'firefox', path: found(['firefox-esr', 'firefox']) },
] as const;

export function launch({ name, path = '' }: (typeof browsers)[number]): Promise<Browser> {
  return puppeteer.launch({
    browser: name,
    executablePath: path,
    headless: true,
    timeout,
    args: name === 'chrome' ? ['--no-sandbox', '--disable-background-networking'] : [],
    // The driver would let files read each other, and then everything passes.
    extraPrefsFirefox: { 'security.fileuri.strict_origin_policy': true, 'app.normandy.enabled': false },
  });
}

/** A page from disk at an address, and all that went wrong in it. */
export async function open(
  browser: Browser,
  hash: string,
  of: string = file,
): Promise<{ readonly page: Page; readonly errors: readonly string[] }> {
  const page = await browser.newPage();
  page.setDefaultTimeout(timeout);
  const errors: string[] = [];
  page.on('pageerror', (error) => errors.push(String(error)));
  page.on('console', (message) => {
    if (message.type() === 'error') errors.push(message.text());
  });
  await page.goto(`${pathToFileURL(of).href}${hash}`);
  return { page, errors };
}

/** Drops files on the page, as people do. */
export async function drop(page: Page, files: { readonly [name: string]: string }): Promise<void> {
  await page.evaluate((texts) => {
    const dataTransfer = new DataTransfer();
    for (const [name, text] of Object.entries(texts)) dataTransfer.items.add(new File([text], name));
    document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true }));
  }, files);
}

/** Waits until the page has a text. */
export async function expectText(page: Page, text: string): Promise<void> {
  const isThere = (wanted: string): boolean => document.body.innerText.includes(wanted);
  await page.waitForFunction(isThere, { polling: 50 }, text).catch(async () => {
    throw new Error(
      `the page never said "${text}", but:\n${await page.evaluate(() => document.body.innerText)}`,
    );
  });
}

/** Presses what has this text, or this label, as soon as it is there and can be pressed. */
export async function press(page: Page, text: string): Promise<void> {
  const clicked = (wanted: string): boolean => {
    const all = [...document.querySelectorAll<HTMLElement>('main button:enabled, nav a, nav button')];
    const one =
      all.find((each) => [each.getAttribute('aria-label'), each.innerText].includes(wanted)) ??
      all.find((each) => each.innerText.includes(wanted));
    one?.click();
    return one !== undefined;
  };
  await page.waitForFunction(clicked, { polling: 50 }, text).catch(() => {
    throw new Error(`there is no button "${text}"`);
  });
}
