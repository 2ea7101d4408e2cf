/// <reference lib="dom" />
// @module-tag chromium
// @module-tag firefox
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Browser, Page } from 'puppeteer-core';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { bank, bankTrace } from './bank.js';
import {
  browsers,
  drop,
  expectText,
  goToLineEnd,
  launch,
  open,
  press,
  tabTo,
  writeReport,
} from './browsers.js';
import { doors } from './long-traces.js';
import { modelFiles, models } from './models.js';
import { door } from './refinement-models.js';

const noQuorum = readFileSync(
  join(import.meta.dirname, '../../../traces/executions/no-quorum.ndjson'),
  'utf8',
);
const bankFailure = 'Line 5 diverges from the specification: Take(bob).';

const hashOf = (page: Page) => page.evaluate(() => location.hash);
const textsOf = (page: Page, selector: string) =>
  page.$$eval(selector, (elements) => elements.map((element) => (element as HTMLElement).innerText));
const goBack = (page: Page) => page.evaluate(() => history.back());
const expectFocusIn = (page: Page, selector: string) =>
  page.waitForFunction((list) => document.activeElement?.matches(list), { polling: 50 }, selector);

/** Waits until the address has the position, which it gets a moment after the page shows it. */
const expectHash = (page: Page, part: string) =>
  page.waitForFunction((text) => location.hash.includes(text), { polling: 50 }, part);

async function takeStep(page: Page, text: string): Promise<void> {
  await page.locator(`.steps-to-take ::-p-text(${JSON.stringify(text)})`).click();
}

describe.each(browsers)('in $name', (installed) => {
  describe.skipIf(installed.path === undefined)('the page', () => {
    let browser: Browser;
    beforeAll(async () => {
      browser = await launch(installed);
    });
    afterAll(async () => browser.close());

    async function visit(hash: string, path?: string): Promise<Page> {
      const { page, errors } = await open(browser, hash, path);
      await page.setViewport({ width: 1280, height: 800 });
      onTestFinished(async () => {
        await page.close();
        expect(errors).toEqual([]);
      });
      return page;
    }

    testWorkspace(visit);
    testSteps(visit);
    testReports(visit);
  });
});

type Visit = (hash: string, path?: string) => Promise<Page>;

function testWorkspace(visit: Visit): void {
  it('keeps the run through other views, a reload and the back button', async () => {
    const page = await visit('#specification');
    for (const step of ['ballot 0 starts', 'a1 promises ballot 0', 'a2 promises ballot 0'])
      await takeStep(page, step);
    await expectText(page, '3 steps of Paxos are 2 steps of Voting');
    await page.evaluate(() => location.assign('#code'));
    await expectHash(page, '#specification');
    await press(page, 'Traces');
    await expectText(page, 'This is an example.');
    await press(page, 'Scenarios');
    await expectHash(page, '#stories');
    await page.reload();
    await press(page, 'Specification');
    await expectText(page, 'state 4 of 4');
    await press(page, 'All specifications');
    await page.click('.index [value=MCVoting]');
    await expectText(page, 'Voting, step by step.');
    expect(await page.title()).toBe('Voting – Specification – Synod');
    await goBack(page);
    await expectText(page, 'state 4 of 4');
  });

  it('validates a trace against the open specification, and shows both after a reload and in a link', async () => {
    const page = await visit('');
    await drop(page, bank);
    await expectText(page, 'Bank, step by step.');
    await press(page, 'Traces');
    await expectText(page, 'No trace is open.');
    await drop(page, bankTrace);
    await expectText(page, bankFailure);
    await page.reload();
    await expectText(page, bankFailure);
    await press(page, 'Previous step');
    await press(page, 'Previous step');
    await expectText(page, 'line 3 of 5');
    await press(page, 'Specification');
    await expectText(page, 'state 3 of 4');
    await takeStep(page, 'Read("bob")');
    await expectHash(page, 'from=2');
    const hash = await hashOf(page);
    await goToLineEnd(page, 9);
    await page.keyboard.type(' /\\ balance > 5');
    await expectText(page, 'The trace no longer reaches the state');
    await expectText(page, 'state 2 of 2');
    const linked = await visit(hash);
    for (const text of ['state 4 of 4', 'pc[c] = "idle"']) await expectText(linked, text);
    await press(linked, 'Show the trace');
    await expectText(linked, bankFailure);
  });

  it('carries an edit in the link, and refuses a link that has lost it', async () => {
    const page = await visit('#refinement');
    await page.waitForSelector('.valence-graph');
    await press(page, 'MCPaxosTiny.cfg');
    await page.waitForSelector('[aria-label="MCPaxosTiny.cfg"]');
    await goToLineEnd(page, 5);
    await page.keyboard.press('ArrowLeft');
    await page.keyboard.type(', 7');
    await expectText(page, 'ballot 7 starts');
    const hash = await hashOf(page);
    const linked = await visit(hash);
    for (const text of ['ballot 7 starts', 'state 7 of 7', 'Edited: MCPaxosTiny.cfg.'])
      await expectText(linked, text);
    const cut = await visit(hash.slice(0, hash.indexOf('?')));
    await expectText(cut, 'This link is incomplete');
    expect(await cut.$('.run')).toBeNull();
  });

  it('keeps files that no link can hold in the tab, and says so', async () => {
    const page = await visit('');
    const noise = Array.from({ length: 20_000 }, (_, n) => (n ** 3 % 99_991).toString(36)).join(' ');
    await drop(page, { ...doors(100), 'Notes.tla': `---- MODULE Notes ----\n====\n${noise}` });
    await expectText(page, 'too large for a link');
    await page.reload();
    await expectText(page, 'diverges from the specification');
    await expectText(await visit(await hashOf(page)), 'this tab has no copy');
  });

  it("remembers the theme and the cluster's run", async () => {
    const page = await visit('#cluster');
    await press(page, 'Propose A');
    await press(page, 'Theme');
    await expectHash(page, '#cluster/paxos/');
    await page.reload();
    await expectText(page, 'collecting promises');
    expect(await page.evaluate(() => document.documentElement.dataset['theme'])).toBe('dark');
    await press(page, 'Theme');
  });
}

