/// <reference lib="dom" />
// @module-tag chromium
// @module-tag firefox
import { startingText } from '@synod/course/internal';
import type { Browser, Page } from 'puppeteer-core';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { bank, bankTrace } from './bank.js';
import { browsers, drop, expectText, goToLineEnd, launch, open, press, writeReport } from './browsers.js';
import { exerciseNamed, replaceAnswer, showExercise, solution } from './course.js';
import { useAtRandom } from './random-use.js';

type Visit = (hash: string, path?: string, width?: number) => Promise<Page>;

const hashOf = (page: Page) => page.evaluate(() => location.hash);
const textOf = (page: Page) => page.evaluate(() => document.body.innerText);
const until = (page: Page, isDone: (...input: never[]) => unknown, ...input: unknown[]) =>
  page.waitForFunction(isDone as () => unknown, { polling: 50 }, ...(input as []));
const expectHash = (page: Page, pattern: string) =>
  until(page, (text: string) => new RegExp(text).test(location.hash), pattern);
const click = (page: Page, selector: string) =>
  until(
    page,
    (css: string) => {
      const element = document.querySelector<HTMLElement>(css);
      element?.click();
      return element !== null;
    },
    selector,
  );

async function withThreeSteps(visit: Visit): Promise<Page> {
  const page = await visit('');
  await drop(page, bank);
  for (const [index, step] of ['Read("ann")', 'Read("bob")', 'Take("ann")'].entries()) {
    await page.locator(`.steps-to-take ::-p-text(${JSON.stringify(step)})`).click();
    await expectText(page, `state ${index + 2} of ${index + 2}`);
  }
  return page;
}

describe.each(browsers.filter(({ path }) => path !== undefined))('in $name', (installed) => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await launch(installed);
  });
  afterAll(async () => browser.close());

  const visit: Visit = async (hash, path, width = 1280) => {
    const { page, errors } = await open(browser, hash, path);
    await page.setViewport({ width, height: 800 });
    onTestFinished(async () => {
      await page.evaluate(() => localStorage.clear());
      await page.close();
      expect(errors).toEqual([]);
    });
    return page;
  };

  testFiles(visit);
  testTexts(visit);
  testClusters(visit);
  testCourse(visit);
  testTables(visit);
  it('loses no step, edit or answer in a random sequence of clicks, keys, reloads, back steps and drops', async () => {
    const made = await useAtRandom(await visit('#stories'), 168);
    expect(Math.min(made.steps, made.edits, made.answers)).toBeGreaterThan(2);
  });
});

