import type { CoverageReport } from '@synod/conformance';
import { describe, expect, it } from 'vitest';
import { slow } from '../validate/bench.js';
import { lampBench } from './lamp.js';

const { write, read, coverage } = lampBench();
const reportOf = (text: string): CoverageReport => JSON.parse(text) as CoverageReport;

/** The report of some traces, in a file. */
async function counted(file: string, ...traces: readonly string[]): Promise<CoverageReport> {
  await coverage([...traces, '--out', file]);
  return reportOf(read(file));
}

describe('merging', () => {
  it('of reports is as if all traces had been counted at once, with traces and without', slow, async () => {
    await counted('1.json', 'on-off.ndjson');
    await counted('2.json', 'break.ndjson', 'dim.ndjson');
    const whole = withoutFresh(
      reportOf((await coverage(['on-off.ndjson', 'break.ndjson', 'dim.ndjson', '--json'])).stdout),
    );
    const merged = await coverage(['--merge', '1.json', '2.json', '--json']);
    expect(merged.status).toBe(0);
    expect(withoutFresh(reportOf(merged.stdout))).toEqual(whole);
    const both = await coverage(['break.ndjson', 'dim.ndjson', '--merge', '1.json', '--json']);
    expect(withoutFresh(reportOf(both.stdout))).toEqual(whole);
    expect((await coverage(['--merge', '1.json', '--merge', '2.json', '--json'])).stdout).toBe(merged.stdout);
  });

  it('meets a threshold that neither report meets alone', slow, async () => {
    await counted('1.json', 'on-off.ndjson');
    await counted('2.json', 'break.ndjson');
    const least = ['--min-states', '100', '--min-steps', '66.6'];
    expect((await coverage(['--merge', '1.json', ...least])).status).toBe(1);
    expect((await coverage(['--merge', '2.json', ...least])).status).toBe(1);
    expect((await coverage(['--merge', '1.json', '2.json', ...least])).status).toBe(0);
  });

  it('keeps what did not conform: its exit code is that of the runs', slow, async () => {
    await counted('bad.json', 'on.ndjson', 'wrong.ndjson');
    const { status, stderr } = await coverage(['--merge', 'bad.json']);
    expect(status).toBe(1);
    expect(stderr).toContain('wrong.ndjson:3: Lamp does not allow Mend here');
    await counted('cut.json', 'on.ndjson', 'cut.ndjson');
    expect((await coverage(['--merge', 'cut.json'])).status).toBe(2);
  });
});

describe('a report that cannot be merged', () => {
  const good = (): Promise<CoverageReport> => counted('good.json', 'on.ndjson');
  const cases: readonly [string, () => string | object, RegExp][] = [
    [
      'of another graph',
      async () => ({ ...(await good()), graph: 'f'.repeat(64) }),
      /another graph than lamp/,
    ],
    ['of another version', async () => ({ ...(await good()), coverage: 2 }), /version 2/],
    ['that is not a report', () => ({ some: 'thing' }), /not a coverage report/],
    ['that is not an object', () => [1], /not a coverage report/],
    ['that is a trace', () => '{"trace":1}\n{"action":"On"}\n', /traces stand before --merge/],
    ['that is empty', () => '', /not a JSON object/],
    [
      'with a set that is too short',
      async () => ({ ...(await good()), sets: { ...(await good()).sets, stepsTaken: '' } }),
      /stepsTaken/,
    ],
    [
      'with other counts than its sets',
      async () => ({ ...(await good()), steps: { total: 6, taken: 5, perhaps: 0 } }),
      /taken/,
    ],
    [
      'with an action that is none',
      async () => ({ ...(await good()), sets: { ...(await good()).sets, actionsTaken: ['X'] } }),
      /"X"/,
    ],
    ['without its traces', async () => ({ ...(await good()), traces: undefined }), /traces/],
  ];

  it.each(cases)('%s is exit code 2 with one line', slow, async (_, make, message) => {
    const made = await Promise.resolve(make());
    write('bad.json', typeof made === 'string' ? made : JSON.stringify(made));
    const { status, stdout, stderr } = await coverage(['on.ndjson', '--merge', 'bad.json']);
    expect(stderr).toMatch(/^synod: bad\.json: [^\n]*\n$/);
    expect(stderr).toMatch(message);
    expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
  });

  it('that is not there is exit code 2', slow, async () => {
    const { status, stderr } = await coverage(['--merge', 'gone.json']);
    expect(stderr).toMatch(/^synod: gone\.json: The report cannot be read: [^\n]*\n$/);
    expect(status).toBe(2);
  });

  it('that has no traces counts nothing', slow, async () => {
    const report = await good();
    const none = { total: 0, taken: 0, perhaps: 0 };
    const empty = {
      ...report,
      actions: { ...none, total: 5 },
      steps: { ...none, total: 6 },
      states: { ...none, total: 3 },
      traces: [],
      sets: {
        stepsTaken: 'AA==',
        stepsPerhaps: 'AA==',
        statesTaken: 'AA==',
        statesPerhaps: 'AA==',
        actionsTaken: [],
        actionsPerhaps: [],
      },
    };
    write('empty.json', JSON.stringify(empty));
    const { status, stdout, stderr } = await coverage(['--merge', 'empty.json']);
    expect(stderr).toBe('synod: the reports have no traces: a suite without traces covers nothing\n');
    expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
  });
});

/** The number of new steps in a trace depends on the traces counted before it, and so on the run. */
function withoutFresh(report: CoverageReport): object {
  const inOrder = report.traces.toSorted((one, other) =>
    (one.files[0] ?? '') < (other.files[0] ?? '') ? -1 : 1,
  );
  return { ...report, traces: inOrder.map(({ fresh: _, ...trace }) => trace) };
}
