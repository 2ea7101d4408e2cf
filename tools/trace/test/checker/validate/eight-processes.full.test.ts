/// <reference lib="dom" />
// @module-tag chromium
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { browsers, expectText, launch, open } from '../../../../page/test/browsers.js';
import { createFixture } from './fixtures.js';
import { paxosMapping } from './paxos-logs.js';

const { write, validate, dir } = createFixture();
const acceptors = [1, 2, 3, 4, 5].map((n) => `acceptor-${n}`);

/** Five ballots of three proposers, after which acceptor-4 votes below its promise. */
const lines = [
  ...[1, 2, 3, 4, 5].flatMap((ballot) => [
    { node: `proposer-${(ballot % 3) + 1}`, event: 'prepare', ballot },
    ...acceptors.map((node) => ({ node, event: 'promise', ballot })),
    { node: `proposer-${(ballot % 3) + 1}`, event: 'propose', ballot },
    ...acceptors.slice(0, 3).map((node) => ({ node, event: 'accepted', ballot })),
  ]),
  { node: 'acceptor-4', event: 'accepted', ballot: 4 },
].map((line, ts) => ({ ...line, ts, value: 'red' }));
const nodes = [...new Set(lines.map(({ node }) => node))];

const writeJson = (name: string, values: readonly object[]): string =>
  write(
    name,
    values.map((value) => JSON.stringify(value)),
  );

const paxosLogs = (mapping: object): string[] => [
  ...nodes.map((name) =>
    writeJson(
      `${name}.log`,
      lines.filter(({ node }) => node === name),
    ),
  ),
  '--map',
  writeJson('map.json', [{ ...mapping, constants: { Acceptor: acceptors } }]),
];

const raftTraces = (): string[] =>
  nodes.map((node) =>
    writeJson(`${node}.ndjson`, [
      { trace: 1, spec: 'ObservedRaft' },
      { action: 'Vote', params: [node, 'proposer-1', 1] },
      ...Array.from({ length: 20 }, (_, n) => ({ action: 'Store', params: [node, n + 1, 1, 'red'] })),
      ...(node === 'acceptor-4' ? [{ action: 'Vote', params: [node, node, 1] }] : []),
    ]),
  );

const kitActions: Record<string, string> = { promise: 'Promise', propose: 'Propose', accepted: 'Accept' };
const kitTraces = (): string[] =>
  nodes.map((name) =>
    writeJson(`${name}.ndjson`, [
      { trace: 1, spec: 'ObservedPaxos', constants: { Acceptor: acceptors } },
      ...lines
        .filter(({ node, event }) => node === name && event in kitActions)
        .map(({ node, event, ballot, value }) => ({
          action: kitActions[event],
          params: {
            node,
            slot: 17,
            ballot: [ballot + 8, `proposer-${(ballot % 3) + 1}`],
            ...(event !== 'promise' && { value }),
          },
        })),
    ]),
  );

describe.each([
  {
    spec: 'ObservedPaxos',
    inputs: kitTraces,
    row: /proposer-3\.ndjson:3 +\+ Propose.*\+ Accept\(acceptor-1, 17, \[13,"proposer-3"\], "red"\)/s,
    cause: 'acceptor-4.ndjson:6: acceptor-4 promises',
    rejected: 'acceptor-4.ndjson:7',
  },
  {
    spec: 'Paxos',
    inputs: () => [...paxosLogs(paxosMapping), '--engine', 'model'],
    row: /acceptor-4\.log:5 +\+ Phase1b\(acceptor-4\) +maxBal: 5/,
    cause: 'acceptor-4.log:5, where acceptor-4 promises ballot 5',
    rejected: 'acceptor-4.log:6',
  },
  {
    spec: 'ObservedRaft',
    inputs: raftTraces,
    row: /acceptor-4\.ndjson:23 +x Vote\(acceptor-4, acceptor-4, 1\)/,
    cause: 'acceptor-4.ndjson:2: acceptor-4 votes for proposer-1',
    rejected: 'acceptor-4.ndjson:23',
  },
])('a report on eight processes of $spec', ({ inputs, row, cause, rejected }) => {
  it('lists whole events with their files', async () => {
    expect((await validate([...inputs(), '--together'])).stdout).toMatch(row);
  });

  it.skipIf(browsers[0].path === undefined)('is readable in chrome at 1366 pixels', async () => {
    await validate([...inputs(), '--together', '--html', 'report.html']);
    const browser = await launch(browsers[0]);
    onTestFinished(() => browser.close());
    const { page } = await open(browser, '', join(dir, 'report.html'));
    await page.setViewport({ width: 1366, height: 768 });
    await expectText(page, cause);
    expect(await page.$eval('.failing .number', (cell) => cell.textContent)).toBe(rejected);
    const cut = await page.$$eval('.lanes span, .run .description, .run .number, .row-label', (cells) =>
      cells
        .filter((cell) => cell.scrollWidth > cell.clientWidth || cell.scrollHeight > cell.clientHeight)
        .map((cell) => cell.textContent),
    );
    expect(cut).toEqual([]);
  });
});
