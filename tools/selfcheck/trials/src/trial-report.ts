import { thousands } from '@synod/tla';
import type { Progress, TrialHost } from './trial-host.js';

/** Everything that a trial of real processes needs. */
export interface TrialOptions {
  readonly host: TrialHost;
  /** An empty folder for the files of the members. */
  readonly folder: string;
  readonly seed: number;
  readonly signal: AbortSignal;
  readonly progress: Progress;
}

/** The calls of one service. */
interface Calls {
  operations: number;
  /** Those whose outcome nobody knows. */
  unknown: number;
}

/** The findings of a trial so far. */
export interface Findings {
  /** How often each fault came about. */
  readonly faults: Map<string, number>;
  readonly services: Map<string, Calls>;
  /** The longest time that a change took, in milliseconds. */
  longest: number;
  /** The number of steps that were held to a specification. */
  events: number;
  /** Things that are wrong, one sentence each. */
  readonly failures: string[];
  /** Things that could not be judged. */
  readonly doubts: string[];
}

export function noFindings(): Findings {
  return { faults: new Map(), services: new Map(), longest: 0, events: 0, failures: [], doubts: [] };
}

export function countFault({ faults }: Pick<Findings, 'faults'>, fault: string): void {
  faults.set(fault, (faults.get(fault) ?? 0) + 1);
}

/** Whether nothing was wrong, and everything was judged. */
export function isWell({ failures, doubts }: Pick<Findings, 'failures' | 'doubts'>): boolean {
  return failures.length === 0 && doubts.length === 0;
}

/** The result of a trial, for people. */
export interface TrialResult {
  readonly exitCode: 0 | 1 | 2;
  readonly text: string;
}

export interface Report extends Pick<Findings, 'failures' | 'doubts'> {
  /** The size of the trial, such as `8 rounds, seed 1`. */
  readonly title: string;
  readonly lines: readonly (readonly [label: string, text: string])[];
  readonly table?: string;
  /** Set if somebody interrupted it, such as `3 of 8 rounds were made`. */
  readonly stopped?: string | undefined;
  /** Whether so little was done that nobody can tell. */
  readonly isTooLittle?: boolean;
  /** The folder with the files, which stay if something is wrong. */
  readonly folder: string;
  /** Says how to go on if something is wrong. */
  readonly advice?: readonly string[];
}

const verdicts = { 0: 'as it must be', 1: 'NOT as it must be', 2: 'could not tell' };

/** The most problems that are shown: one mistake can spoil everything after it. */
const most = 10;

/** Makes a result: the exit code is 1 if something is wrong, and 2 if something could not be judged. */
export function resultOf(report: Report): TrialResult {
  const { title, lines, table, stopped, isTooLittle = false, folder, failures, doubts, advice = [] } = report;
  const exitCode = failures.length > 0 ? 1 : doubts.length > 0 || isTooLittle ? 2 : 0;
  const width = Math.max(...lines.map(([label]) => label.length)) + 3;
  const parts = [
    `${title}: ${verdicts[exitCode]}`,
    ...lines.map(([label, text]) => `  ${label.padEnd(width)}${text}`),
    ...(table === undefined ? [] : ['', table]),
  ];
  if (isWell(report)) {
    if (stopped !== undefined && table !== undefined) parts.push('');
    if (stopped !== undefined) parts.push(`stopped: ${stopped}, and nothing in them is wrong.`);
    return { exitCode, text: parts.join('\n') };
  }
  const all = [...failures, ...doubts];
  parts.push('', ...all.slice(0, most).map((sentence) => `  ${sentence}`));
  if (all.length > most) parts.push(`  … and ${thousands(all.length - most)} more`);
  return { exitCode, text: [...parts, '', ...advice, `The files are in ${folder}.`].join('\n') };
}
