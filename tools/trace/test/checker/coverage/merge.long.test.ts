import type { CoverageReport } from '@synod/conformance';
import { describe, expect, it } from 'vitest';
import { slow } from '../validate/fixtures.js';
import { createLampFixture } from './lamp.js';

const { write, read, coverage } = createLampFixture();
const parseReport = (text: string): CoverageReport => JSON.parse(text) as CoverageReport;

/** Writes the coverage report of some traces to a file, and returns it. */
async function writeReport(file: string, ...traces: readonly string[]): Promise<CoverageReport> {
  await coverage([...traces, '--out', file]);
  return parseReport(read(file));
}

describe('merging reports', () => {
  it('gives the same result as one run over all traces, even if new traces are added', slow, async () => {
    await writeReport('1.json', 'on-off.ndjson');
    await writeReport('2.json', 'break.ndjson', 'dim.ndjson');
    const combined = withoutFresh(
      parseReport((await coverage(['on-off.ndjson', 'break.ndjson', 'dim.ndjson', '--json'])).stdout),
    );
    const merged = await coverage(['--merge', '1.json', '2.json', '--json']);
    expect(merged.status).toBe(0);
    expect(withoutFresh(parseReport(merged.stdout))).toEqual(combined);
    const both = await coverage(['break.ndjson', 'dim.ndjson', '--merge', '1.json', '--json']);
    expect(withoutFresh(parseReport(both.stdout))).toEqual(combined);
    expect((await coverage(['--merge', '1.json', '--merge', '2.json', '--json'])).stdout).toBe(merged.stdout);
  });

  it('meets a threshold that neither report meets alone', slow, async () => {
    await writeReport('1.json', 'on-off.ndjson');
    await writeReport('2.json', 'break.ndjson');
    const thresholds = ['--min-states', '100', '--min-steps', '66.6'];
    expect((await coverage(['--merge', '1.json', ...thresholds])).status).toBe(1);
    expect((await coverage(['--merge', '2.json', ...thresholds])).status).toBe(1);
    expect((await coverage(['--merge', '1.json', '2.json', ...thresholds])).status).toBe(0);
  });

  it('preserves non-conforming traces and their exit code', slow, async () => {
    await writeReport('bad.json', 'on.ndjson', 'wrong.ndjson');
    const { status, stderr } = await coverage(['--merge', 'bad.json']);
    expect(status).toBe(1);
    expect(stderr).toContain('wrong.ndjson:3: Lamp does not allow Mend here');
    await writeReport('cut.json', 'on.ndjson', 'cut.ndjson');
    expect((await coverage(['--merge', 'cut.json'])).status).toBe(2);
  });
});

describe('--merge exits with 2 for a report', () => {
  const good = (): Promise<CoverageReport> => writeReport('good.json', 'on.ndjson');
  const cases: readonly [string, () => string | object, RegExp][] = [
    [
      'that is for another graph',
      async () => ({ ...(await good()), graph: 'f'.repeat(64) }),
      /a different graph than lamp/,
    ],
    ['that has another format version', async () => ({ ...(await good()), coverage: 2 }), /version 2/],
    ['that is not a coverage report', () => ({ some: 'thing' }), /not a coverage report/],
    ['that is not a JSON object', () => [1], /not a coverage report/],
    ['that is actually a trace', () => '{"trace":1}\n{"action":"On"}\n', /List traces before --merge/],
    ['that is empty', () => '', /not a JSON object/],
    [
      'whose bitset is too short',
      async () => ({ ...(await good()), sets: { ...(await good()).sets, stepsTaken: '' } }),
      /stepsTaken/,
    ],
    [
      'whose counts contradict its bitsets',
      async () => ({ ...(await good()), steps: { total: 6, taken: 5, perhaps: 0 } }),
      /taken/,
    ],
    [
      'that has an unknown action',
      async () => ({ ...(await good()), sets: { ...(await good()).sets, actionsTaken: ['X'] } }),
      /"X"/,
    ],
    ['whose traces field is missing', async () => ({ ...(await good()), traces: undefined }), /traces/],
  ];

  it.each(cases)('%s', slow, async (_, build, message) => {
    const content = await Promise.resolve(build());
    write('bad.json', typeof content === 'string' ? content : JSON.stringify(content));
    const { status, stdout, stderr } = await coverage(['on.ndjson', '--merge', 'bad.json']);
    expect(stderr).toMatch(/^synod: bad\.json: [^\n]*\n$/);
    expect(stderr).toMatch(message);
    expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
  });

  it('that does not exist', slow, async () => {
    const { status, stderr } = await coverage(['--merge', 'gone.json']);
    expect(stderr).toMatch(/^synod: gone\.json: Cannot read the report: [^\n]*\n$/);
    expect(status).toBe(2);
  });

  it('that has no traces', slow, async () => {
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
    expect(stderr).toBe('synod: the reports contain no traces, so there is no coverage to measure\n');
    expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
  });
});

/** Drops `fresh`, each trace's count of newly covered transitions, which depends on the earlier traces in the run. */
function withoutFresh(report: CoverageReport): object {
  const sorted = report.traces.toSorted((a, b) => ((a.files[0] ?? '') < (b.files[0] ?? '') ? -1 : 1));
  return { ...report, traces: sorted.map(({ fresh: _, ...trace }) => trace) };
}
