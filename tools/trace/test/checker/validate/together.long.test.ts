import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { root } from '../../synod.js';
import { createFixture, linesOf, recorded, rows, slow } from './fixtures.js';

const { write, validate } = createFixture();

const recordedPath = (name: string): string => join(root, recorded(name));
const [a1, a2, p0] = ['a1', 'a2', 'p0'].map((process) => recordedPath(`paxos-clock/${process}.ndjson`)) as [
  string,
  string,
  string,
];
const [header = '', ...events] = linesOf('paxos-clock/a1.ndjson');
const expectConforms = (run: { readonly status: number | null; readonly stdout: string }): void => {
  expect(rows(run.stdout).map((line) => line.replace(/^.* Paxos /, ''))).toEqual([
    'MCPaxosTiny, compiled 11 11 spec conforms',
  ]);
  expect(run.status).toBe(0);
};

describe('several files as one execution', () => {
  it('conform in any argument order', slow, async () => {
    expectConforms(await validate([p0, a2, a1, '--together']));
    expectConforms(await validate([a1, a2, p0, '--together']));
  });

  it('are inconclusive if validated separately, because their clocks refer to each other', slow, async () => {
    const { status, stdout, stderr } = await validate([a1, a2, p0]);
    expect(status).toBe(2);
    expect(stdout + stderr).toMatch(/a1\.ndjson:2.*p0/);
  });

  it("may split one process's trace in two, and may include standard input", slow, async () => {
    const early = write('early.ndjson', [header, ...events.slice(0, 2)]);
    const late = write('late.ndjson', [header, ...events.slice(2)]);
    const input = readFileSync(p0);
    expectConforms(await validate([late, a2, early, '-', '--together'], { input }));
    const { stdout, stderr } = await validate([late, a2, p0, '--together']);
    expect(stdout).toBe('');
    expect(stderr).toBe(
      'synod: late.ndjson:2: seq: process a1 starts at 2; expected 0. Events are numbered from 0, without gaps or duplicates.\n',
    );
  });

  it('treat an action as hidden if any file declares it hidden', slow, async () => {
    const hidden = header.replace('"order"', '"hidden":["Phase1a","Phase2a"],"order"');
    // The proposer is not traced, so no clock may refer to it.
    const withoutProposer = (lines: readonly string[]) =>
      lines.map((line) =>
        JSON.stringify(JSON.parse(line), (name, value) => (name === 'p0' ? undefined : value)),
      );
    const second = write('second.ndjson', withoutProposer(linesOf('paxos-clock/a2.ndjson')));
    const withHidden = write('hiding.ndjson', withoutProposer([hidden, ...events]));
    const { status, stdout } = await validate([withHidden, second, '--together']);
    expect(status, stdout).toBe(0);
    const withoutHidden = await validate([
      write('a1.ndjson', withoutProposer([header, ...events])),
      second,
      '--together',
    ]);
    expect(withoutHidden.status).toBe(1);
    expect(withoutHidden.stdout).toMatch(
      /a1\.ndjson:2: Paxos does not allow Phase1b\(a1\) here \(process a1, seq 0; 0 of 7/,
    );
  });
});

describe('time intervals', () => {
  it('constrain the order less than line order does', slow, async () => {
    const [first = '', ...others] = linesOf('paxos-interval.ndjson');
    const total = write('total.ndjson', [first.replace('interval', 'total'), ...others]);
    const { status, stdout } = await validate([recordedPath('paxos-interval.ndjson'), total]);
    expect(status).toBe(1);
    expect(stdout.split('\n')[0]).toBe(
      'total.ndjson:6: Phase2b(a1) does not lead to the logged state (process a1, seq 1; 4 of 7 events match)',
    );
    expect(rows(stdout).map((line) => line.replace(/^.* MCPaxosTiny, compiled /, ''))).toEqual([
      '7 7 spec conforms',
      '7 4 spec diverges',
    ]);
  });
});

describe('files that do not form one execution', () => {
  const other = linesOf('paxos-clock/a2.ndjson').join('\n');
  const total = linesOf('paxos.ndjson').join('\n');

  it.each<[string, string, string]>([
    [
      'different constants',
      other.replace('"trace":1', '"trace":1,"constants":{"Value":["v1"]}'),
      `a2.ndjson:1: constants.Value: {"v1"} here, but not set in ${a1}; all files of one run must agree.`,
    ],
    [
      'different modules',
      other.replace('"Paxos"', '"Voting"'),
      `a2.ndjson:1: spec: Voting here, but Paxos in ${a1}; all files of one run must agree.`,
    ],
    [
      'different orders',
      total,
      `a2.ndjson:1: order: "total" here, but "clock" in ${a1}; all files of one run must agree.`,
    ],
    [
      'a duplicate seq',
      other.replaceAll('"a1"', '"a9"').replaceAll('"a2"', '"a1"'),
      `a2.ndjson:2: seq: process a1 repeats 0 (${a1}:2); expected 4. Events are numbered from 0, without gaps or duplicates.`,
    ],
  ])('are rejected: %s', slow, async (_, content, message) => {
    const run = await validate([a1, write('a2.ndjson', content), '--together']);
    expect(run).toEqual({ status: 2, stdout: '', stderr: `synod: ${message}\n` });
  });

  it('are rejected: a total order does not relate two files', slow, async () => {
    const [one, two] = ['one.ndjson', 'two.ndjson'].map((name) => write(name, total));
    const { stderr } = await validate([one ?? '', two ?? '', '--together']);
    expect(stderr).toMatch(/^synod: two\.ndjson:1: order: with "total".*one\.ndjson.*"clock" or "interval"/);
  });
});
