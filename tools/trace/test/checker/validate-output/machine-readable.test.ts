import { basename, dirname } from 'node:path';
import type { TraceReport } from '@synod/conformance';
import { concludeReports } from '@synod/validate/internal';
import { describe, expect, it, vi } from 'vitest';
import { annotations, junitCases } from '../../../src/checker/validate/ci-reports.js';
import { reportsJson } from '../../../src/checker/validate/print-reports.js';
import { junitXml } from '../../../src/terminal/junit-xml.js';
import { hostile } from './hostile-report.js';
import { longLanes, twoCuts } from './lane-reports.js';
import { reportsSchema } from './report-schema.js';
import * as reports from './reports.js';

const reportsJunit = (...args: Parameters<typeof junitCases>) => junitXml('validate', junitCases(...args));

const jsonOf = (executions: readonly TraceReport[]): string =>
  reportsJson({ executions, skippedFiles: [], conclusion: concludeReports(executions, [], false) });

const allReports = [
  reports.conforming,
  reports.conformingModel,
  reports.observation,
  reports.action,
  reports.parameters,
  reports.init,
  reports.inconclusive,
  twoCuts,
  longLanes(20 + 42),
  hostile,
];

describe('the JSON report', () => {
  it('includes every field of every report', () => {
    const json: unknown = JSON.parse(jsonOf(allReports));
    expect(reportsSchema.parse(json)).toEqual(json);
    expect(json).toEqual({
      format: 1,
      exitCode: 1,
      verdict: 'diverges',
      unchecked: expect.arrayContaining([expect.objectContaining({ kind: 'trace', status: 'undecided' })]),
      executions: JSON.parse(JSON.stringify(allReports)),
    });
  });

  it.each([
    ['conforms', [reports.conforming]],
    ['diverges', [reports.inconclusive, reports.action]],
    ['could not tell', [reports.conforming, reports.inconclusive]],
    ['could not tell', []],
  ])('has the overall verdict %s', (verdict, executions) => {
    expect(JSON.parse(jsonOf(executions))).toMatchObject({ verdict });
  });
});

describe('the JUnit report', () => {
  it('has a test case for each execution', () => {
    const xml = reportsJunit([reports.conforming, reports.observation, reports.inconclusive]);
    const lines = xml.split('\n');
    expect(lines[2]).toBe(
      '  <testsuite name="synod validate" tests="3" failures="1" errors="1" time="0.360">',
    );
    expect(lines[3]).toBe('    <testcase classname="synod.validate" name="good.ndjson" time="0.120">');
    expect(lines[4]).toContain('<system-err>good.ndjson: the parameters of Send');
    expect(lines[7]).toBe(
      '      <failure message="trace.ndjson:6: Phase2b(a1) does not lead to the logged state (4 of 6 events match)">trace.ndjson:6: Phase2b(a1) does not lead to the logged state (4 of 6 events match)',
    );
    expect(xml).toContain('      maxBal[a1]: the trace has 1, the specification has 0\n');
    expect(xml).toContain(
      '<error message="the frontier has more than 1000 states after line 412: raise --max-frontier"/>',
    );
  });

  it('has the counts of a log', () => {
    const counts = { total: 3, events: 2, ignored: 0, skipped: 0, unreadable: 1, gaps: 0, continuations: 0 };
    const records = { ...counts, unusedRules: ['rule 2'], unusedPaths: [] };
    expect(reportsJunit([{ ...reports.conforming, records }])).toContain(
      '3 records: 2 events, 0 ignored, 1 unreadable; 1 rule never applied',
    );
  });

  it('escapes markup from a trace', () => {
    const xml = reportsJunit([hostile]);
    expect(xml).not.toContain('<script>');
    expect(xml).not.toContain('\u001b');
    expect(xml).toContain('name="&quot;&gt;&lt;img src=x onerror=alert(2)&gt;.ndjson"');
  });
});

