import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { CoverageReport } from '@synod/conformance';
import { describe, expect, it } from 'vitest';
import { root } from '../../synod.js';
import { recorded, slow } from '../validate/fixtures.js';
import { createLampFixture, lampTrace } from './lamp.js';

const { dir, write, read, coverage } = createLampFixture();
const json = async (args: readonly string[]): Promise<CoverageReport> =>
  JSON.parse((await coverage([...args, '--json'])).stdout) as CoverageReport;

describe('synod coverage', () => {
  it('reports what traces cover and how to reach the uncovered steps', slow, async () => {
    const { status, stdout, stderr } = await coverage(['on-off.ndjson', 'on.ndjson', 'dim.ndjson']);
    expect(stdout).toBe(`\
lamp.graph.ndjson  total  covered     %  possibly
actions                5        3  60.0         0
transitions            6        2  33.3         2
states                 3        2  66.6         0

actions not covered: Break, Mend

action  transitions  covered      %  possibly
Break             1        0    0.0         0  not covered
Mend              1        0    0.0         0  not covered
Dim               2        0    0.0         2  covered, transition unknown
Off               1        1  100.0         0
On                1        1  100.0         0

shortest path to an uncovered transition of each action
  On → Break
  On → Dim(1)  (possibly covered)
  On → Break → Mend

3 traces: 3 conform; 2 conforming traces add no coverage
not checked: the assumptions, invariants and properties: requires the TLA+ module and its cfg file (--spec, --cfg)
`);
    expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
  });

  it('expands a directory to its traces, sorted by name', slow, async () => {
    const { traces, steps } = await json(['runs']);
    expect(traces.map(({ files, fresh }) => [files, fresh])).toEqual([
      [[join('runs', 'a.ndjson')], 1],
      [[join('runs', 'b.ndjson')], 1],
    ]);
    expect(steps).toEqual({ total: 6, taken: 2, perhaps: 0 });
  });

  it('accepts several files of one execution, and an application log with --map', slow, async () => {
    const model = ['--model', 'MCPaxosTiny', '--json'];
    const clock = await coverage([recorded('paxos-clock'), '--together', ...model], { cwd: root });
    const report = JSON.parse(clock.stdout) as CoverageReport;
    expect(report.traces).toHaveLength(1);
    expect(report.traces[0]?.files).toHaveLength(3);
    expect(report.actions.taken).toBe(4);
    const mapped = await coverage(
      ['etcd.ndjson', '--map', 'etcd.map.json', '--graph', 'Terms.graph.ndjson', '--spec', 'Terms.tla'],
      { cwd: join(root, 'examples/logs') },
    );
    expect(mapped.status).toBe(0);
    expect(mapped.stdout).toMatch(/^transitions +\d+ +[1-9]/m);
  });

  it('reads standard input', slow, async () => {
    const { status, stdout } = await coverage(['-', '--json'], {
      input: `${lampTrace('On', 'Off').join('\n')}\n`,
    });
    expect(status).toBe(0);
    expect((JSON.parse(stdout) as CoverageReport).steps.taken).toBe(2);
  });
});

describe('traces that are not counted', () => {
  it('a diverging trace is reported with its line, is not counted, and exits with 1', slow, async () => {
    const { status, stdout, stderr } = await coverage(['on.ndjson', 'wrong.ndjson']);
    expect(stderr).toBe(
      'synod: wrong.ndjson:3: Lamp does not allow Mend here (1 of 2 events match); excluded from coverage. For details, run: synod validate wrong.ndjson --graph lamp.graph.ndjson\n',
    );
    expect(stdout).toMatch(/^transitions +6 +1 +16\.6 +0$/m);
    expect(stdout).toMatch(/^2 traces: 1 conforms, 1 diverges$/m);
    expect(status).toBe(1);
  });

  it('the suggested validate command is shell-quoted', slow, async () => {
    write("it's wrong.ndjson", lampTrace('Off'));
    const { stderr } = await coverage(["it's wrong.ndjson"]);
    expect(stderr).toContain(String.raw`synod validate 'it'\''s wrong.ndjson' --graph lamp.graph.ndjson`);
  });

  it(
    'an unreadable trace exits with 2, or 1 if another diverges, and the others still count',
    slow,
    async () => {
      const { status, stdout, stderr } = await coverage(['cut.ndjson', 'on.ndjson', 'gone.ndjson']);
      expect(stderr).toBe(
        [
          'synod: cut.ndjson:2: this line is not JSON, or it is truncated; expected one JSON object per line.',
          'synod: gone.ndjson: No such file.',
          '',
        ].join('\n'),
      );
      expect(stdout).toMatch(/^3 traces: 1 conforms, 2 inconclusive$/m);
      expect(status).toBe(2);
      expect((await coverage(['cut.ndjson', 'wrong.ndjson'])).status).toBe(1);
    },
  );

  it('a trace of another specification is inconclusive', slow, async () => {
    write('other.ndjson', ['{"trace":1,"spec":"Paxos"}', '{"action":"On"}']);
    const { status, stderr } = await coverage(['on.ndjson', 'other.ndjson']);
    expect(status).toBe(2);
    expect(stderr).toMatch(/^synod: other\.ndjson:1: spec: the trace is for Paxos/);
  });

  it('a timeout exits with 2', slow, async () => {
    const { status, stderr } = await coverage(['on.ndjson', '--timeout', '0.000001']);
    expect(status).toBe(2);
    // The clock may be read first while the model is explored, or while the trace is matched.
    expect(stderr).toMatch(/^synod: (?:on\.ndjson|timed out while exploring)[^\n]*\n$/);
  });
});