function testFiles(visit: Visit): void {
  it('rejects a file that it cannot use, and changes nothing', async () => {
    const page = await withThreeSteps(visit);
    const link = await hashOf(page);
    for (const files of [
      { 'notes.txt': 'my password' },
      { 'settings.json': '{"token":"secret"}' },
      { 'Empty.tla': '' },
      { 'Bank.tla': 'Dear reader,' },
      { 'Bank.tla': bank['Bank.tla'].replace('Init ==', 'Init == ==') },
      { 'Bank.cfg': 'SPECIFICATON Spec' },
      { ...bankTrace, 'notes.txt': 'my password' },
      { 'image.png': '\0\0\0\x01PNG' },
    ]) {
      await drop(page, files);
      await page.waitForSelector('.message .error');
      await click(page, '.message button');
      await page.waitForSelector('.message', { hidden: true });
      expect(await hashOf(page)).toBe(link);
    }
    await expectText(page, 'state 4 of 4');
  });

  it('opens an indented trace, and a log before its mapping, but pastes no file into the editor', async () => {
    const page = await withThreeSteps(visit);
    const link = await hashOf(page);
    await page.$eval('.cm-line', (line) => {
      line.scrollIntoView();
      const { x: clientX, y: clientY } = line.getBoundingClientRect();
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File(['my password'], 'notes.txt'));
      line.dispatchEvent(
        new DragEvent('drop', { dataTransfer, clientX, clientY, bubbles: true, cancelable: true }),
      );
    });
    await expectText(page, 'not opened');
    expect([await hashOf(page), (await textOf(page)).includes('my password')]).toEqual([link, false]);
    const itf = { vars: ['balance'], states: [{ balance: 1 }] };
    await drop(page, { 'run.itf.json': JSON.stringify(itf, null, 2) });
    await expectHash(page, '^#logs');
    await drop(page, { 'app.log': 'ann reads\n' });
    await expectText(page, 'open its mapping next');
    await drop(page, { 'map.json': '{"map": 1, "lines": []}' });
    await page.locator('.view-header ::-p-text(app.log)').wait();
  });

  it('keeps the run for a new version, and can undo another module, a fork and a search', async () => {
    const page = await withThreeSteps(visit);
    await drop(page, { 'Bank.tla': bank['Bank.tla'].replace('Solvent ==', '\\* version 2\nSolvent ==') });
    await expectText(page, 'version 2');
    await expectText(page, 'state 4 of 4');
    await drop(page, { 'Lock.tla': '---- MODULE Lock ----\n====' });
    await expectHash(page, 'Lock');
    await press(page, 'Undo');
    await expectText(page, 'version 2');
    await expectText(page, 'state 4 of 4');
    await click(page, '.run li button');
    await expectText(page, 'state 1 of 4');
    await page.locator('.steps-to-take ::-p-text(bob)').click();
    await expectText(page, 'state 2 of 2');
    await press(page, 'Undo');
    await expectText(page, 'state 1 of 4');
    await press(page, 'Find counterexample');
    await press(page, 'Back to your own run');
    await expectText(page, 'state 4 of 4');
  });

  it('notes, without an error, that an edit has ruled out a step, and moves no button', async () => {
    const page = await withThreeSteps(visit);
    const buttonTop = () => page.$eval('.view-header', (header) => (header as HTMLElement).offsetTop);
    const top = await buttonTop();
    await goToLineEnd(page, 9);
    await page.keyboard.type(' + 5');
    await page.locator('.notice::-p-text(so the run stops there)').wait();
    expect(await page.$('.error')).toBeNull();
    expect(await buttonTop()).toBe(top);
  });

  it('keeps what was typed just before the back button', async () => {
    const page = await withThreeSteps(visit);
    await goToLineEnd(page, 9);
    await page.keyboard.type(' + 12345');
    await page.evaluate(() => history.back());
    await expectText(page, 'Explore the specification');
    await press(page, 'Specification');
    await expectText(page, '+ 12345');
  });

  it('has the selected line of any trace in the link', async () => {
    const example = await visit('#logs');
    await click(example, '.run li:nth-child(2) button');
    await expectHash(example, 'event=2');
    await expectText(await visit(await hashOf(example)), 'After line 3');
    const page = await withThreeSteps(visit);
    await drop(page, bankTrace);
    await press(page, 'Explore from here');
    await click(page, '.run-view .run li button');
    await expectText(page, 'state 1 of');
    await page.locator('.steps-to-take ::-p-text(bob)').click();
    await press(page, 'Traces');
    await expectText(page, 'Line 5 diverges');
    await click(page, '.run li button');
    await expectHash(page, 'event=1');
    await expectText(await visit(await hashOf(page)), 'line 2 of 5');
  });
}

function testTexts(visit: Visit): void {
  it.each(['Step through Paxos', 'Follow a refinement', 'Compare TLA+ with TypeScript'])(
    'leads from "%s" to Paxos while a module is open',
    async (link) => {
      const page = await visit('');
      await drop(page, bank);
      await expectText(page, 'Bank, step by step.');
      await press(page, 'Synod');
      await press(page, link);
      await expectHash(page, '^#specification/MCPaxosTiny');
    },
  );

  it("steps through the user's specification from a coverage report", async () => {
    const trace = bankTrace['bad.ndjson'].split('\n').slice(0, 3).join('\n');
    const files = { ...bank, 'run.ndjson': trace };
    const page = await visit('', writeReport('coverage run.ndjson --spec Bank.tla --html', files));
    await press(page, 'Specification');
    await expectText(page, 'Bank, step by step.');
    await press(page, 'Coverage');
    await expectText(page, '0 of 0');
    expect(await textOf(page)).not.toMatch(/100%\s+0 of 0/);
    await press(page, 'Step through');
    await expectText(page, 'state 2 of 2');
  });

  it('shows the definition of an action that a disjunct of Next calls', async () => {
    const page = await visit('');
    await drop(page, {
      'M.tla': `---- MODULE M ----\nEXTENDS Naturals\nVARIABLE n\nInit == n = 0\nTick == n' = n + 1\nNext == (n < 3 /\\ Tick) \\/ (n = 3 /\\ n' = 0)\n====`,
      'M.cfg': 'INIT Init NEXT Next',
    });
    await click(page, '.steps-to-take button');
    await expectText(page, 'state 2 of 2');
    await until(page, () =>
      document.querySelector('.selected-step')?.textContent.includes("Tick == n' = n + 1"),
    );
  });

  it('names no flag for a missing module or a violated invariant', async () => {
    const page = await visit('');
    await drop(page, { 'MC.tla': '---- MODULE MC ----\nEXTENDS Consensus\n====' });
    await expectText(page, 'cannot find module Consensus');
    expect(await textOf(page)).not.toMatch(/ --[a-z]/);
    const steps = ['Read', 'Take'].flatMap((action) =>
      ['ann', 'bob'].map((who) => ({ action, params: [who] })),
    );
    const trace = [{ trace: 1, spec: 'Bank' }, ...steps].map((line) => JSON.stringify(line)).join('\n');
    await drop(page, { ...bank, 'run.ndjson': trace });
    await expectText(page, 'Solvent');
    expect(await textOf(page)).not.toMatch(/ --[a-z]/);
    await drop(page, { 'image.png': '\0\0\0\x01PNG' });
    await page.waitForSelector('.message .error');
    await press(page, 'Scenarios');
    await page.waitForSelector('.message', { hidden: true });
  });

  it('shows the ledgers that a story announces', async () => {
    const page = await visit('#stories/parliament/999');
    await expectText(page, 'The ledger of');
    expect(await textOf(page)).toMatch(/The ledger of \S+: .*promises.*\(step [1-9]/);
  });
}

/** The words of the tables that a line break splits. Code may break anywhere. */
const brokenWords = (page: Page) =>
  page.$$eval('main :is(td, th)', (cells) =>
    cells.flatMap((cell) => {
      const walker = document.createTreeWalker(cell, NodeFilter.SHOW_TEXT);
      const broken: string[] = [];
      for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
        if (node.parentElement?.closest('.chapter code')) continue;
        for (const { 0: word, index } of String(node.textContent).matchAll(/[\w.]+/g)) {
          const range = new Range();
          range.setStart(node, index);
          range.setEnd(node, index + word.length);
          if (new Set([...range.getClientRects()].map(({ top }) => top)).size > 1) broken.push(word);
        }
      }
      return broken;
    }),
  );

