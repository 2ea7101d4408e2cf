import type { CoverageReport, CoveredTrace } from '@synod/conformance';

/** Builds a trace entry, which conforms unless overridden. */
export function coveredTrace(name: string, overrides: Partial<CoveredTrace> = {}): CoveredTrace {
  return { files: [name], events: 4, verdict: 'conforms', steps: 4, fresh: 0, exact: true, ...overrides };
}

/** A report with every case: actions that are covered, possibly covered, uncovered, and covered by an unidentified transition. */
export const mixedReport: CoverageReport = {
  coverage: 1,
  spec: 'Commit',
  against: 'commit.dot',
  graph: '0'.repeat(64),
  actions: { total: 4, taken: 2, perhaps: 1 },
  steps: { total: 1200, taken: 289, perhaps: 12 },
  states: { total: 9, taken: 3, perhaps: 0 },
  byAction: [
    { action: 'Abort', steps: { total: 200, taken: 0, perhaps: 0 }, taken: false },
    { action: 'Crash', steps: { total: 100, taken: 0, perhaps: 12 }, taken: false },
    { action: 'Vote', steps: { total: 300, taken: 0, perhaps: 0 }, taken: true },
    { action: 'Ask', steps: { total: 600, taken: 289, perhaps: 0 }, taken: true },
  ],
  byDepth: [
    { depth: 0, states: { total: 1, taken: 1, perhaps: 0 }, steps: { total: 600, taken: 289, perhaps: 0 } },
    { depth: 1, states: { total: 8, taken: 2, perhaps: 0 }, steps: { total: 600, taken: 0, perhaps: 12 } },
  ],
  missing: [
    { action: 'Ask', behaviour: ['Ask(p2)'], from: 0, to: 2, perhaps: false },
    { action: 'Crash', behaviour: ['Ask(p1)', 'Crash(p1)'], from: 1, to: 3, perhaps: true },
    { action: 'Abort', behaviour: ['Ask(p1)', 'Vote(p1, no)', 'Abort'], from: 4, to: 5, perhaps: false },
  ],
  traces: [
    coveredTrace('first.ndjson', { fresh: 4 }),
    coveredTrace('again.ndjson'),
    coveredTrace('once-more.ndjson', { exact: false }),
    coveredTrace('bad.ndjson', {
      verdict: 'diverges',
      reason: 'bad.ndjson:3: Abort is not a step',
      steps: 0,
    }),
    coveredTrace('cut.ndjson', {
      verdict: 'could not tell',
      reason: 'cut.ndjson:2: this line is not JSON',
      steps: 0,
    }),
  ],
  sets: {
    stepsTaken: '',
    stepsPerhaps: '',
    statesTaken: '',
    statesPerhaps: '',
    actionsTaken: ['Ask', 'Vote'],
    actionsPerhaps: ['Crash'],
  },
  warnings: ['the graph may be incomplete'],
};