describe('GitHub annotations', () => {
  it('show a divergence at its line, with the full explanation on one line', () => {
    expect(annotations([reports.action])).toEqual([
      '::error file=trace.ndjson,line=2,title=Paxos%3A disabled action::trace.ndjson:2: Paxos does not allow Phase1b(a1) here (0 of 2 events match)%0A' +
        '  disabled action: Phase1b is not enabled in this state%0A' +
        '  false: \\E m \\in msgs : m.type = "1a"  (msgs is empty)  at specs/Paxos.tla:81%0A' +
        '      a: a1%0A' +
        '  missing event?%0A' +
        '      if Phase1a(0) is inserted before trace.ndjson:2, the whole trace conforms%0A' +
        '      if Phase1a is declared hidden (never logged), the whole trace conforms',
      expect.stringMatching(/^::error file=specs\/Paxos.tla,line=81,/),
    ]);
  });

  it('show inconclusive results and warnings', () => {
    expect(annotations([reports.conforming, reports.inconclusive])).toEqual([
      '::warning file=good.ndjson,title=Paxos%3A some values could not be compared::good.ndjson: the parameters of Send were not compared; pass --spec FILE.tla',
      '::error file=long.ndjson,title=Paxos%3A inconclusive::long.ndjson: the frontier has more than 1000 states after line 412: raise --max-frontier',
      '::warning file=long.ndjson,title=Paxos%3A some values could not be compared::long.ndjson:801: skipped the truncated last line',
    ]);
  });

  it('show an initial state mismatch at the first line', () => {
    expect(annotations([reports.init])[0]).toMatch(
      /^::error file=trace\.ndjson,line=1,title=Paxos%3A initial state mismatch::/,
    );
  });

  it('use paths relative to the repository root, and no path for standard input', () => {
    const annotationFor = (file: string): string =>
      annotations([{ ...reports.inconclusive, files: [file], warnings: [] }], '/project')[0] as string;
    expect(annotationFor('/project/traces/a,b:1%.ndjson')).toMatch(
      /^::error file=traces\/a%2Cb%3A1%25\.ndjson,title=/,
    );
    expect(annotationFor('/elsewhere/a.ndjson')).toMatch(/^::error file=\/elsewhere\/a\.ndjson,title=/);
    expect(annotationFor('-')).toMatch(/^::error title=/);
  });

  it.each([
    ['in a subdirectory of the repository', dirname(process.cwd()), `${basename(process.cwd())}/bad.ndjson`],
    ['at the repository root', process.cwd(), 'bad.ndjson'],
    ['with an unknown repository root', '/no/such/folder', 'bad.ndjson'],
    ['outside the repository', import.meta.dirname, 'bad.ndjson'],
  ])('resolve the path when the workflow step runs %s', (_, workspace, file) => {
    vi.stubEnv('GITHUB_WORKSPACE', workspace);
    const [line] = annotations([{ ...reports.inconclusive, files: ['bad.ndjson'], warnings: [] }]);
    vi.unstubAllEnvs();
    expect(line?.split(',')[0]).toBe(`::error file=${file}`);
  });

  it('stay on one line whatever a trace contains', () => {
    const lines = annotations([hostile]);
    expect(lines.map((line) => line.split('::')[1]?.split(' ')[0])).toEqual(['error', 'warning']);
    expect(lines.join('')).not.toMatch(/\p{Cc}|##\[/u);
  });
});

it('names the event that was not heard, in annotations and in JUnit', () => {
  const divergence = reports.action.divergence as NonNullable<TraceReport['divergence']>;
  const causal = {
    observer: 'a',
    past: {},
    unheard: [{ index: 9, file: 'b.log', line: 4, text: 'Tell(b)' }],
  };
  const report = { ...reports.action, divergence: { ...divergence, causal } };
  for (const text of [annotations([report])[0], reportsJunit([report])])
    expect(text).toMatch(/not heard: .*Tell\(b\) at b.log:4/);
  expect(annotations([reports.action])[0]).not.toContain('not heard');
});