function testTables(visit: Visit): void {
  it('does not round a small coverage down to nothing', async () => {
    const files = {
      'M.tla':
        "---- MODULE M ----\nEXTENDS Naturals\nVARIABLE n\nInit == n = 0\nNext == n' = (n + 1) % 2000\n====",
      'M.cfg': 'INIT Init NEXT Next',
      'run.ndjson': '{"trace":1,"spec":"M"}\n{"action":"Next"}\n',
    };
    const page = await visit('', writeReport('coverage run.ndjson --spec M.tla --html', files));
    await expectText(page, '<0.1% of the transitions');
  });

  it.each([1280, 375])("breaks no file name in a report's table, %i pixels wide", async (width) => {
    const files = { ...bank, 'overdrawn.ndjson': bankTrace['bad.ndjson'] };
    const page = await visit('', writeReport('check . --html', files), width);
    await expectText(page, 'overdrawn.ndjson');
    expect(await brokenWords(page)).toEqual([]);
    await page.$$eval('td:first-child', (cells) => {
      for (const { style } of cells) Object.assign(style, { minWidth: '14ch', width: '14ch' });
    });
    expect(await brokenWords(page)).not.toEqual([]);
  });

  it("breaks no word in a chapter's table on a phone", async () => {
    const page = await visit('#learn/10-log', undefined, 375);
    await expectText(page, 'An acceptor keeps');
    expect(await brokenWords(page)).toEqual([]);
    await page.$eval('.chapter table', ({ style }) => style.setProperty('overflow-wrap', 'anywhere'));
    expect(await brokenWords(page)).not.toEqual([]);
  });
}

function testClusters(visit: Visit): void {
  it('only shows a selected step of a cluster, and keeps the run of each tab', async () => {
    const page = await visit('#cluster');
    await press(page, 'Propose A');
    for (const node of ['a1', 'a2']) await press(page, `deliver "prepare 0" from p0 to ${node}`);
    await click(page, '.run li button');
    await expectText(page, '1 of 3');
    await expectHash(page, '/1$');
    await expectText(await visit(await hashOf(page)), '1 of 3');
    await page.bringToFront();
    for (const target of ['Replicated log', 'Advance time', 'Scenarios', 'Cluster'])
      await press(page, target);
    await page.reload();
    await expectText(page, 'Messages in flight');
    await press(page, 'Synod');
    await press(page, 'Inject faults');
    await expectText(page, 'Messages in flight');
    await page.evaluate(() => location.assign(location.hash.slice(0, -20)));
    await expectText(page, 'incomplete or damaged');
    await press(page, 'Cluster');
    await press(page, 'Single-decree Paxos');
    await expectText(page, '1 of 3');
    await click(page, '.acceptor button');
    await expectText(page, '2 of 2');
    await page.waitForSelector('.token button:disabled[title="a1 has crashed"]');
    await press(page, 'Undo');
    await expectText(page, '1 of 3');
    await press(page, 'isolate');
    await press(page, 'Reset');
    await expectText(page, '0 of 0');
    expect(await textOf(page)).not.toContain('rejoin');
  });

  it('says why a command cannot be submitted, and stores a value with an equals sign', async () => {
    const page = await visit('#cluster/log');
    await press(page, 'Advance time');
    await press(page, 'Deliver all');
    await page.locator('[aria-label="Store command"]').fill(' ');
    await expectText(page, 'Type key=value');
    await page.locator('[aria-label="Store command"]').fill('url=a=b');
    await press(page, 'Submit to');
    await press(page, 'Deliver all');
    await page.locator('.slots td:last-child::-p-text(url=a=b)').wait();
    await click(page, '.slots th:has(small) button');
    await expectText(page, 'has crashed');
  });

  it("keeps a hand-stepped run of the learner's code through a reload, a link and Stop", async () => {
    const page = await visit('#cluster/own');
    await expectText(page, 'You have not written your cluster yet.');
    await store(page);
    await page.reload();
    await press(page, 'Propose B');
    await press(page, 'deliver "prepare 1" from p1 to a1');
    await expectText(page, '2 of 2');
    await page.reload();
    await expectText(page, '2 of 2');
    await press(page, '8.6');
    await press(page, 'Watch your cluster');
    await press(page, 'Undo');
    await expectText(page, '2 of 2');
    const endless = "const { bal } = message;\n  while (acc === 'a2');";
    await store(page, { restart: solution('restart').replace('const { bal } = message;', endless) });
    await page.reload();
    await press(page, 'deliver "prepare 1" from p1 to a2');
    await press(page, 'Stop');
    await expectText(page, 'Stopped.');
    await page.reload();
    await expectText(page, '2 of 2');
    await store(page, { restart: 'for (;;);' });
    await page.reload();
    const link = await hashOf(page);
    await press(page, 'Stop');
    await expectText(page, 'Stopped.');
    expect(await hashOf(page)).toBe(link);
    await store(page);
    await press(page, 'Reset');
    await expectText(page, 'no step yet');
  });
}