describe('thresholds', () => {
  // 2 of 5 actions, 2 of 6 steps, 2 of 3 states.
  it.each([
    ['--min-actions', '40', 0],
    ['--min-actions', '40.000000001', 1],
    ['--min-steps', '33.3', 0],
    ['--min-steps', '33.4', 1],
    ['--min-states', '66.6', 0],
    ['--min-states', '66.7', 1],
  ])('%s %s: exit code %d', slow, async (option, percent, expected) => {
    const { status, stdout, stderr } = await coverage([
      'on-off.ndjson',
      option,
      percent,
      '--out',
      'missed.json',
    ]);
    expect(status).toBe(expected);
    const kind = option.slice('--min-'.length);
    const message = new RegExp(`^synod: ${kind}: .*${percent.slice(0, 4)}.*\n$`);
    expect(stderr).toMatch(expected === 0 ? /^$/ : message);
    // The report is still written.
    expect(stdout).toMatch(/^transitions +6 +2 +33\.3/m);
    expect(JSON.parse(read('missed.json'))).toHaveProperty('steps.taken', 2);
  });

  it('that are not met are reported on standard error, one line each', slow, async () => {
    const all = ['--min-actions', '100', '--min-steps', '100', '--min-states', '100'];
    const { status, stdout, stderr } = await coverage(['on-off.ndjson', ...all, '--json']);
    expect(stderr.match(/^synod: (?:actions|steps|states): /gm)).toHaveLength(3);
    expect(JSON.parse(stdout)).toHaveProperty('coverage', 1);
    expect(status).toBe(1);
  });

  it('count only definite coverage', slow, async () => {
    const definite = await coverage(['on-off.ndjson', 'dim.ndjson', '--min-steps', '34']);
    expect(definite.status).toBe(1);
    write('dim-1.ndjson', lampTrace('On', { action: 'Dim', params: [1] }));
    expect((await coverage(['on-off.ndjson', 'dim-1.ndjson', '--min-steps', '50'])).status).toBe(0);
  });
});

describe('output files', () => {
  it('contain the same report as --json, and an HTML page', slow, async () => {
    const { status, stdout } = await coverage(['runs', '--json', '--out', 'r.json', '--html', 'r.html']);
    expect(status).toBe(0);
    expect(read('r.json')).toBe(stdout);
    expect(read('r.html')).toContain('"coverage":{"coverage":1,"spec":"Lamp"');
  });

  it('are never stale, and are written atomically', slow, async () => {
    write('stale.json', 'an earlier report');
    expect((await coverage(['cut.ndjson', '--out', 'stale.json'])).status).toBe(2);
    expect(JSON.parse(read('stale.json'))).toMatchObject({ exitCode: 2 });
    const { status, stderr } = await coverage(['on.ndjson', '--out', 'stale.json/r.json']);
    expect(status).toBe(2);
    expect(stderr).toMatch(/^synod: stale\.json\/r\.json: Cannot write the file: .*\n$/);
    expect((await coverage(['on.ndjson', '--out', 'new/r.json'])).status).toBe(0);
    expect(existsSync(join(dir, 'new/r.json'))).toBe(true);
    expect(readdirSync(dir).filter((name) => name.endsWith('.tmp'))).toEqual([]);
  });
});
