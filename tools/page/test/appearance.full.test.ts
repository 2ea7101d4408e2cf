/// <reference lib="dom" />
// @module-tag chromium
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import axe from 'axe-core';
import type { Browser, Page } from 'puppeteer-core';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { bank, bankTrace } from './bank.js';
import { browsers, drop, expectText, launch, open, writeReport } from './browsers.js';
import { models } from './models.js';

const [chrome] = browsers;
const noQuorum = readFileSync(
  join(import.meta.dirname, '../../../traces/executions/no-quorum.ndjson'),
  'utf8',
);

/** The text that is hidden, or can be read only by scrolling sideways. */
function clippedTexts(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => {
    const parts =
      'html, .run, .run button, .description, pre, .cm-scroller, .action-row, .choices button, summary, .chapter';
    return [...document.querySelectorAll<HTMLElement>(parts)]
      .filter(({ scrollWidth, clientWidth }) => clientWidth > 0 && scrollWidth > clientWidth + 1)
      .map(({ tagName, innerText }) => `${tagName}: ${innerText.slice(0, 60)}`);
  });
}

async function accessibilityProblems(page: Page): Promise<readonly string[]> {
  const { violations } = (await page.evaluate(`${axe.source}; axe.run()`)) as axe.AxeResults;
  return violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id}: ${html.slice(0, 120)}`));
}

interface Screen {
  readonly name: string;
  readonly hash?: string;
  /** The last text to appear. */
  readonly text: string;
  readonly files?: Record<string, string>;
  readonly command?: string;
}

const screens: readonly Screen[] = [
  { name: 'start', text: 'Explore the specification' },
  { name: 'contents', hash: '#learn', text: 'Contents' },
  { name: 'chapter-3', hash: '#learn/3-simple-algorithms', text: 'Show hint' },
  { name: 'chapter-4', hash: '#learn/4-voting', text: 'Show hint' },
  { name: 'chapter-6', hash: '#learn/6-paxos', text: 'Show hint' },
  { name: 'chapter-7', hash: '#learn/7-code', text: 'Show hint' },
  { name: 'chapter-9', hash: '#learn/9-proofs', text: 'needs Node.js' },
  { name: 'chapter-10', hash: '#learn/10-log', text: 'Show hint' },
  { name: 'own-cluster', hash: '#cluster/own/1', text: 'Current state' },
  { name: 'scenario', hash: '#stories/duel/9', text: 'Duelling' },
  { name: 'cluster', hash: '#cluster', text: 'Propose A' },
  { name: 'log-cluster', hash: '#cluster/log', text: 'Advance time' },
  { name: 'ledgers', hash: '#stories/parliament/999', text: 'The ledger of' },
  { name: 'rejected-file', hash: '#specification', files: { 'M.tla': 'Notes' }, text: 'not opened' },
  { name: 'undo', hash: '#refinement', files: bank, text: 'Undo' },
  { name: 'paxos', hash: '#refinement', text: 'Can still be decided' },
  {
    name: 'highest-vote',
    hash: '#specification/MCPaxosThree?find=1&off=Phase2a.3.2&at=12&eval=V!chosen',
    text: 'V!chosen: {v1, v2}',
  },
  { name: 'production', hash: '#code/Phase2a/96', text: 'Can still be decided' },
  { name: 'raft', hash: '#refinement/MCRaft', text: 'witness' },
  { name: 'failover', hash: '#specification/Failover/find', text: 'Violation of Agreement' },
  { name: 'trace', hash: '#logs', text: 'a2 voted in ballot 0' },
  { name: 'own-trace', files: { ...bank, ...bankTrace }, text: 'Line 5 diverges' },
  { name: 'kit', files: { 'no-quorum.ndjson': noQuorum }, text: 'violates ChosenByQuorum' },
  { name: 'lasso', files: models.liveness, command: 'check M.tla --html', text: 'Disabled steps' },
  { name: 'folder', files: { ...bank, ...bankTrace }, command: 'check . --html', text: 'synod check:' },
  {
    name: 'coverage',
    files: { ...bank, 'run.ndjson': bankTrace['bad.ndjson'].split('\n', 3).join('\n') },
    command: 'coverage run.ndjson --spec Bank.tla --html',
    text: 'Step through',
  },
  { name: 'bad-link', hash: '#specification/Bank', text: 'not in this page' },
];

describe.skipIf(chrome.path === undefined)('at 1280 by 800 and at phone width, in both themes', () => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await launch(chrome);
  });
  afterAll(async () => browser.close());

  it.each(screens)(
    '$name cuts nothing off, and is accessible',
    async ({ name, hash = '', text, files, command }) => {
      const { page, errors } = await open(browser, hash, command && writeReport(command, files ?? {}));
      onTestFinished(() => page.close());
      if (files !== undefined && command === undefined) await drop(page, files);
      await expectText(page, text);
      for (const width of [1280, 375]) {
        for (const theme of ['light', 'dark']) {
          await page.setViewport({ width, height: 800 });
          await page.emulateMediaFeatures([
            { name: 'prefers-color-scheme', value: theme },
            { name: 'prefers-reduced-motion', value: 'reduce' },
          ]);
          expect
            .soft([await clippedTexts(page), await accessibilityProblems(page)], `${width} ${theme}`)
            .toEqual([[], []]);
          const directory = process.env['SCREENSHOTS'];
          if (directory !== undefined)
            await page.screenshot({ path: `${directory}/${name}-${width}-${theme}.png` });
        }
      }
      expect(errors).toEqual([]);
    },
  );
});
