import { noColours } from '@synod/conformance/text';
import { describe, expect, it } from 'vitest';
import { coverageText } from '../../../src/checker/coverage/text.js';
import { coveredTrace, mixedReport } from './reports.js';

const text = (report = mixedReport, all = false): string => coverageText(report, all, noColours);

describe('the text report', () => {
  it('lists totals, uncovered actions, per-action counts, paths to uncovered transitions, and traces', () => {
    expect(text()).toBe(`\
commit.dot   total  covered     %  possibly
actions          4        2  50.0         1
transitions  1,200      289  24.0        12
states           9        3  33.3         0

actions not covered: Abort
actions possibly covered: Crash

action  transitions  covered     %  possibly
Abort           200        0   0.0         0  not covered
Crash           100        0   0.0        12  possibly covered
Vote            300        0   0.0         0  covered, transition unknown
Ask             600      289  48.1         0

shortest path to an uncovered transition of each action
  Ask(p2)
  Ask(p1) → Crash(p1)  (possibly covered)
  Ask(p1) → Vote(p1, no) → Abort

5 traces: 3 conform, 1 diverges, 1 inconclusive; 2 conforming traces add no coverage`);
  });

  it('omits empty sections at full coverage', () => {
    const count = { total: 3, taken: 3, perhaps: 0 };
    const full = {
      ...mixedReport,
      actions: count,
      steps: count,
      states: count,
      byAction: [{ action: 'Ask', steps: count, taken: true }],
      missing: [],
      traces: [coveredTrace('a.ndjson', { fresh: 3 })],
    };
    expect(text(full)).toBe(`\
commit.dot   total  covered      %  possibly
actions          3        3  100.0         0
transitions      3        3  100.0         0
states           3        3  100.0         0

action  transitions  covered      %  possibly
Ask               3        3  100.0         0

1 trace: 1 conforms`);
  });

  it('limits the paths to about ten lines unless --all is given, and wraps them at 100 columns', () => {
    const label = (n: number): string => `Receive(process${n}, message)`;
    const missing = [2, 3, 8, 9, 10, 11].map((length) => ({
      action: 'Receive',
      behaviour: Array.from({ length }, (_, index) => label(index)),
      from: 0,
      to: 1,
      perhaps: false,
    }));
    const behaviours = (all: boolean): string[] => {
      const [, after = ''] = text({ ...mixedReport, missing }, all).split('transition of each action\n');
      return after.slice(0, after.indexOf('\n\n')).split('\n');
    };
    const truncated = behaviours(false);
    expect(truncated.length).toBeLessThanOrEqual(11);
    expect(truncated.at(-1)).toMatch(/^ {2}and \d more \(use --all to show them\)$/);
    const full = behaviours(true);
    expect(Math.max(...full.map((line) => line.length))).toBeLessThanOrEqual(100);
    for (const { behaviour } of missing) {
      expect(full.join(' ').replaceAll(/ +/g, ' ')).toContain(behaviour.join(' → '));
    }
  });

  it('always shows the first path in full, and truncates overlong labels', () => {
    const behaviour = Array.from({ length: 60 }, (_, index) => `Step(${index}, ${'x'.repeat(200)})`);
    const long = text({
      ...mixedReport,
      missing: [{ action: 'Step', behaviour, from: 0, to: 1, perhaps: false }],
    });
    expect(long).toContain('Step(59, xxx');
    expect(Math.max(...long.split('\n').map((line) => line.length))).toBeLessThanOrEqual(110);
  });

  it('escapes control characters from the input', () => {
    const traces = [coveredTrace('a.ndjson', { fresh: 1 })];
    const report = text({ ...mixedReport, traces, against: 'a\u001b[31m.dot', missing: [] });
    expect(report).not.toContain('\u001b');
    expect(report).toContain('a\\u001b[31m.dot');
  });
});
