// @module-tag chromium
// @module-tag firefox
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { readSchedule, replay } from '@synod/simulator';
import type { Browser } from 'puppeteer-core';
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { browsers, drop, expectText, file, goToLineEnd, launch, open, press } from './browsers.js';
import { bundleProgram, expected } from './bundled-packages.js';
import { doors, longForgottenPromise } from './long-traces.js';
import { modelFiles, models } from './models.js';

const root = join(import.meta.dirname, '../../..');

it('is a single file smaller than 3.5 MB', () => {
  expect(readFileSync(file).length).toBeLessThan(3_500_000);
});

for (const installed of browsers) {
  describe.skipIf(installed.path === undefined)(`the page in ${installed.name}`, () => {
    testPageIn(installed);
  });
}

function testPageIn(installed: (typeof browsers)[number]): void {
  let browser: Browser;
  beforeAll(async () => {
    browser = await launch(installed);
  });
  // Close each test's pages, to stop their workers. The initial blank page keeps the browser open.
  afterEach(async () => {
    for (const page of (await browser.pages()).filter((tab) => tab.url().startsWith('file:')))
      await page.close();
  });
  afterAll(async () => browser.close());

  it('explains the divergence in the forgotten-promise trace, and shows its location', async () => {
    const { page, errors } = await open(browser, '#logs');
    await expectText(page, 'a2 voted in ballot 0 after it had promised ballot 1.');
    await expectText(page, 'Paxos.tla:117');
    await expectText(page, 'Line 8, where a2 promises ballot 1.');
    expect(errors).toEqual([]);
  });

  it('tells an old browser which one it needs', async () => {
    const page = await browser.newPage();
    await page.evaluateOnNewDocument(() => void Reflect.deleteProperty(Map.prototype, 'getOrInsertComputed'));
    await page.goto(pathToFileURL(file).href);
    await expectText(page, 'This page needs Chrome');
  });

  it('lists the diverging instances of a partitioned log, and shows each', async () => {
    const { page, errors } = await open(browser, '');
    const map = { map: 1, spec: 'M', partitionBy: '$.id', lines: [{ state: { x: '$.x' } }] };
    const steps = [
      ['a', 1],
      ['<b>', 1],
      ['c', 1],
      ['<b>', 3],
      ['a', 2],
      ['c', 4],
    ];
    await drop(page, {
      ...modelFiles("Init == x = 0\nNext == x' = x + 1", ''),
      'map.json': JSON.stringify(map),
      'app.log': steps.map(([id, x]) => `${JSON.stringify({ id, x })}\n`).join(''),
    });
    for (const text of ['3 instances, 2 diverge.', '"<b>"', 'Line 4 diverges']) await expectText(page, text);
    await page.click('[aria-label="Instances"] tr:nth-child(2) button');
    await expectText(page, 'Line 6 diverges');
    expect(errors).toEqual([]);
  });

  it('steps through Paxos, and restores the position from the URL', async () => {
    const { page, errors } = await open(browser, '#specification');
    await expectText(page, 'ballot 0 starts');
    await press(page, 'ballot 0 starts');
    await expectText(page, 'a1 promises ballot 0');
    await press(page, 'a1 promises ballot 0');
    await expectText(page, 'a1 has already promised ballot 0');
    const reopened = await open(browser, await page.evaluate(() => location.hash));
    await expectText(reopened.page, 'a1 has already promised ballot 0');
    await reopened.page.evaluate(() => location.assign('#specification/MCPaxosTiny/0/Phase1a(1)'));
    await expectText(reopened.page, 'a1 promises ballot 1');
    expect([...errors, ...reopened.errors]).toEqual([]);
  });

  it('finds a counterexample for a simpler algorithm', async () => {
    const { page } = await open(browser, '#specification/FixedRule');
    await expectText(page, 'Enabled steps');
    await press(page, 'Find counterexample');
    await expectText(page, 'Agreement is violated.');
    // A state in which only one value can still be decided has a text label as well as a colour.
    await press(page, 'Reset');
    await page.waitForSelector('.valence-graph text');
  });

  it.each([
    ['manySteps', ['Inv is violated.', 'Set(201)', 'state 2 of 2']],
    ['manyInitialStates', ['The counterexample is an initial state.', '201 in total', 'Violation of Inv']],
    ['beyondConstraint', ['Violation of Inv', 'CONSTRAINT Small excludes this step']],
    ['actionProperty', ['WriteOnce is violated.', 'state 3 of 3']],
    ['liveness', ['Settles is violated.', 'Next, back to state 1']],
    ['evaluationError', ['Inconclusive: evaluation failed after 2 steps', 'state 3 of 3']],
    ['quiz', ['No violation found in the whole model (4 states).']],
  ] as const)('shows the result of searching the model %s', async (name, texts) => {
    const { page, errors } = await open(browser, '');
    await drop(page, models[name]);
    await expectText(page, 'Enabled steps');
    await press(page, 'Find counterexample');
    for (const text of texts) await expectText(page, text);
    expect(await page.$$('.passed')).toHaveLength(name === 'quiz' ? 1 : 0);
    expect(errors).toEqual([]);
  });

  it('reports a false assumption when the model is opened', async () => {
    const { page } = await open(browser, '');
    await drop(page, models.falseAssumption);
    await expectText(page, 'M.tla:5 An assumption is false');
  });

  it('stops a search in the middle of an evaluation', async () => {
    const { page } = await open(browser, '');
    const slow = 'Slow == \\E a, b, c \\in 1..99999 : a + b + c + TLCGet("distinct") = 0';
    await drop(page, modelFiles(`Init == x = 0\nNext == x' = x\n${slow}`, 'POSTCONDITION Slow'));
    await expectText(page, 'Enabled steps');
    await press(page, 'Find counterexample');
    await press(page, 'Stop search');
    await expectText(page, 'Inconclusive: the search was stopped');
  });

  it('reports an error in a user specification with its line', async () => {
    const { page } = await open(browser, '#specification');
    await drop(page, {
      'User.tla': "---- MODULE User ----\nVARIABLE x\nInit == x = 0\nNext == y' = 1\n====",
      'User.cfg': 'INIT Init NEXT Next',
    });
    await expectText(page, 'User.tla:4');
  });

  it('reports a link with a step that is not enabled', async () => {
    const { page } = await open(browser, '#specification/MCPaxosTiny/0/Phase1a(0)/Phase2b(a1)');
    await expectText(page, 'Phase2b(a1) is not enabled in state 2');
  });

  it('gives the verdict on a trace with many ballots without waiting for the search for missing events', async () => {
    const { page, errors } = await open(browser, '');
    await drop(page, {
      'run.ndjson': readFileSync(join(import.meta.dirname, 'many-ballots.ndjson'), 'utf8'),
    });
    await expectText(page, 'Line 19 of run.ndjson is the first step');
    expect(errors).toEqual([]);
  });

  it('shows a message if a view fails, and keeps the other views working', async () => {
    const dir = mkdtempSync(join(tmpdir(), 'synod-page-'));
    onTestFinished(() => rmSync(dir, { recursive: true }));
    const broken = join(dir, 'broken.html');
    const content =
      '<script type="application/json" id="content">{"judged":[{"report":{"against":"","files":[]}}]}</script>';
    writeFileSync(broken, readFileSync(file, 'utf8').replace('<body>', `<body>${content}`));
    const { page } = await open(browser, '', broken);
    await expectText(page, 'This view cannot be shown');
    await press(page, 'Scenarios');
    await expectText(page, 'Lesson 1');
  });

  it('applies edits to one file after another', async () => {
    const { page } = await open(browser, '');
    await drop(page, {
      'User.tla': "---- MODULE User ----\nCONSTANT N\nVARIABLE x\nInit == x = N\nNext == x' = x\n====",
      'User.cfg': 'INIT Init NEXT Next CONSTANT N = 1',
    });
    await expectText(page, 'No enabled step changes the state.');
    const type = async (name: string, line: number, text: string): Promise<void> => {
      await press(page, name);
      await page.waitForSelector(`[aria-label="${name}"]`);
      await goToLineEnd(page, line);
      await page.keyboard.type(text);
    };
    await type('User.tla', 4, ' \\/ x = 0');
    await expectText(page, 'Other initial states');
    await type('User.cfg', 1, '7');
    await page.waitForFunction(() =>
      /17/.test(document.querySelector<HTMLElement>('.selected-step')?.innerText ?? ''),
    );
    await expectText(page, 'Other initial states');
  });

  it('opens another model while the previous one hangs', async () => {
    const { page } = await open(browser, '');
    await drop(page, {
      'Slow.tla':
        "---- MODULE Slow ----\nEXTENDS Naturals\nVARIABLE x\nInit == \\E a, b, c \\in 1..99999 : a + b + c = 0 /\\ x = a\nNext == x' = x\n====",
      'Slow.cfg': 'INIT Init NEXT Next',
    });
    await expectText(page, 'Slow, step by step.');
    await expectText(page, 'Compiling Slow…');
    await press(page, 'All specifications');
    await page.click('.index [value=MCPaxosTiny]');
    await expectText(page, 'ballot 0 starts');
  });

  it('stays responsive when a model is too large to explore', async () => {
    const { page } = await open(browser, '#specification');
    const module =
      "---- MODULE Large ----\nEXTENDS Naturals\nVARIABLES x, y\nInit == x = 0 /\\ y = 0\nNext == (x' = x + 1 /\\ y' = y) \\/ (y' = y + 1 /\\ x' = x)\n====";
    await drop(page, { 'Large.tla': module, 'Large.cfg': 'INIT Init NEXT Next' });
    await expectText(page, 'Large, step by step.');
    await expectText(page, 'Enabled steps');
    await press(page, 'Next');
    await expectText(page, 'state 2 of 2');
  });

  it('runs a cluster and saves a replayable schedule', async () => {
    const { page, errors } = await open(browser, '#cluster');
    await expectText(page, 'Propose A');
    await press(page, 'Propose A');
    for (const node of ['a1', 'a2']) await press(page, `deliver "prepare 0" from p0 to ${node}`);
    for (const node of ['a1', 'a2']) await press(page, `deliver "promise 0" from ${node} to p0`);
    for (const node of ['a1', 'a2']) await press(page, `deliver "propose A in 0" from p0 to ${node}`);
    for (const node of ['a1', 'a2']) await press(page, `deliver "vote A in 0" from ${node} to p0`);
    await expectText(page, 'A is chosen.');
    const saved = await page.evaluate(async () => {
      const captured = new Promise<string>((resolve) => {
        const createObjectURL = URL.createObjectURL.bind(URL);
        URL.createObjectURL = (blob) => {
          void (blob as Blob).text().then(resolve);
          return createObjectURL(blob);
        };
      });
      [...document.querySelectorAll('button')]
        .find((button) => button.innerText === 'Save schedule')
        ?.click();
      return captured;
    });
    expect(replay(readSchedule(saved)).learned.map(({ val }) => val)).toContain('A');
    const other = await open(browser, '');
    await drop(other.page, { 'schedule.ndjson': saved });
    await expectText(other.page, 'A is chosen.');
    await drop(other.page, { 'schedule.ndjson': `${saved}{"move":"restart","node":"a1"}\n` });
    await expectText(other.page, 'The saved run was not reproduced');
    expect(errors).toEqual([]);
  });

  it('runs a replicated log with a store', async () => {
    const { page } = await open(browser, '#cluster');
    await expectText(page, 'Replicated log');
    await press(page, 'Replicated log');
    await press(page, 'Advance time');
    await page.click('.slots tbody tr:last-child [aria-pressed]');
    await press(page, 'Deliver all');
    await press(page, 'Submit to');
    await press(page, 'Deliver all');
    await expectText(page, 'm1: Execute(');
    const stores = (): Promise<unknown> =>
      page.$$eval('.slots td:last-child', (all) => all.map((cell) => cell.textContent));
    expect(await stores()).toEqual(['x=1', expect.anything(), '']);
    await press(page, 'rejoin');
    await press(page, 'Deliver all');
    await expectText(page, 'm3: Phase2b(');
  });

  it('plays a story and lets the user take over the simulation', async () => {
    const { page } = await open(browser, '#stories/duel');
    await expectText(page, 'Duelling proposers livelock.');
    await page.keyboard.press('ArrowRight');
    await page.keyboard.press('ArrowRight');
    await expectText(page, '3 of ');
    await press(page, 'crash');
    await expectText(page, 'Save schedule');
  });

  it('shows each line of an action next to its code', async () => {
    const { page } = await open(browser, '#code/Phase2b/117');
    await expectText(page, 'whose ballot is not below the acceptor');
    await expectText(page, 'if (!(m.bal >= at(s.maxBal, a))) continue;');
    await expectText(page, 'function vote(');
  });

  it('can be used with the keyboard alone', async () => {
    const { page } = await open(browser, '#specification');
    // The graph renders last, and adds the last tab stop.
    await expectText(page, 'Can still be decided');
    await page.waitForSelector('.valence-graph');
    expect(
      await page.$$eval('.valence-graph a', (all) => all.filter((link) => link.tabIndex === 0).length),
    ).toBe(1);
    const focused = (): Promise<string> =>
      page.evaluate(() => document.querySelector<HTMLElement>('button:focus')?.innerText ?? '');
    for (let count = 0; count < 40 && !(await focused()).includes('ballot 0 starts'); count++)
      await page.keyboard.press('Tab');
    await page.keyboard.press('ArrowDown');
    expect(await focused()).toContain('ballot 1 starts');
    await page.keyboard.press('Enter');
    await expectText(page, 'state 2 of 2');
    await page.keyboard.press('ArrowLeft');
    await expectText(page, 'state 1 of 2');
    await page.keyboard.press('?');
    await expectText(page, 'drop the message');
  });

  it('escapes HTML in a trace', async () => {
    const { page, errors } = await open(browser, '');
    const hostile = '<img src=x onerror="document.title=1">';
    const [header, ...events] = readFileSync(
      join(root, 'traces/executions/paxos-forgotten-promise.ndjson'),
      'utf8',
    )
      .trim()
      .split('\n');
    const lines = events.map((line) =>
      line.replace('"action"', `"process":${JSON.stringify(hostile)},"action"`),
    );
    await drop(page, { [`${hostile}.ndjson`]: [header, ...lines].join('\n') });
    await expectText(page, `Line 10 of ${hostile}`);
    expect(await page.evaluate(() => [document.title, document.querySelectorAll('img').length])).toEqual([
      `${hostile}.ndjson – Traces – Synod`,
      0,
    ]);
    expect(errors).toEqual([]);
  });

  it('folds the steps far from the divergence, and unfolds them by mouse and by keyboard', async () => {
    const { page, errors } = await open(browser, '');
    await drop(page, { 'long.ndjson': longForgottenPromise() });
    await expectText(page, 'show 1,803 steps');
    const visibleText = (): Promise<string> => page.$eval('.run', (run) => (run as HTMLElement).innerText);
    expect(await visibleText()).toMatch(
      /ballot 0 proposes v1.*show 1,802 steps.*a2 promises ballot 1.*show 1,195 steps/s,
    );
    await page.click('.fold button');
    await expectText(page, 'hide 1,803 steps');
    expect(await visibleText()).toMatch(/^4\s+Phase1a\(0\)/m);
    await page.keyboard.press('Enter');
    await expectText(page, 'show 1,803 steps');
    for (const key of ['ArrowDown', 'ArrowDown', 'Space'] as const) await page.keyboard.press(key);
    await expectText(page, 'hide 1,802 steps');
    for (const key of ['ArrowDown', 'Enter', 'ArrowUp', 'Enter', 'ArrowRight'] as const)
      await page.keyboard.press(key);
    await expectText(page, 'line 1807 of');
    // The current step is visible in a closed fold.
    expect(await visibleText()).toMatch(/show 1,802 steps\s+1807\s+Phase1a\(0\)\s+3608/);
    expect(errors).toEqual([]);
  });

  it('shows a trace of 100,000 events, rendering only the visible rows', async () => {
    const { page } = await open(browser, '');
    await drop(page, doors(100_000));
    await expectText(page, 'Line 99992 diverges from the specification');
    await expectText(
      page,
      'Line 22 is the last step that changed a value that this step depends on: Shut(front).',
    );
    await press(page, 'show 99,963 steps');
    await expectText(page, 'hide 99,963 steps');
    await page.evaluate(() => document.querySelector('.run')?.scrollTo(0, 31 * 50_000));
    await expectText(page, '50030');
    expect(await page.evaluate(() => document.querySelectorAll('.run li').length)).toBeLessThan(100);
  });

  it("runs the packages in a user's own bundle", async () => {
    const { page } = await open(browser, '');
    await page.addScriptTag({ content: await bundleProgram() });
    expect(await page.evaluate('answer')).toEqual(expected);
  });

  it('blocks all network requests, including those of workers', async () => {
    let requests = 0;
    const server = createServer((_, response) => {
      requests += 1;
      response.end();
    });
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
    const { page } = await open(browser, '#logs');
    const outcomes = await page.evaluate(async (url) => {
      const workerScript = `fetch(${JSON.stringify(url)}).then(() => postMessage('sent'), () => postMessage('refused'))`;
      const worker = new Worker(URL.createObjectURL(new Blob([workerScript])));
      const fromWorker = new Promise((resolve) =>
        worker.addEventListener('message', ({ data }) => resolve(data)),
      );
      return [
        await fetch(url).then(
          () => 'sent',
          () => 'refused',
        ),
        await fromWorker,
      ];
    }, address);
    server.close();
    expect([outcomes, requests]).toEqual([['refused', 'refused'], 0]);
  });
}
