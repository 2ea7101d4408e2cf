import { stripVTControlCharacters } from 'node:util';
import type { DivergenceReport, PrefixReport, TraceReport } from '@synod/conformance';
import pc from 'picocolors';
import { describe, expect, it } from 'vitest';
import { reasonLine, reportText, warningLines } from '../../../src/checker/validate/print-reports.js';
import { hostile } from './hostile-report.js';
import { longLanes, twoCuts } from './lane-reports.js';
import * as reports from './reports.js';

const plain = pc.createColors(false);

describe('the terminal report', () => {
  it.each<[string, readonly TraceReport[]]>([
    ['table', [reports.conforming, reports.conformingModel, reports.inconclusive]],
    ['observation', [reports.observation]],
    ['action', [reports.action]],
    ['parameters', [reports.parameters]],
    ['init', [reports.init]],
    ['two-cuts', [twoCuts]],
    ['long-lanes', [longLanes(1000)]],
  ])('for %s matches the golden file', async (name, shown) => {
    await expect(`${reportText(shown, plain)}\n`).toMatchFileSnapshot(`golden/${name}.txt`);
  });

  it('has the same text with and without colours', () => {
    const all = [reports.observation, twoCuts, reports.inconclusive];
    const coloured = reportText(all, pc.createColors(true));
    expect(coloured).toContain('\u001b[31mx Phase1b(a1)');
    expect(stripVTControlCharacters(coloured)).toBe(reportText(all, plain));
  });

  it('contains no control characters and no line that looks like a workflow command', () => {
    const text = reportText([hostile], plain);
    expect(text).toContain('\\u001b[31m\\u000a::warning::forged');
    expect(text).toContain('"\\u202e"');
    expect(text.replaceAll('\n', '')).not.toMatch(/[\p{Cc}\p{Cf}]/u);
    expect(text.split('\n').filter((line) => /^\s*::|##\[/.test(line))).toEqual([]);
  });

  it('describes a divergence that has no details', () => {
    const { divergence: _, ...bare } = reports.observation;
    expect(reportText([bare], plain).split('\n')[0]).toBe(
      'trace.ndjson: the trace does not conform to Paxos (4 of 6 events match)',
    );
  });

  it('counts the longest prefixes that it omits', () => {
    const divergence = twoCuts.divergence as DivergenceReport;
    const prefixes = Array.from({ length: 9 }, () => divergence.prefixes[1] as PrefixReport);
    const text = reportText(
      [{ ...twoCuts, divergence: { ...divergence, prefixes, prefixCount: 120 } }],
      plain,
    );
    const lines = text.split('\n').filter((line) => line.includes('longest prefix'));
    expect(lines).toHaveLength(2 + 5 + 1);
    expect(lines.slice(-2)).toEqual([
      '  longest prefix 7 of 120: 6 events (a1 1, a2 2, p0 3), cannot continue with Phase2b(a1)',
      '  and 113 more longest prefixes',
    ]);
  });

  it('starts with the prefix that precedes the first unmatched event', () => {
    const divergence = twoCuts.divergence as DivergenceReport;
    const other = { ...divergence, prefixes: divergence.prefixes.toReversed() };
    expect(reportText([{ ...twoCuts, divergence: other }], plain)).toBe(reportText([twoCuts], plain));
  });

  it('suggests no missing line if no initial state matches "init"', () => {
    const { suggestions = [] } = reports.action.divergence ?? {};
    const divergence = { ...(reports.init.divergence as DivergenceReport), suggestions };
    expect(reportText([{ ...reports.init, divergence }], plain)).toBe(reportText([reports.init], plain));
  });

  it('describes an observation without an action', () => {
    const [prefix] = reports.observation.divergence?.prefixes ?? [];
    const first = { index: 4, file: 'trace.ndjson', line: 6, state: { maxBal: 1 }, text: 'any step' };
    const next = prefix?.next.map((mismatch) => ({ ...mismatch, event: first })) ?? [];
    const divergence = {
      first,
      prefixCount: 1,
      lanes: [{ events: [first] }],
      prefixes: [{ matched: 0, cut: [0], states: [], stateCount: 0, enabled: [], next }],
    };
    expect(reportText([{ ...reports.observation, divergence }], plain)).toMatch(
      /^trace.ndjson:6: Paxos cannot be in the logged state here \(4 of 6 events match\)\n/,
    );
  });
});

describe('the per-process lanes', () => {
  const reportWithProcesses = (processes: number, text: string): TraceReport => {
    const lanes = Array.from({ length: processes }, (_, i) => ({
      process: `process-${i}`,
      events: [reports.event(i, text, [], { process: `process-${i}` })],
    }));
    const next = lanes.slice(-2).map(({ events }) => ({
      event: events[0] as never,
      kind: 'action' as const,
      message: 'No.',
      conjuncts: [],
      possible: [],
    }));
    const cut = lanes.map((_, i) => (i < processes - 2 ? 1 : 0));
    const prefix = { matched: processes - 2, cut, states: [], stateCount: 0, enabled: [], next };
    const divergence = {
      first: (next[0] as { event: never }).event,
      lanes,
      prefixCount: 1,
      prefixes: [prefix],
    };
    return { ...twoCuts, divergence };
  };

  it.each([2, 3, 5, 8, 9, 30])('of %d processes fit in 100 columns', (processes) => {
    const lines = reportText(
      [reportWithProcesses(processes, 'An action with a name that is rather long')],
      plain,
    ).split('\n');
    const drawn = lines.filter(
      (line) => /^ +\d+ (?: |process)/.test(line) || line.startsWith('  line') || line.includes('----'),
    );
    expect(drawn.length).toBeGreaterThan(processes > 8 ? 8 : processes);
    expect(Math.max(...drawn.map(({ length }) => length))).toBeLessThanOrEqual(100);
  });

  it('always include the processes that have an unmatched event', () => {
    const text = reportText([reportWithProcesses(30, 'Act')], plain);
    expect(text.match(/^ .* x Act/gm)).toHaveLength(2);
    expect(text).toContain('  18 more processes are not shown');
  });

  it('do not mark an event as rejected if it is waiting for other events', () => {
    const divergence = twoCuts.divergence as DivergenceReport;
    const [prefix] = divergence.prefixes as [PrefixReport];
    const prefixes = [{ ...prefix, next: prefix.next.slice(0, 1) }];
    const text = reportText([{ ...twoCuts, divergence: { ...divergence, prefixes, prefixCount: 1 } }], plain);
    expect(text.split('\n').filter((line) => /^ +\d+ +[x.] /.test(line))).toEqual([
      '     4  x Phase1b(a1)',
      '     4                                . Phase2a(0, v2)',
    ]);
  });

  it('order events from several files by distance from the cut if their order is unknown', () => {
    const [prefix] = twoCuts.divergence?.prefixes.slice(1) ?? [];
    expect(prefix?.behaviour).toBeUndefined();
    const rows = reportText([twoCuts], plain)
      .split('longest prefix 2 of 2')[1]
      ?.split('\n')
      .filter((line) => line.includes(' + P'));
    expect(rows?.map((line) => line.trim().replace(/^\d+ +. /, ''))).toEqual([
      'Phase1a(0)',
      'Phase1b(a2)',
      'Phase2a(0, v1)',
      'Phase1b(a1)',
      'Phase2b(a2)',
      'Phase2a(0, v2)',
    ]);
  });
});

describe('standard error', () => {
  it('has one line per warning, which names the trace file exactly once', () => {
    expect(warningLines(reports.conforming)).toEqual([
      'good.ndjson: the parameters of Send were not compared; pass --spec FILE.tla',
    ]);
    expect(warningLines(reports.inconclusive)).toEqual(['long.ndjson:801: skipped the truncated last line']);
    expect(warningLines(hostile)[0]).not.toContain('\n');
  });

  it('has the reason for an inconclusive result', () => {
    expect(reasonLine(reports.inconclusive)).toBe(
      'long.ndjson: the frontier has more than 1000 states after line 412: raise --max-frontier',
    );
    expect(reasonLine(reports.conforming)).toBeUndefined();
  });
});
