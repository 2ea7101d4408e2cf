// @module-tag chromium
import type { Browser, Page } from 'puppeteer-core';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { browsers, drop, expectText, launch, open, press, writeReport } from './browsers.js';

const acceptors = ['a', 'b', 'c'];
const header = { trace: 1, spec: 'ObservedPaxos', constants: { Acceptor: acceptors } };
const trace = (events: readonly object[]) =>
  [header, ...events].map((line) => `${JSON.stringify(line)}\n`).join('');
const each = (action: string, nodes: readonly string[], params: object) =>
  nodes.map((node) => ({ action, params: { node, ...params } }));
const round = (slot: number, ballot: number, value: string) => [
  ...each('Promise', acceptors, { slot, ballot }),
  ...each('Propose', ['a'], { slot, ballot, value }),
  ...each('Accept', ['a', 'b'], { slot, ballot, value }),
];
const rounds = (from: number, length: number) =>
  Array.from({ length }, (_, index) => round(from + index, 1, `v${from + index}`)).flat();
const ignoredVote = (slots: number) =>
  trace([...rounds(0, slots), ...round(0, 2, 'second'), ...rounds(slots, 10)]);
const textsOf = (page: Page, selector: string) =>
  page.$$eval(selector, (elements) => elements.map(({ textContent }) => textContent));

describe.skipIf(browsers[0].path === undefined)('a run of the Paxos kit', () => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await launch(browsers[0]);
  });
  afterAll(async () => browser.close());

  /** The command `drop` leaves the validation to the page. */
  async function show(command: string, files: Record<string, string>) {
    const { page, errors } = await open(
      browser,
      '',
      command === 'drop' ? undefined : writeReport(command, files, ...Object.keys(files)),
    );
    if (command === 'drop') await drop(page, files);
    onTestFinished(() => expect(errors).toEqual([]));
    return page;
  }

  it.each(['validate --html', 'page --out', 'drop'])('is shown whole by %s', async (command) => {
    const page = await show(command, { 'bad.ndjson': ignoredVote(100) });
    await expectText(page, 'line 605 of 667');
    await expectText(page, 'show 591 steps');
    expect(await textsOf(page, '.cell')).toEqual(['"v0"', '"v0"']);
    expect(await textsOf(page, '.chosen')).toHaveLength(3);
    expect(await textsOf(page, '.illegal')).toEqual(['× "second"']);
    await press(page, 'a votes for "v0"');
    await expectText(page, 'line 6 of 667');
    expect(await textsOf(page, '.chosen')).toEqual([]);
    await expectText(
      await show(command, {
        'good.ndjson': trace([...rounds(0, 1), ...each('Decide', ['a'], { slot: 0, value: 'v0' })]),
      }),
      'line 8 of 8',
    );
  });

  it('keeps the cited lines of more than 100,000 events', async () => {
    const page = await show('validate --html', { 'long.ndjson': ignoredVote(17_000) });
    await expectText(page, 'leave out 2,060 events');
    await press(page, 'b votes for "v0"');
    await expectText(page, 'line 7 of 102067');
  });

  it.each(['page --out', 'drop'])(
    'has the members, ballots and values of its own group, with a file per node: %s',
    async (command) => {
      const value = '</script><img>';
      const group = 'g';
      const events = [
        ...each('PromiseAll', acceptors, { group: 'other', ballot: [99, 'a'] }),
        ...each('Configure', ['c', 'd'], { group, slot: 1, acceptors: ['c', 'd'] }),
        ...each('PromiseAll', ['c', 'd'], { group, ballot: [9, 'c'] }),
        ...each('Propose', ['c'], { group, slot: 1, ballot: [9, 'c'], value }),
        ...each('PromiseAll', ['d'], { group, ballot: [10, 'd'] }),
        ...each('Accept', ['c', 'd'], { group, slot: 1, ballot: [9, 'c'], value }),
      ];
      const fileOf = (node: string) => [
        `${node}.ndjson`,
        trace(events.filter(({ params }) => params.node === node)),
      ];
      const page = await show(command, Object.fromEntries([...acceptors, 'd'].map(fileOf)));
      await expectText(page, 'A quorum is any 2 of c, d.');
      expect(await textsOf(page, '.header-row .started')).toEqual([`[9,"c"]"${value}"`, '[10,"d"]']);
      expect(await textsOf(page, '.failing .number')).toEqual(['d.ndjson:5']);
    },
  );
});