function testSteps(visit: Visit): void {
  it('shows a step in English, TLA+ and TypeScript, with its steps of Voting and Consensus', async () => {
    const page = await visit('#refinement');
    await expectText(page, '6 steps of Paxos are 4 steps of Voting and 1 step of Consensus.');
    await expectText(page, 'witness: Q = {a1, a2}, c = -1');
    expect(await textsOf(page, '.level h3')).toEqual(['Voting VoteFor(a2, 0, v1)', 'Consensus Next']);
    const row = (await textsOf(page, '.action-row')).find((text) => text.startsWith('117'));
    expect(row).toMatch(/m.bal >= maxBal\[a\].*✓ 0 >= 0.*not below.*if \(!\(m.bal >= at\(s.maxBal, a\)\)\)/s);
    expect(
      await page.$eval('.step-summary', (summary) => summary.getBoundingClientRect().bottom),
    ).toBeLessThan(800);
    await press(page, 'Production code');
    await expectText(page, 'function vote(');
    await drop(page, door);
    await expectText(page, 'unlocked == ');
  });

  it('marks the step that bypasses a guard, and continues until two values are chosen', async () => {
    const page = await visit('#refinement');
    await expectText(page, 'promise kept');
    await tabTo(page, 'promise kept');
    await page.keyboard.press('Space');
    await press(page, 'Find counterexample');
    for (const text of [
      'has no counterpart in Voting.',
      'The closest is VoteFor(',
      'bypasses the guard m.bal >= maxBal[a]',
    ])
      await expectText(page, text);
    expect(await textsOf(page, '.action-row.highlighted')).toEqual([expect.stringContaining('✗ 0 >= 1')]);
    await page.reload();
    await expectText(page, 'has no counterpart in Voting.');
    await press(page, 'Continue until two values are chosen');
    await expectText(page, 'v1 and v2 are both chosen.');
    await expectHash(page, 'Phase2b(');
    await page.reload();
    await expectText(page, 'v1 and v2 are both chosen.');
    await press(page, 'promise kept');
    await expectText(page, 'is not enabled in state');
  });

  it('needs three ballots to show why the highest vote counts', async () => {
    const page = await visit('#specification');
    await press(page, 'highest vote');
    await press(page, 'Find counterexample');
    await expectText(page, 'Ballot = {0, 1}.');
    await press(page, 'Search with three ballots');
    for (const text of ['v1 and v2 are both chosen.', 'bypasses the guard \\A mm'])
      await expectText(page, text);
    expect(await page.$$('.passed')).toEqual([]);
  });

  it('plays, pauses and scrubs a run, and evaluates expressions along it', async () => {
    const page = await visit('');
    await drop(page, modelFiles("Init == x = 0\nNext == x' = x + 1\nInv == x < 3", 'INVARIANT Inv'));
    await press(page, 'Find counterexample');
    await expectText(page, 'state 4 of 4');
    for (const expression of ['x * x', "x' - x", 'y'])
      await page.type('.expression input', `${expression}\n`);
    await expectText(page, 'x * x: 9');
    expect(await textsOf(page, '.run small')).toEqual([
      'x * x: 0',
      ...[1, 4, 9].flatMap((n) => [`x * x: ${n}`, "x' - x: 1"]),
    ]);
    expect(await textsOf(page, '.state-details .error')).toHaveLength(1);
    await page.focus('.player input');
    await page.keyboard.press('Home');
    await expectText(page, 'state 1 of 4');
    await press(page, 'Play');
    await page.waitForFunction(() => /Play\s+←\s*state 4 of 4/.test(document.body.innerText));
    await press(page, 'Play');
    await press(page, 'Pause');
    await expectText(page, 'Play');
  });

  it('shows an edit that does not compile, and recovers from it', async () => {
    const page = await visit('');
    await drop(page, models.deadlock);
    await takeStep(page, 'Next');
    await expectText(page, '0 < 2');
    await goToLineEnd(page, 5);
    await page.keyboard.type(' +');
    await expectText(page, 'M.tla:');
    await page.keyboard.type(' 5');
    await page.waitForFunction(
      () => /0 → 6/.test(document.body.innerText) && !document.querySelector('.error'),
    );
  });

  it('neither moves a switch to another guard, nor takes another step after a reload', async () => {
    const page = await visit('');
    await drop(
      page,
      modelFiles("Init == x = 0\nNext == \\E k \\in 1..2 : x < 9\n  /\\ k > 1 /\\ x' = x + k", ''),
    );
    await press(page, 'Next k > 1');
    await takeStep(page, "x' = 1");
    await expectText(page, 'bypasses the guard k > 1');
    await press(page, 'Next k > 1');
    await expectText(page, 'Next is not enabled in state 1');
    await expectHash(page, '~-1');
    await press(page, 'Next k > 1');
    await expectText(page, 'bypasses the guard k > 1');
    await goToLineEnd(page, 5);
    await page.keyboard.type(' /\\ x < 8');
    await page.waitForSelector('[aria-label="Next x < 8"]');
    expect(await page.$$('[aria-checked=false]')).toEqual([]);
  });

  it('keeps the focus in the list of steps and among the messages', async () => {
    const page = await visit('#specification');
    await expectText(page, 'ballot 0 starts');
    await tabTo(page, 'ballot 0 starts');
    for (const count of [2, 3, 4]) {
      await page.keyboard.press('Enter');
      await expectText(page, `state ${count} of ${count}`);
      await expectFocusIn(page, '.steps-to-take button');
      await page.keyboard.press('ArrowDown');
    }
    await press(page, 'Cluster');
    await tabTo(page, 'Propose A');
    for (let presses = 0; presses < 4; presses++) {
      const before = await textsOf(page, '.network');
      await page.keyboard.press('Enter');
      await expect.poll(() => textsOf(page, '.network')).not.toEqual(before);
      await expectFocusIn(page, '.token button');
    }
    await expectText(page, 'a1 promises ballot 0');
  });

  it('lists the 16 algorithms that fail among the scenarios', async () => {
    const page = await visit('#stories');
    await press(page, 'All scenarios');
    expect(await textsOf(page, '.index section:last-child button')).toHaveLength(16);
    await press(page, 'Leader failover on timeout');
    await expectText(page, 'Agreement is violated.');
    await expectText(page, 'Node n2, which considers itself leader');
  });
}

