import type { TraceReport } from '@synod/conformance';
import { divergenceText } from '@synod/conformance/text';
import type { PageContent } from '@synod/page';
import { beforeAll, describe, expect, it } from 'vitest';
import type { Run } from '../../synod.js';
import { createFixture, linesOf, slow } from './fixtures.js';

const { write, read, validate } = createFixture();

describe('machine-readable output of one run', () => {
  let run: Run;
  beforeAll(async () => {
    write('lost.ndjson', linesOf('paxos-lost-line.ndjson'));
    write('good.ndjson', linesOf('consensus.ndjson'));
    write('bad.ndjson', ['{"trace":1,"spec":"Consensus","model":"MCConsensus"}', '{"acti', '{}']);
    // Trace values are untrusted.
    write('hostile.ndjson', [
      '{"trace":1,"spec":"Paxos","model":"MCPaxosTiny"}',
      '{"action":"Phase1b","state":{"maxVal":{"a1":"<img src=x onerror=alert(1)>\\n::error::forged"}}}',
    ]);
    const files = ['good.ndjson', 'lost.ndjson', 'bad.ndjson', 'hostile.ndjson'];
    const reports = ['--json', '--junit', 'report.xml', '--html', 'report.html'];
    run = await validate([...files, ...reports, '--suggest-hidden', '--shrink'], {
      env: { GITHUB_ACTIONS: 'true', FORCE_COLOR: '1', CI: 'true' },
    });
  }, slow.timeout);

  it('exits with 1, because a divergence takes precedence over an unreadable trace', () => {
    expect(run.status).toBe(1);
  });

  it('prints only JSON on standard output', () => {
    const { format, verdict, executions } = JSON.parse(run.stdout);
    expect({ format, verdict }).toEqual({ format: 1, verdict: 'diverges' });
    expect(executions).toMatchObject([
      { files: ['good.ndjson'], spec: 'Consensus', verdict: 'conforms', events: 3, matched: 3 },
      {
        files: ['lost.ndjson'],
        against: 'MCPaxosTiny, compiled',
        engine: 'spec',
        order: 'total',
        verdict: 'diverges',
        events: 8,
        matched: 5,
        warnings: [],
        divergence: {
          first: { index: 5, file: 'lost.ndjson', line: 7, action: 'Phase1b', params: { a: 'a1' } },
          prefixCount: 1,
          prefixes: [
            {
              matched: 5,
              cut: [5],
              stateCount: 1,
              next: [{ kind: 'parameters', possible: ['Phase1b(a3)'], conjuncts: [{ line: 83 }] }],
            },
          ],
        },
      },
      {
        files: ['bad.ndjson'],
        verdict: 'could not tell',
        reason: 'bad.ndjson:2: this line is not JSON, or it is truncated; expected one JSON object per line.',
      },
      { files: ['hostile.ndjson'], verdict: 'diverges' },
    ]);
  });

  it('suggests the missing step', () => {
    expect(JSON.parse(run.stdout).executions[1].divergence.suggestions).toEqual([
      { type: 'once', step: 'Phase1a(1)', matched: 8, conforms: true },
      { type: 'hidden', step: 'Phase1a', matched: 8, conforms: true },
    ]);
  });

  it('shrinks to a trace that diverges in the same way', slow, async () => {
    const { first, shrunk, prefixes } = JSON.parse(run.stdout).executions[1].divergence;
    expect(shrunk.shortest).toBe(true);
    expect(shrunk.events.map(({ text, line }: { text: string; line: number }) => [line, text])).toEqual([
      [2, 'Phase1a(0)'],
      [3, 'Phase1b(a1)'],
      [7, 'Phase1b(a1)'],
    ]);
    const { status, stdout } = await validate([write('shrunk.ndjson', shrunk.lines), '--json']);
    expect(status).toBe(1);
    const revalidated = JSON.parse(stdout).executions[0];
    expect(revalidated).toMatchObject({
      events: 3,
      matched: 2,
      divergence: { first: { line: 4, text: first.text } },
    });
    expect(revalidated.divergence.prefixes[0].next[0]).toMatchObject({
      kind: prefixes[0].next[0].kind,
      conjuncts: [{ text: prefixes[0].next[0].conjuncts[0].text, line: 83 }],
    });
  });

  it('writes a JUnit report with one test case per trace', () => {
    const xml = read('report.xml');
    expect(xml).toMatch(/<testsuite name="synod validate" tests="4" failures="2" errors="1" /);
    expect(xml).toContain(
      '<failure message="lost.ndjson:7: Paxos does not allow Phase1b(a1) here (5 of 8 events match)">',
    );
    expect(xml).toMatch(/<testcase classname="synod\.validate" name="good\.ndjson" time="[\d.]+"\/>/);
    expect(xml).toContain('missing event?');
    expect(xml).not.toContain('<img');
  });

  it('writes an HTML report with trace content escaped', () => {
    const html = read('report.html');
    expect(html).toMatch(/^<!doctype html>\n/);
    const data = /<script type="application\/json" id="content">(.*)<\/script>/.exec(html)?.[1] ?? '';
    expect(data).toContain('\\u003cimg src=x onerror=alert(1)>');
    const { judged: results } = JSON.parse(data) as PageContent;
    const lost = results?.find(({ report }) => report.files.join() === 'lost.ndjson');
    expect(lost?.report.divergence?.first.line).toBe(7);
    expect(lost?.report.divergence?.suggestions?.[0]?.step).toBe('Phase1a(1)');
    expect(lost?.steps.map(({ text }) => text).slice(0, 2)).toEqual(['Phase1a(0)', 'Phase1b(a1)']);
  });

  it('annotates the lines in GitHub Actions', () => {
    const commands = run.stderr.split('\n').filter((line) => line.startsWith('::'));
    expect(commands.map((line) => line.split('::', 2)[1])).toEqual([
      'error file=lost.ndjson,line=7,title=Paxos%3A parameter mismatch',
      expect.stringMatching(/^error file=bad\.ndjson,title=inconclusive$/),
      'error file=hostile.ndjson,line=2,title=Paxos%3A disabled action',
    ]);
    expect(run.stderr).not.toContain('\u001b');
  });
});

