import { rejectOptions } from '@synod/tla/internal';
import type { TraceReport } from '@synod/trace-validation/internal';
import type { Settings } from '../options.js';

type Treatment =
  | 'apply'
  /** The option adjusts something that the engine does not have, and asks for no check. */
  | 'ignore'
  /** The option asks for an explanation that the engine cannot give, so a divergence gets a warning. */
  | 'warn'
  /** The option selects another specification or reader, so the input is left to a later engine. */
  | 'decline'
  /** The same, but no later engine could read the input. */
  | 'reject';

/** How an engine treats each option. It is total, so a new option does not compile until every engine has decided. */
export type OptionPolicy = Readonly<Record<keyof Settings, Treatment>>;

const everyEngine = {
  project: 'apply',
  together: 'apply',
  separately: 'apply',
  perDirectory: 'apply',
  shard: 'apply',
  exclude: 'apply',
  allow: 'apply',
  deny: 'apply',
  timeoutMs: 'apply',
  follow: 'apply',
  signal: 'apply',
  onProgress: 'apply',
  onWarning: 'apply',
} as const;

const everyMonitor = {
  ...everyEngine,
  cfg: 'ignore',
  constant: 'reject',
  libraries: 'ignore',
  // It requires `spec`, which no monitor takes.
  events: 'ignore',
  tlcOutput: 'ignore',
  variables: 'ignore',
  maxFrontier: 'ignore',
  shrink: 'warn',
  suggestHidden: 'warn',
} as const;

export const observedPolicy: OptionPolicy = {
  ...everyMonitor,
  spec: 'decline',
  graph: 'decline',
  model: 'decline',
  engine: 'decline',
  ballots: 'decline',
  map: 'apply',
  invariants: 'apply',
  constant: 'apply',
};

export const paxosPolicy: OptionPolicy = { ...observedPolicy, engine: 'apply', constant: 'reject' };

export const logPolicy: OptionPolicy = {
  ...everyMonitor,
  spec: 'decline',
  graph: 'decline',
  model: 'decline',
  engine: 'decline',
  ballots: 'decline',
  map: 'decline',
  invariants: 'apply',
};

export const storePolicy: OptionPolicy = {
  ...everyMonitor,
  spec: 'reject',
  graph: 'reject',
  model: 'reject',
  engine: 'reject',
  ballots: 'reject',
  map: 'reject',
  // The store's monitors always check their invariants, and have no cfg file that could list others.
  invariants: 'apply',
};

export const searchPolicy: OptionPolicy = {
  ...everyEngine,
  spec: 'apply',
  graph: 'apply',
  model: 'apply',
  engine: 'apply',
  ballots: 'apply',
  map: 'apply',
  invariants: 'apply',
  cfg: 'apply',
  constant: 'apply',
  libraries: 'apply',
  events: 'apply',
  tlcOutput: 'apply',
  variables: 'apply',
  maxFrontier: 'apply',
  shrink: 'apply',
  suggestHidden: 'apply',
};

/** The given options that have this treatment, as they are spelled on the command line. */
export function givenOptions(
  policy: OptionPolicy,
  treatment: Treatment,
  options: Settings,
): readonly string[] {
  return (
    (Object.keys(options) as (keyof Settings)[])
      .filter((name) => policy[name] === treatment && options[name] !== false)
      // "window" is the name of every monitor.
      .filter((name) => name !== 'engine' || options.engine !== 'window')
      .map((name) => `--${name.replaceAll(/[A-Z]/g, '-$&').toLowerCase()}`)
  );
}

/** @throws InputError `options` */
export function assertSupported(policy: OptionPolicy, options: Settings): void {
  const rejected = givenOptions(policy, 'reject', options);
  if (rejected.length > 0)
    rejectOptions(
      `the traces of the kits, the log and "synod serve" have their own specifications: omit ${rejected.join(' and ')}`,
    );
}

export function withIgnoredOptions(
  report: TraceReport,
  policy: OptionPolicy,
  options: Settings,
): TraceReport {
  const validator = report.engine === 'window' ? 'the window engine' : `the validator of ${report.spec}`;
  const warnings = givenOptions(policy, 'warn', options).map(
    (flag) => `${flag} was ignored: ${validator} does not support it.`,
  );
  if (report.verdict !== 'diverges' || warnings.length === 0) return report;
  return { ...report, warnings: [...report.warnings, ...warnings] };
}
