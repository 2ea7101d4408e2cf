/// <reference lib="dom" />
// @module-tag chromium
// @module-tag firefox
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { exercises, startingText } from '@synod/course/internal';
import type { Browser } from 'puppeteer-core';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { browsers, expectText, goToLineEnd, launch, open, press, tabTo } from './browsers.js';
import { exerciseNamed, replaceAnswer, showExercise, solution } from './course.js';

const [chrome] = browsers;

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
    await tabTo(page, 'majority.txt');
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

describe.each(browsers.filter(({ path }) => path !== undefined))(
  'in $name',
  { timeout: 900_000 },
  (installed) => {
    let browser: Browser;
    beforeAll(async () => {
      browser = await launch(installed);
    });
    afterAll(async () => browser.close());

    it('completes every exercise but the proof, and then runs the cluster', async () => {
      const { page, errors } = await open(browser, '#learn');
      onTestFinished(() => page.close());
      expect(exercises.filter(({ grader }) => grader === undefined).map(({ number }) => number)).toEqual([
        '9.1',
      ]);
      for (const { name, diagrams } of exercises.filter(({ grader }) => grader !== undefined)) {
        await showExercise(page, name);
        if (diagrams === undefined) await replaceAnswer(page, solution(name));
        else
          for (const choice of ['A: none', 'A: v1', 'A: v2', 'B: none', 'C: v1', 'D: v1', 'D: v2', 'E: v2'])
            await press(page, choice);
        await expectText(page, 'Passed.');
      }
      await showExercise(page, 'cluster');
      await press(page, 'Watch your cluster');
      await expectText(page, 'The Paxos kit accepts this run');
      await press(page, 'Reset');
      await expectText(page, 'no step yet');
      await press(page, 'Propose B');
      for (const [ask, reply] of [
        ['prepare 1', 'promise 1'],
        ['propose B in 1', 'vote B in 1'],
      ])
        for (const acceptor of ['a1', 'a3']) {
          await press(page, `deliver "${ask}" from p1 to ${acceptor}`);
          await press(page, `deliver "${reply}" from ${acceptor} to p1`);
        }
      await expectText(page, 'from a3, and learns B');

      await showExercise(page, 'restart');
      await replaceAnswer(page, startingText(exerciseNamed('restart')));
      await expectText(page, 'Not yet.');
      await showExercise(page, 'cluster');
      await press(page, 'Watch this run');
      await expectText(page, 'Current state');
      await expectText(page, 'The Paxos kit reports');
      expect(errors).toEqual([]);
    });

    it('stops an endless loop, and gives the line of an exception', async () => {
      const { page, errors } = await open(browser, '#learn');
      onTestFinished(() => page.close());
      await showExercise(page, 'consensus-generator');
      await replaceAnswer(page, 'for (;;);');
      await press(page, 'Stop');
      await expectText(page, 'Inconclusive. Stopped.');
      await replaceAnswer(page, 'export function* Next(k, s) {\n  console.log(s);\n  s.chosen.push(1);\n}');
      await expectText(page, 'Line 3: Next threw TypeError');
      await expectText(page, 'The arguments are frozen');
      await expectText(page, '{ chosen: [] }');
      expect(errors).toEqual([]);
    });

    it('steps through a figure, and can show each picture file', async () => {
      const { page } = await open(browser, '#learn/4-voting');
      onTestFinished(() => page.close());
      await expectText(page, 'Last step: a2 promises ballot 3');
      await (await page.$$('figure [aria-label="Previous step"]'))[1]?.focus();
      await page.keyboard.press('ArrowLeft');
      await expectText(page, 'Last step: a1 promises ballot 3');
      await page.goto('about:blank');
      const directory = join(import.meta.dirname, '../../../docs/learn/pictures');
      for (const file of readdirSync(directory)) {
        const src = `data:image/svg+xml,${encodeURIComponent(readFileSync(join(directory, file), 'utf8'))}`;
        const decodes = (url: string) =>
          Object.assign(new Image(), { src: url })
            .decode()
            .then(
              () => true,
              () => false,
            );
        expect(await page.evaluate(decodes, src), file).toBe(true);
      }
    });
  },
);