describe('terminal output', () => {
  it('has no annotations, and no colours in a pipe even in CI', slow, async () => {
    const env = { FORCE_COLOR: '1', CI: 'true', CLICOLOR_FORCE: '1' };
    const { status, stdout, stderr } = await validate(['lost.ndjson', '--suggest-hidden', '--shrink'], {
      env,
    });
    expect({ status, stderr }).toEqual({ status: 1, stderr: '' });
    expect(stdout).not.toContain('\u001b');
    expect(stdout).toContain(`
  missing event?
      if Phase1a(1) is inserted before lost.ndjson:7, the whole trace conforms
      if Phase1a is declared hidden (never logged), the whole trace conforms
  shortest sub-trace with the same divergence: 3 of 8 events
      + lost.ndjson:2  Phase1a(0)
      + lost.ndjson:3  Phase1b(a1)
      x lost.ndjson:7  Phase1b(a1)
`);
  });

  it('reports an unwritable report file before it validates', slow, async () => {
    const { status, stdout, stderr } = await validate(['good.ndjson', '--junit', 'good.ndjson/report.xml']);
    expect(stdout).toBe('');
    expect(stderr).toMatch(/^synod: good\.ndjson\/report\.xml: cannot write the report: .*\n$/);
    expect(status).toBe(2);
  });
});

it('formats a report parsed from JSON the same way as the command does', slow, async () => {
  const file = write('forgotten.ndjson', linesOf('paxos-forgotten-promise.ndjson'));
  const { executions } = JSON.parse((await validate([file, '--json'])).stdout) as {
    executions: [TraceReport];
  };
  const text = divergenceText(executions[0]);
  // The JSON report stores this set as a single string.
  expect(text).toMatch(/\/\\ msgs = \{\[.*\],\n +\[/);
  expect((await validate([file])).stdout).toContain(text);
});
