/// <reference lib="dom" />
// Uses the page at random, and asserts after each action that everything made so far can be got back.
import type { Page } from 'puppeteer-core';
import { expect } from 'vitest';
import { random } from '../../../packages/checker/tla/fuzz/random.js';
import { scenarioOf } from '../src/simulation/scenario.js';
import { libraryOf } from '../src/workspace/library.js';
import { parseAddress, workspaceAt } from '../src/workspace/link.js';
import { entryWorkspace } from '../src/workspace/workspace.js';
import { bank } from './bank.js';
import { drop, expectText, press } from './browsers.js';
import { showExercise } from './course.js';
import { bundled } from './models.js';

const library = libraryOf({}, bundled);

/** What the user has made in the place that an address names: a module, and then steps. */
function workAt(hash: string): readonly string[] {
  const address = parseAddress(hash);
  if (address.view === 'cluster') {
    const [kind = '', token] = address.route;
    return token ? [kind, ...scenarioOf(token).moves.map((move) => JSON.stringify(move))] : [];
  }
  const { source, path } = workspaceAt(address, entryWorkspace(library, -1), library);
  const steps = path.slice(1);
  return steps.length === 0 && source.own === undefined
    ? []
    : [source.files[`${source.root}.tla`] ?? '', ...steps];
}

/** The work that the links of the page lead to. */
async function reachableWork(page: Page): Promise<readonly (readonly string[])[]> {
  const links = await page.$$eval('.views a, .earlier-work a', (all) => all.map(({ hash }) => hash));
  return links.filter((hash) => /^#(cluster|specification)/.test(hash)).map(workAt);
}

/** Typing extends a module, so edits are looked for separately. */
const withoutEdits = (text = ''): string => text.replaceAll(/edit\d+;/g, '');
const isKeptIn = (work: readonly string[], kept: readonly string[]): boolean =>
  work.every((part, index) => withoutEdits(part) === withoutEdits(kept[index]));

const settle = (page: Page) =>
  page.waitForFunction(
    () => {
      const isListed =
        !location.hash.startsWith('#specification') || document.querySelector('.steps-to-take');
      return isListed && document.querySelector('main *') && !document.querySelector('.busy');
    },
    { polling: 50 },
  );

async function typeAtEnd(page: Page, editor: string, text: string): Promise<void> {
  await (await page.waitForSelector(editor))?.focus();
  await page.keyboard.down('Control');
  await page.keyboard.press('End');
  await page.keyboard.up('Control');
  await page.keyboard.type(text);
}

function actionsOf(page: Page, rng: ReturnType<typeof random>, edits: string[], answers: string[]) {
  const clickAny = (selector: string) =>
    page.$$eval(
      selector,
      (all, n) => (all[n % all.length] as HTMLElement | undefined)?.click(),
      rng.below(99),
    );
  const step = () => clickAny('.steps-to-take button, .token button:enabled, .proposers .btn:enabled');
  const back = () => page.evaluate(() => location.hash.startsWith('#stories') || history.back());
  const changeView = () =>
    clickAny('.views a:is([href^="#cluster"], [href^="#specification"], [href^="#stories"])');
  const dropVersion = async () => {
    const version = `\\* version ${rng.below(1e6)}`;
    await drop(page, {
      ...bank,
      'Bank.tla': bank['Bank.tla'].replace('Solvent ==', `${version}\nSolvent ==`),
    });
    await expectText(page, version);
  };
  const typeEdit = async () => {
    if (!(await page.$('.cm-content[aria-label="Bank.tla"]'))) await dropVersion();
    await settle(page);
    edits.push(`edit${edits.length};`);
    await typeAtEnd(page, '.cm-content[aria-label="Bank.tla"]', String(edits.at(-1)));
    await rng.pick([back, () => page.$eval(':focus', (editor) => (editor as HTMLElement).blur())])();
  };
  const typeAnswer = async () => {
    await showExercise(page, 'consensus-generator');
    await expectText(page, answers.join(''));
    answers.push(`//${answers.length};`);
    await typeAtEnd(page, '.exercise .cm-content', String(answers.at(-1)));
    await rng.pick<() => Promise<unknown>>([back, changeView, () => page.reload()])();
  };
  return [
    ...Array.from({ length: 6 }, () => step),
    () => clickAny('.run li button'),
    () => clickAny('.message a, .earlier-work a'),
    () => page.reload(),
    () => drop(page, { 'notes.txt': 'notes' }),
    back,
    changeView,
    changeView,
    dropVersion,
    typeEdit,
    typeAnswer,
  ];
}

/** Returns how much was made, so that the caller can tell that the sequence tested something. */
export async function useAtRandom(page: Page, seed: number) {
  const rng = random(seed, 0);
  for (const view of ['Learn', 'Cluster', 'Specification']) await press(page, view);
  const edits: string[] = [];
  const answers: string[] = [];
  const made: (readonly string[])[] = [];
  const actions = actionsOf(page, rng, edits, answers);
  const lostEdits = async () => {
    const texts = (await reachableWork(page)).map(([text = '']) => text);
    return edits.filter((edit) => !texts.some((text) => text.includes(edit)));
  };
  await settle(page);
  for (let count = 0; count < 90; count++) {
    await rng.pick(actions)();
    await expect.poll(lostEdits, { timeout: 60_000, message: `after action ${count}` }).toEqual([]);
    await settle(page);
    const reachable = await reachableWork(page);
    made.push(...reachable);
    const lost = made.find((work) => !reachable.some((kept) => isKeptIn(work, kept)));
    expect(lost, `after action ${count}`).toBeUndefined();
  }
  await showExercise(page, 'consensus-generator');
  await expectText(page, answers.join(''));
  const steps = Math.max(...made.map(({ length }) => length - 1));
  return { steps, edits: edits.length, answers: answers.length };
}
