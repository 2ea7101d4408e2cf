import { type RemarkOptions } from '@synod/checklist/internal';
import type { CheckModelOptions } from '@synod/explorer';
import type { OptionName } from '@synod/explorer/internal';
import { InputError } from '@synod/tla';
import type { LeftOutOption } from '../../terminal/left-out.js';

/** The parsed flags of `synod explore`. */
export interface ExploreFlags extends RemarkOptions, LeftOutOption {
  readonly config?: string;
  readonly constant?: readonly string[];
  readonly library?: readonly string[];
  readonly check: { readonly invariants: boolean; readonly refinement: boolean };
  readonly invariant?: readonly string[];
  /** False with `--no-deadlock`. */
  readonly deadlock?: boolean;
  readonly workers?: number;
  readonly depthFirst?: boolean;
  /** False with `--no-memo`. */
  readonly memo?: boolean;
  readonly symmetry?: boolean;
  readonly limit?: number;
  /** In percent. */
  readonly memory?: number;
  /** In seconds. */
  readonly timeout?: number;
  /** A state predicate that must be reachable from every state. */
  readonly alwaysPossible?: string;
  /** The actions that must not be needed to reach an `alwaysPossible` state. */
  readonly without?: readonly string[];
  /** Whether to show the cycles that only the fairness conditions exclude. */
  readonly unfair?: boolean;
  readonly coverage?: boolean;
  readonly conditions?: boolean;
  readonly continue?: boolean;
  readonly until?: string;
  readonly simulate?: boolean;
  /** In seconds. */
  readonly duration?: number;
  readonly seed?: number;
  readonly walks?: number;
  readonly depth?: number;
  readonly engine?: 'synod' | 'tlc';
  /** The directory for TLC's checkpoints. */
  readonly checkpoint?: string;
  /** In minutes. */
  readonly checkpointEvery?: number;
  readonly recover?: boolean;
  /** The address of TLC's server. */
  readonly distributed?: string;
  readonly json?: boolean;
  /** The path of the JUnit report to write. */
  readonly junit?: string;
  /** The path of the HTML report to write. */
  readonly html?: string;
  /** The path of the trace to write. */
  readonly saveTrace?: string;
  readonly color: boolean;
}

/** Maps the option names in the model checker's messages to CLI flags. */
export const flagNames: Readonly<Record<OptionName, string>> = {
  alwaysPossible: '--always-possible',
  check: '--check',
  conditions: '--conditions',
  continueAfterViolation: '--continue',
  depthFirst: '--depth-first',
  invariants: '--invariant',
  maxStates: '--limit',
  memoryPercent: '--memory',
  simulate: '--simulate',
  'simulate.depth': '--depth',
  'simulate.durationMs': '--duration',
  'simulate.walks': '--walks',
  until: '--until',
  workers: '--workers',
};

/** @throws InputError `options` for a flag that is given without the flag it modifies */
export function toOptions(flags: ExploreFlags): CheckModelOptions {
  const { check, timeout, alwaysPossible, without = [], simulate = false, walks, depth, seed } = flags;
  const ineffectiveFlag = simulate
    ? undefined
    : (['seed', 'walks', 'depth', 'duration'] as const).find((name) => flags[name] !== undefined);
  if (ineffectiveFlag !== undefined)
    throw new InputError('options', `--${ineffectiveFlag} requires --simulate`);
  if (alwaysPossible === undefined && without.length > 0)
    throw new InputError('options', '--without requires --always-possible');
  const durationMs = flags.duration === undefined ? undefined : flags.duration * 1000;
  return {
    cfg: flags.config,
    constant: flags.constant,
    libraries: flags.library,
    check: { invariants: check.invariants, properties: check.refinement },
    invariants: flags.invariant,
    checkDeadlock: flags.deadlock === false ? false : undefined,
    maxStates: flags.limit,
    memoryPercent: flags.memory,
    timeoutMs: timeout === undefined ? undefined : timeout * 1000,
    workers: flags.workers,
    depthFirst: flags.depthFirst,
    memoize: flags.memo,
    symmetry: flags.symmetry,
    coverage: flags.coverage,
    conditions: flags.conditions,
    continueAfterViolation: flags.continue,
    explainFairness: flags.unfair,
    alwaysPossible: alwaysPossible === undefined ? undefined : { name: alwaysPossible, without },
    until: flags.until,
    allow: flags.allow,
    deny: flags.deny,
    simulate: simulate ? { walks, depth, seed, durationMs } : undefined,
  };
}
