/// <reference lib="dom" />
// @module-tag chromium
import type { Page } from 'puppeteer-core';
import { expect, it, onTestFinished } from 'vitest';
import { browsers, drop, expectText, launch, open, tabTo } from './browsers.js';
import { models } from './models.js';
import { door } from './refinement-models.js';

const [chrome] = browsers;

const overflows = (page: Page): Promise<boolean> =>
  page.evaluate(() => document.documentElement.scrollWidth > innerWidth);

it.skipIf(chrome.path === undefined)(
  'breaks a refinement by keyboard alone, and keeps the run in the URL',
  { timeout: 300_000 },
  async () => {
    const browser = await launch(chrome);
    onTestFinished(() => browser.close());
    const { page, errors } = await open(browser, '#refinement');
    await page.setViewport({ width: 1280, height: 720 });
    await expectText(page, '6 steps of Paxos are 4 steps of Voting and 1 step of Consensus.');
    await expectText(page, 'witness: Q = {a1, a2}, c = -1');
    await expectText(page, 'const chosen =');
    expect(await overflows(page)).toBe(false);
    await page.click('.timeline tr:nth-child(2) td:nth-of-type(3) button');
    await expectText(page, '2 of 6');
    await page.click('.timeline tr:nth-child(3) td:last-child button');
    await expectText(page, '6 of 6');
    await tabTo(page, 'Phase1a(1)');
    await page.keyboard.press('Enter');
    await expectText(page, '7 steps of Paxos');
    await page.waitForFunction(() => document.activeElement?.matches('.step-choices button'));
    await tabTo(page, 'm.bal >= maxBal[a]');
    await page.keyboard.press('Space');
    await tabTo(page, 'Find a violation');
    await page.keyboard.press('Enter');
    await expectText(page, 'has no counterpart in Voting.');
    await expectText(page, 'The closest is VoteFor(');
    await page.keyboard.press('ArrowLeft');
    await page.waitForFunction(() => !document.body.innerText.includes('The closest is'));
    const url = await page.evaluate(() => location.hash);
    await page.reload();
    await expectText(page, 'has no counterpart in Voting.');
    expect(await page.evaluate(() => location.hash)).toBe(url);
    await page.keyboard.press('ArrowRight');
    await expectText(page, 'The closest is VoteFor(');
    await drop(page, models.deadlock);
    await expectText(page, 'M names no refinement');
    await drop(page, door);
    await expectText(page, 'unlocked == /\\ \\/ key\n               \\/ card\n            /\\ power');
    await page.setViewport({ width: 375, height: 720 });
    expect(await overflows(page)).toBe(false);
    expect(await page.$eval('.bar .views', (views) => views.scrollWidth > views.clientWidth)).toBe(false);
    await page.evaluate(() => location.assign('#code/Phase2a'));
    await expectText(page, 'Q1bv');
    const columns = await page.$$eval('[data-title="TLA+"] div > span', (lines) =>
      lines.map((line) => line.offsetLeft),
    );
    expect(new Set(columns).size).toBeGreaterThan(4);
    expect(errors).toEqual([]);
  },
);
