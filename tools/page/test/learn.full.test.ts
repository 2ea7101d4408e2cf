/// <reference lib="dom" />
// @module-tag chromium
import type { Page } from 'puppeteer-core';
import { expect, it, onTestFinished } from 'vitest';
import { browsers, expectText, goToLineEnd, launch, open, tabTo } from './browsers.js';

const [chrome] = browsers;

async function replaceAnswer(page: Page, text: string): Promise<void> {
  await tabTo(page, (await page.$eval('.exercise .cm-content', (editor) => editor.ariaLabel)) ?? '');
  await page.keyboard.down('Control');
  await page.keyboard.press('a');
  await page.keyboard.up('Control');
  await page.keyboard.sendCharacter(text);
}

it.skipIf(chrome.path === undefined)(
  'grades an exercise in the browser by keyboard alone, and keeps the answer',
  { timeout: 300_000 },
  async () => {
    const browser = await launch(chrome);
    onTestFinished(() => browser.close());
    const { page, errors } = await open(browser, '#learn/3-simple-algorithms/block-majority');
    await expectText(page, 'Why simple algorithms fail');
    await tabTo(page, 'Show hint 1');
    await page.keyboard.press('Enter');
    await expectText(page, 'A vote never changes');
    await replaceAnswer(page, 'Propose(n1, red)\nCrash(n3)');
    await expectText(page, 'a client can still get an answer');
    await tabTo(page, 'Step through this run');
    await page.keyboard.press('Enter');
    await page.waitForFunction(() => location.hash.includes('Crash'));
    await page.goBack();
    await expectText(page, 'a client can still get an answer');
    await replaceAnswer(page, 'Propose(n1, red)\nPropose(n2, blue)\nCrash(n3)');
    await expectText(page, 'Passed.');
    await page.reload();
    await expectText(page, '3.2 ✓');
    await page.evaluate(() => location.assign('#learn/2-consensus/consensus-next'));
    await expectText(page, 'Next == FALSE');
    await goToLineEnd(page, 13);
    for (const _ of 'FALSE') await page.keyboard.press('Backspace');
    await page.keyboard.type("/\\ chosen' \\in SUBSET Value\n/\\ 1 = 2");
    await expectText(page, 'False on line 14: 1 = 2');
    const marked = await page.waitForSelector('.cm-line:nth-child(14):has(.cm-lintRange-error)');
    expect(await marked?.evaluate((line) => line.textContent)).toBe('        /\\ 1 = 2');
    expect(errors).toEqual([]);
  },
);
