/// <reference lib="dom" />
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import puppeteer, { type Browser, type Page } from 'puppeteer-core';
import { onTestFinished } from 'vitest';

/** Generous, because the machine may be busy. */
const timeoutMs = 120_000;

/** The built page. */
export const file = join(import.meta.dirname, '../dist/page.html');

function findExecutable(names: readonly string[]): string | undefined {
  return (process.env['PATH'] ?? '')
    .split(delimiter)
    .flatMap((dir) => names.map((name) => join(dir, name)))
    .find((path) => spawnSync(path, ['--version']).status === 0);
}

/** The browsers to test in, with their paths if they are installed. */
export const browsers = [
  { name: 'chrome', path: findExecutable(['chromium', 'chromium-browser', 'google-chrome']) },
  { name: 'firefox', path: findExecutable(['firefox-esr', 'firefox']) },
] as const;

export function launch({ name, path = '' }: (typeof browsers)[number]): Promise<Browser> {
  return puppeteer.launch({
    browser: name,
    executablePath: path,
    headless: true,
    timeout: timeoutMs,
    args: name === 'chrome' ? ['--no-sandbox', '--disable-background-networking'] : [],
    // Puppeteer disables the strict origin policy by default, which would let the tests pass when the page fails for users.
    extraPrefsFirefox: { 'security.fileuri.strict_origin_policy': true, 'app.normandy.enabled': false },
  });
}

/** Opens the page from disk at a URL fragment, and collects its errors. */
export async function open(
  browser: Browser,
  hash: string,
  path: string = file,
): Promise<{ readonly page: Page; readonly errors: readonly string[] }> {
  const page = await browser.newPage();
  page.setDefaultTimeout(timeoutMs);
  const errors: string[] = [];
  page.on('pageerror', (error) => errors.push(String(error)));
  page.on('console', (message) => {
    if (message.type() === 'error') errors.push(message.text());
  });
  await page.goto(`${pathToFileURL(path).href}${hash}`);
  return { page, errors };
}

/** Runs a `synod` command that ends with an output option in a folder of files, and returns the page that it writes. */
export function writeReport(
  command: string,
  files: { readonly [name: string]: string },
  ...operands: readonly string[]
): string {
  const cwd = mkdtempSync(join(tmpdir(), 'synod-page-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
  const synod = join(import.meta.dirname, '../../trace/dist/main.js');
  spawnSync(process.execPath, [synod, ...command.split(' '), 'out.html', ...operands], { cwd });
  return join(cwd, 'out.html');
}

/** Simulates dropping files on the page. */
export async function drop(page: Page, files: { readonly [name: string]: string }): Promise<void> {
  await page.evaluate((texts) => {
    const dataTransfer = new DataTransfer();
    for (const [name, text] of Object.entries(texts)) dataTransfer.items.add(new File([text], name));
    document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true }));
  }, files);
}

/** Waits until the page shows the text. */
export async function expectText(page: Page, text: string): Promise<void> {
  const isShown = (expected: string): boolean => document.body.innerText.includes(expected);
  await page.waitForFunction(isShown, { polling: 50 }, text).catch(async () => {
    throw new Error(
      `timed out waiting for "${text}"; the page shows:\n${await page.evaluate(() => document.body.innerText)}`,
    );
  });
}

/** Waits for an enabled button or link with this text or ARIA label, and clicks it. */
export async function press(page: Page, text: string): Promise<void> {
  const clickIfPresent = (expected: string): boolean => {
    const all = [...document.querySelectorAll<HTMLElement>('main button:enabled, main a, nav a, nav button')];
    const match =
      all.find((element) => [element.getAttribute('aria-label'), element.innerText].includes(expected)) ??
      all.find((element) => element.innerText?.includes(expected));
    match?.click();
    return match !== undefined;
  };
  await page.waitForFunction(clickIfPresent, { polling: 50 }, text).catch(() => {
    throw new Error(`button "${text}" not found`);
  });
}

/** Puts the cursor of the editor at the end of a line. The editor measures its lines only once it is in view. */
export async function goToLineEnd(page: Page, line: number): Promise<void> {
  await page.waitForFunction(
    (index) => {
      const text = document.querySelectorAll('.cm-line')[index];
      text?.scrollIntoView({ block: 'center' });
      const number = document.querySelectorAll('.cm-lineNumbers .cm-gutterElement')[index + 1];
      return (
        text && number && Math.abs(text.getBoundingClientRect().top - number.getBoundingClientRect().top) < 1
      );
    },
    { polling: 50 },
    line - 1,
  );
  await page.click(`.cm-line:nth-child(${line})`);
  await page.keyboard.press('End');
}

/** Presses Tab until the focused element has this text or ARIA label. */
export async function tabTo(page: Page, text: string): Promise<void> {
  const hasFocus = (expected: string): boolean => {
    const element = document.activeElement as HTMLElement;
    return element !== document.body && (element.ariaLabel ?? element.innerText).includes(expected);
  };
  for (let presses = 0; presses < 200; presses++) {
    await page.keyboard.press('Tab');
    if (await page.evaluate(hasFocus, text)) return;
  }
  throw new Error(`Tab does not reach "${text}"`);
}
