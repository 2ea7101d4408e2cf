import { beforeAll, describe, expect, it } from 'vitest';
import {
  invariantCases,
  tillConfig,
  tillModule,
} from '../../../../../packages/checker/conformance/test/till.js';
import {
  emptyObjectCases,
  shelfConfig,
  shelfModule,
} from '../../../../../packages/checker/model-testing/test/shelf.js';
import { spawnSynod } from '../../synod.js';
import { reportsSchema } from '../validate-output/report-schema.js';
import { createFixture, slow } from './fixtures.js';

const { dir, write, read, validate } = createFixture();
write('Till.tla', tillModule);
write('Till.cfg', tillConfig);
write('Shelf.tla', shelfModule);
write('Shelf.cfg', shelfConfig);

const till = { trace: 1, spec: 'Till', init: { cash: 2 } };
const writeTrace = (name: string, lines: readonly object[]): string =>
  write(
    name,
    lines.map((line) => JSON.stringify(line)),
  );
const overdrawn = writeTrace('run.ndjson', [till, { action: 'Pay', params: [3] }]);

async function validateWithTlc(
  args: readonly string[],
): Promise<ReturnType<typeof reportsSchema.parse>['executions']> {
  const { stdout } = await validate([...args, '--engine', 'tlc', '--json']);
  return reportsSchema.parse(JSON.parse(stdout)).executions;
}

it('reports a violation at its line, in text, annotations and JUnit', slow, async () => {
  const args = [overdrawn, '--spec', 'Till.tla', '--junit', 'report.xml'];
  const { status, stdout, stderr } = await validate(args, { env: { GITHUB_ACTIONS: 'true' } });
  expect(stdout).toMatch(/^run\.ndjson:2: invariant NeverNegative is violated/);
  expect(stderr).toMatch(/^::error file=.*run\.ndjson,line=2,/);
  expect(read('report.xml')).toContain('<failure message="run.ndjson:2: invariant NeverNegative');
  expect(status).toBe(1);
});

it('stops --follow at an invariant violation', slow, async () => {
  expect((await validate([overdrawn, '--spec', 'Till.tla', '--follow'])).status).toBe(1);
});

it('evaluates invariants with TLC', slow, async () => {
  const files = invariantCases.map(({ header, events }, i) =>
    writeTrace(`till${i}.ndjson`, [{ ...till, ...header }, ...events]),
  );
  const broken = writeTrace('broken.ndjson', [
    { ...till, init: { cash: 10 } },
    { action: 'Pay', params: [1] },
  ]);
  const reports = await validateWithTlc([...files, broken, '--spec', 'Till.tla']);
  expect(reports.map(({ verdict, reason = '' }) => [verdict, reason])).toEqual([
    ...invariantCases.map(({ verdict, reason: message = '' }): readonly unknown[] => [
      verdict,
      expect.stringContaining(message),
    ]),
    ['could not tell', expect.stringContaining('the invariants could not be checked')],
  ]);
  expect(reports[1]?.invariants?.[0]?.explanation).toMatchObject({
    conjuncts: [],
    unexplained: expect.any(String),
  });
});

it('reports a mismatch after a gap (midRun) as inconclusive with TLC', slow, async () => {
  const rejected = { action: 'Pay', params: [1], state: { cash: 2 } };
  const late = writeTrace('late.ndjson', [{ ...till, meta: { midRun: true } }, rejected]);
  const reports = await validateWithTlc([
    late,
    writeTrace('whole.ndjson', [till, rejected]),
    '--spec',
    'Till.tla',
  ]);
  expect(reports.map(({ verdict }) => verdict)).toEqual(['could not tell', 'diverges']);
});

it('compares an empty JSON object with TLA+ values under --engine tlc', async () => {
  const files = emptyObjectCases.map(({ header, events }, i) =>
    writeTrace(`shelf${i}.ndjson`, [{ trace: 1, spec: 'Shelf', ...header }, ...events]),
  );
  const reports = await validateWithTlc([...files, '--spec', 'Shelf.tla', '--allow', 'skipped-lines']);
  const results = reports.map(({ verdict, warnings }) => [
    verdict,
    warnings[0]?.replace(/^[^:]*/, 'run').split(': {} ')[0],
  ]);
  expect(results).toEqual(emptyObjectCases.map(({ verdict, warning }) => [verdict, warning]));
});

describe.each(['spec', 'graph', 'tlc'])('the %s engine', (engine) => {
  const run = (actions: readonly string[], ...options: readonly string[]) => {
    const trace = writeTrace('dial.ndjson', [
      { trace: 1, spec: 'Dial' },
      ...actions.map((action) => ({ action })),
    ]);
    const graph = engine === 'graph' ? ['--graph', 'dial.dot', '--cfg', 'Dial.cfg'] : [];
    return validate([trace, '--spec', 'Dial.tla', '--engine', engine, ...graph, ...options]);
  };

  beforeAll(() => {
    write('Dial.tla', [
      '---- MODULE Dial ----',
      'EXTENDS Naturals',
      'VARIABLE n',
      'Init == n = 0',
      "Up == n' = n + 1",
      String.raw`Down == n > 0 /\ n' = n - 1`,
      String.raw`Next == Up \/ Down`,
      'Bound == n <= 2',
      "Grows == [][n' > n]_n",
      '====',
    ]);
    write('Dial.cfg', 'INIT Init NEXT Next CONSTRAINT Bound PROPERTY Grows');
    if (engine !== 'graph') return;
    write('Plain.cfg', 'INIT Init NEXT Next CONSTRAINT Bound');
    spawnSynod(['tlc', '-config', 'Plain.cfg', '-dump', 'dot,actionlabels', 'dial', 'Dial.tla'], {
      cwd: dir,
    });
  });

  it('enforces a safety property', slow, async () => {
    expect((await run(['Up', 'Up'])).status).toBe(0);
    const violated = await run(['Up', 'Down']);
    expect([violated.status, violated.stdout]).toEqual([
      1,
      expect.stringContaining('dial.ndjson:3: property Grows'),
    ]);
    const waived = await run(['Up', 'Down'], '--no-invariants');
    expect([waived.status, waived.stdout]).toEqual([
      0,
      expect.stringContaining('property Grows: disabled by --no-invariants'),
    ]);
  });

  it('tells a step beyond a constraint from a disabled one', slow, async () => {
    const beyond = await run(['Up', 'Up', 'Up']);
    expect([beyond.status, beyond.stderr]).toEqual([2, expect.stringContaining('CONSTRAINT Bound')]);
    expect((await run(['Down'])).status).toBe(1);
  });
});
