import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { readSchedule, replay } from '@synod/simulator';
import type { Browser } from 'puppeteer-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { browsers, drop, expectText, file, launch, open, press } from './browsers.js';
import { bundled, expected } from './bundled-packages.js';

const root = join(import.meta.dirname, '../../..');

it('is tried in two browsers where both can be had, as in CI', () => {
  const missing = browsers.filter(({ path }) => path === undefined).map(({ name }) => name);
  if (missing.length > 0) console.warn(`the page is not tried in ${missing.join(' and ')}: install it`);
  expect(process.env['CI'] === 'true' ? missing : []).toEqual([]);
});

it('is one file of less than 2 MB', () => {
  expect(readFileSync(file).length).toBeLessThan(2_000_000);
});

describe.each(browsers.filter(({ path }) => path !== undefined))('the page in $name', (which) => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await launch(which);
  }, 60_000);
  afterAll(async () => browser.close());

  it('says first what the log with the forgotten promise shows, and where', async () => {
    const { page, errors } = await open(browser, '#logs');
    await expectText(page, 'a2 voted in ballot 0 after it had promised ballot 1.');
    await expectText(page, 'Paxos.tla:117');
    await expectText(page, 'Line 8, where a2 promises ballot 1.');
    expect(errors).toEqual([]);
  });

  it('takes Paxos step by step, and an address restores the place', async () => {
    const { page, errors } = await open(browser, '#specification');
    await expectText(page, 'ballot 0 begins');
    await press(page, 'ballot 0 begins');
    await expectText(page, 'a1 promises ballot 0');
    await press(page, 'a1 promises ballot 0');
    await expectText(page, 'a1 has promised ballot 0, and no higher one has begun');
    const again = await open(browser, new URL(page.url()).hash);
    await expectText(again.page, 'a1 has promised ballot 0, and no higher one has begun');
    expect([...errors, ...again.errors]).toEqual([]);
  });

  it('finds how a simpler algorithm fails', async () => {
    const { page } = await open(browser, '#specification/FixedRule');
    await expectText(page, 'What may come next');
    await press(page, 'Find how it fails');
    await expectText(page, 'Agreement is false now.');
  });

  it('says what is wrong with a specification of somebody, at its line', async () => {
    const { page } = await open(browser, '#specification');
    await drop(page, {
      'Own.tla': "---- MODULE Own ----\nVARIABLE x\nInit == x = 0\nNext == y' = 1\n====",
      'Own.cfg': 'INIT Init NEXT Next',
    });
    await expectText(page, 'Own.tla:4');
    await expectText(page, 'y');
  });

  it('answers though a model is too large to be explored', async () => {
    const { page } = await open(browser, '#specification');
    const module =
      "---- MODULE Large ----\nEXTENDS Naturals\nVARIABLES x, y\nInit == x = 0 /\\ y = 0\nNext == (x' = x + 1 /\\ y' = y) \\/ (y' = y + 1 /\\ x' = x)\n====";
    await drop(page, { 'Large.tla': module, 'Large.cfg': 'INIT Init NEXT Next' });
    await expectText(page, 'Large, step by step.');
    await expectText(page, 'What may come next');
    await press(page, 'Next');
    await expectText(page, '1 of 1');
  });

  it('plays a cluster, and saves it as a schedule that is replayed', async () => {
    const { page, errors } = await open(browser, '#cluster');
    await expectText(page, 'Propose A');
    await press(page, 'Propose A');
    for (const node of ['a1', 'a2']) await press(page, `deliver "promise ballot 0?" from p0 to ${node}`);
    for (const node of ['a1', 'a2']) await press(page, `deliver "promise 0" from ${node} to p0`);
    for (const node of ['a1', 'a2']) await press(page, `deliver "vote for A in 0?" from p0 to ${node}`);
    for (const node of ['a1', 'a2']) await press(page, `deliver "voted A in 0" from ${node} to p0`);
    await expectText(page, 'A is chosen.');
    const saved = await page.evaluate(async () => {
      const kept = new Promise<string>((resolve) => {
        const make = URL.createObjectURL.bind(URL);
        URL.createObjectURL = (blob) => {
          void (blob as Blob).text().then(resolve);
          return make(blob);
        };
      });
      [...document.querySelectorAll('button')].find((one) => one.innerText === 'Save this play')?.click();
      return kept;
    });
    expect(replay(readSchedule(saved)).learned.map(({ val }) => val)).toContain('A');
    const other = await open(browser, '');
    await drop(other.page, { 'play.ndjson': saved });
    await expectText(other.page, 'A is chosen.');
    expect(errors).toEqual([]);
  });

  it('keeps a log with a store on it', async () => {
    const { page } = await open(browser, '#cluster');
    await expectText(page, 'A log with a store');
    await press(page, 'A log with a store');
    await press(page, 'Let time pass');
    await press(page, 'Deliver everything');
    await press(page, 'for it');
    await press(page, 'Deliver everything');
    await expectText(page, 'x=1');
  });

  it('tells a story, which can be left', async () => {
    const { page } = await open(browser, '#stories/duel');
    await expectText(page, 'Two proposers duel for ever.');
    await page.keyboard.press('ArrowRight');
    await page.keyboard.press('ArrowRight');
    await expectText(page, '3 of ');
    await press(page, 'crash');
    await expectText(page, 'Save this play');
  });

  it('shows each line of an action beside its code', async () => {
    const { page } = await open(browser, '#code/Phase2b/117');
    await expectText(page, 'in a ballot that is not below the acceptor');
    await expectText(page, 'if (!(m.bal >= at(s.maxBal, a))) continue;');
    await expectText(page, 'function vote(');
  });

  it('can be used with the keyboard alone', async () => {
    const { page } = await open(browser, '#specification');
    await expectText(page, 'ballot 0 begins');
    const focused = (): Promise<string> =>
      page.evaluate(() => document.querySelector<HTMLElement>('button:focus')?.innerText ?? '');
    for (let count = 0; count < 40 && !(await focused()).includes('ballot 0 begins'); count++)
      await page.keyboard.press('Tab');
    await page.keyboard.press('ArrowDown');
    expect(await focused()).toContain('ballot 1 begins');
    await page.keyboard.press('Enter');
    await expectText(page, '1 of 1');
    await page.keyboard.press('ArrowLeft');
    await expectText(page, '0 of 1');
    await page.keyboard.press('?');
    await expectText(page, 'lose the message');
  });

  it('leaves the text of a log text', async () => {
    const { page, errors } = await open(browser, '');
    const hostile = '<img src=x onerror="document.title=1">';
    const [header, ...events] = readFileSync(
      join(root, 'traces/executions/paxos-forgotten-promise.ndjson'),
      'utf8',
    )
      .trim()
      .split('\n');
    const lines = events.map((line) =>
      line.replace('"action"', `"note":${JSON.stringify(hostile)},"action"`),
    );
    await drop(page, { [`${hostile}.ndjson`]: [header, ...lines].join('\n') });
    await expectText(page, hostile);
    expect(await page.evaluate(() => [document.title, document.querySelectorAll('img').length])).toEqual([
      'Synod',
      0,
    ]);
    expect(errors).toEqual([]);
  });

  it('shows 100,000 events, and draws those that are seen', async () => {
    const { page } = await open(browser, '');
    const header = '{"trace":1,"spec":"Large"}';
    const events = Array.from(
      { length: 100_000 },
      (_, index) => `{"action":"Up","state":{"x":${index === 99_990 ? 5 : index + 1}}}`,
    );
    const module =
      "---- MODULE Large ----\nEXTENDS Naturals\nVARIABLE x\nInit == x = 0\nUp == x' = x + 1\n====";
    await drop(page, {
      'log.ndjson': [header, ...events].join('\n'),
      'Large.tla': module,
      'Large.cfg': 'INIT Init NEXT Up',
    });
    await expectText(page, 'Line 99992 takes a step that is not allowed');
    expect(await page.evaluate(() => document.querySelectorAll('.run li').length)).toBeLessThan(100);
    await page.evaluate(() => document.querySelector('.run')?.scrollTo(0, 31 * 50_000));
    await expectText(page, '50000');
  });

  it("runs the packages in a program of somebody's own", async () => {
    const { page } = await open(browser, '');
    await page.addScriptTag({ content: await bundled() });
    expect(await page.evaluate('answer')).toEqual(expected);
  });

  it('asks nobody for anything, in its worker neither', async () => {
    let requests = 0;
    const server = createServer((_, response) => {
      requests += 1;
      response.end();
    });
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
    const { page } = await open(browser, '#logs');
    const tried = await page.evaluate(async (url) => {
      const work = `fetch(${JSON.stringify(url)}).then(() => postMessage('sent'), () => postMessage('refused'))`;
      const worker = new Worker(URL.createObjectURL(new Blob([work])));
      const own = new Promise((resolve) => worker.addEventListener('message', ({ data }) => resolve(data)));
      return [
        await fetch(url).then(
          () => 'sent',
          () => 'refused',
        ),
        await own,
      ];
    }, address);
    server.close();
    expect([tried, requests]).toEqual([['refused', 'refused'], 0]);
  });
});