/** Stores the solutions of chapter 8 as passed. */
async function store(page: Page, changed: Record<string, string> = {}): Promise<void> {
  const names = ['proposer', 'restart', 'learner', 'cluster'];
  await page.evaluate(
    (answers) => {
      for (const [name, text] of Object.entries(answers))
        localStorage.setItem(`synod-learn/${name}`, JSON.stringify({ text, hasPassed: true }));
    },
    { ...Object.fromEntries(names.map((name) => [name, solution(name)])), ...changed },
  );
}

function testCourse(visit: Visit): void {
  it('saves an answer as it is typed, and shares it with another tab', async () => {
    const [first, second] = [await visit('#learn'), await visit('#learn')];
    for (const page of [second, first]) {
      await page.bringToFront();
      await showExercise(page, 'consensus-generator');
    }
    await replaceAnswer(first, '// first');
    await first.reload();
    await expectText(first, '// first');
    await second.bringToFront();
    await expectText(second, '// first');
    await goToLineEnd(second, 1);
    await second.keyboard.type(' and second');
    await first.bringToFront();
    await expectText(first, '// first and second');
    await replaceAnswer(first, 'const a = 1;\n\nconst a = 2;');
    await expectText(first, 'Line 3:');
    await replaceAnswer(first, ' ');
    await expectText(first, 'The answer is empty.');
  });

  it('says why a failed run of the cluster takes no further move', async () => {
    const page = await visit('#learn');
    await store(page, { restart: startingText(exerciseNamed('restart')) });
    await showExercise(page, 'cluster');
    await press(page, 'Watch this run');
    await expectText(page, 'The run ends here.');
    expect(await page.$('.paxos-cluster button:enabled')).toBeNull();
  });

  it('takes the tick from an exercise whose earlier answer changes', async () => {
    const page = await visit('#learn');
    await store(page);
    await showExercise(page, 'restart');
    await expectText(page, '8.6 ✓');
    await replaceAnswer(page, startingText(exerciseNamed('restart')));
    await expectText(page, 'Not yet.');
    expect(await textOf(page)).not.toContain('8.6 ✓');
  });

  it('gives each picture its own controls on a phone, and its position to the link', async () => {
    const page = await visit('#learn/3-simple-algorithms', undefined, 375);
    await page.locator('figure [aria-label="Previous step"]').click();
    await expectHash(page, String.raw`/\d+\.+$`);
    const labels = (shown: Page) =>
      shown.$$eval('figure .stepper', (all) => all.map((each) => each.textContent));
    const expected = await labels(page);
    expect(expected.map((label) => /(\d+) of \1/.test(label))).toEqual(expected.map((_, index) => index > 0));
    await page.reload();
    await expectText(page, 'Go to the exercises');
    expect(await labels(page)).toEqual(expected);
  });

  it('shows the first grade of 4.1 without scrolling', async () => {
    const page = await visit('#learn/4-voting');
    await press(page, 'A: none');
    await expectText(page, 'Not yet.');
    expect(await page.$eval('.grade', (grade) => grade.getBoundingClientRect().bottom)).toBeLessThanOrEqual(
      800,
    );
  });
}
