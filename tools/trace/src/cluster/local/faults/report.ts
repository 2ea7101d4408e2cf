import { thousands } from '@synod/tla/internal';

/** The options of all fault-injection tests that run real processes. */
export interface FaultTestOptions {
  /** An empty directory for the members' files. */
  readonly folder: string;
  readonly seed: number;
  readonly signal: AbortSignal;
  readonly progress: (activity: string) => void;
}

/** The call counts of one service. */
interface CallCounts {
  operations: number;
  /** The calls whose outcome is unknown. */
  unknown: number;
}

/** The results that a test has collected so far. */
export interface Findings {
  /** The number of injections of each fault. */
  readonly faults: Map<string, number>;
  readonly services: Map<string, CallCounts>;
  /** The maximum latency of a write, in milliseconds. */
  maxWriteLatencyMs: number;
  /** The number of trace events that were validated. */
  events: number;
  /** One message per failed check. */
  readonly failures: string[];
  /** One message per inconclusive check. */
  readonly inconclusive: string[];
}

export function createFindings(): Findings {
  return {
    faults: new Map(),
    services: new Map(),
    maxWriteLatencyMs: 0,
    events: 0,
    failures: [],
    inconclusive: [],
  };
}

export function countFault({ faults }: Pick<Findings, 'faults'>, fault: string): void {
  faults.set(fault, (faults.get(fault) ?? 0) + 1);
}

/** Whether no check has failed or been inconclusive. */
export function hasPassed({ failures, inconclusive }: Pick<Findings, 'failures' | 'inconclusive'>): boolean {
  return failures.length === 0 && inconclusive.length === 0;
}

/** The result of a test: a readable report, and an exit code (0 passed, 1 failed, 2 inconclusive). */
export interface FaultTestResult {
  readonly exitCode: 0 | 1 | 2;
  readonly text: string;
}

export interface Report extends Pick<Findings, 'failures' | 'inconclusive'> {
  /** A summary of how much was tested, such as `8 rounds, seed 1`. */
  readonly title: string;
  readonly lines: readonly (readonly [label: string, text: string])[];
  readonly table?: string;
  /** Set if the user interrupted the test, such as `3 of 8 rounds completed`. */
  readonly interrupted?: string | undefined;
  /** Whether too little was tested for a verdict. */
  readonly isIncomplete?: boolean;
  /** The directory of the test's files, which are kept unless the test passes. */
  readonly folder: string;
  /** Next steps, shown unless the test passes. */
  readonly advice?: readonly string[];
}

const verdicts = { 0: 'passed', 1: 'FAILED', 2: 'inconclusive' };

/** Limits the output, because one bug can cause many follow-on failures. */
const maxProblemsShown = 10;

/** Formats a report. The exit code is 1 if a check failed, and 2 if the test was inconclusive. */
export function formatReport(report: Report): FaultTestResult {
  const {
    title,
    lines,
    table,
    interrupted,
    isIncomplete = false,
    folder,
    failures,
    inconclusive,
    advice = [],
  } = report;
  const exitCode = failures.length > 0 ? 1 : inconclusive.length > 0 || isIncomplete ? 2 : 0;
  const width = Math.max(...lines.map(([label]) => label.length)) + 3;
  const parts = [
    `${title}: ${verdicts[exitCode]}`,
    ...lines.map(([label, text]) => `  ${label.padEnd(width)}${text}`),
    ...(table === undefined ? [] : ['', table]),
  ];
  if (hasPassed(report)) {
    if (interrupted !== undefined && table !== undefined) parts.push('');
    if (interrupted !== undefined) parts.push(`interrupted: ${interrupted}, with no failures.`);
    return { exitCode, text: parts.join('\n') };
  }
  const problems = [...failures, ...inconclusive];
  parts.push('', ...problems.slice(0, maxProblemsShown).map((problem) => `  ${problem}`));
  if (problems.length > maxProblemsShown)
    parts.push(`  … and ${thousands(problems.length - maxProblemsShown)} more`);
  return { exitCode, text: [...parts, '', ...advice, `The files are in ${folder}.`].join('\n') };
}