function testReports(visit: Visit): void {
  it("opens a run of the Paxos kit, such as the README's", async () => {
    const page = await visit('');
    await drop(page, { 'no-quorum.ndjson': noQuorum });
    await expectText(page, 'violates ChosenByQuorum');
    await page.reload();
    await expectText(page, 'only n2 voted for it');
    await drop(page, {
      'quorum.ndjson': noQuorum.replace(/.*"Accept".*\n/, (line) => line + line.replaceAll('n2', 'n3')),
    });
    await expectText(page, 'The trace conforms');
  });

  it('refuses a file that is not Unicode, whose values it could confuse', async () => {
    const page = await visit('');
    const bytes = [...Buffer.from(noQuorum.replaceAll('red', 'réd'), 'latin1')];
    await page.evaluate((content) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([new Uint8Array(content)], 'latin.ndjson'));
      document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true }));
    }, bytes);
    await expectText(page, 'latin.ndjson:2');
    await expectText(page, 'not valid UTF-8');
  });

  it("shows the specification and the run of a trace's report", async () => {
    const page = await visit(
      '',
      writeReport('check bad.ndjson --spec Bank.tla --html', { ...bank, ...bankTrace }),
    );
    await expectText(page, bankFailure);
    await press(page, 'Specification');
    for (const text of ['Bank, step by step.', 'state 4 of 4', 'Enabled steps']) await expectText(page, text);
  });

  it('leads from the report of a folder to each counterexample and trace', async () => {
    const files = { ...bank, ...models.liveness, 'no-quorum.ndjson': noQuorum };
    const page = await visit('', writeReport('check . --html', files));
    await expectText(page, 'synod check: 3 failed');
    const failures = {
      'Bank.cfg': 'Solvent is violated.',
      'M.cfg': 'back to state 1',
      'no-quorum': 'Decide(n1, "red") violates',
    };
    for (const [name, text] of Object.entries(failures)) {
      await press(page, name);
      await page.waitForSelector('.run');
      await page.reload();
      await expectText(page, text);
      await goBack(page);
      await expectText(page, 'synod check: 3 failed');
    }
  });
}
