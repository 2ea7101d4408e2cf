import { type RemarkOptions, remarkOptionKinds } from '@synod/checklist/internal';
import { type FileReference, type ModelOptions, modelOptionKinds } from '@synod/state-space/node/internal';
import { checkOptions, type OptionKinds, rejectOptions } from '@synod/tla/internal';
import type { Rules } from './run/plan.js';
import type { ScheduleScenario } from './scenario.js';

/** The bounds within which a search is exhaustive. */
export interface ScheduleBounds {
  /** How many tasks per schedule may start in the same turn as another step, as under `Promise.all`. Default: 1. */
  readonly maxOverlaps: number;
  /** How many microtasks after that step such a task may start. Default: 4. */
  readonly maxMicrotasks: number;
  /**
   * How often per schedule an interval or a chain of timers may repeat ahead of a ready task. Default: 3. It is `maxTurns`
   * with `budgetMs`, and with `seed` if there is no specification or it is one of Paxos or Raft.
   */
  readonly maxRepeats: number;
  /** The most turns of the event loop in one schedule. Default: 200. */
  readonly maxTurns: number;
}

/** Options for `assertSchedules`. */
export interface ScheduleOptions extends RemarkOptions, ModelOptions, Partial<ScheduleBounds> {
  /** Whether to log the action `Idle`, if the specification has it, whenever the program waits. Default: true. */
  readonly idle?: boolean | undefined;
  /** For `Paxos`, `ObservedPaxos` and `ObservedRaft`: the constants of a trace's header, with all of `Acceptor` or `Voters`. */
  readonly constants?: { readonly [name: string]: unknown } | undefined;
  /** For `Paxos`: the actions that a retransmission may log again, as in a trace's header. */
  readonly repeatable?: readonly string[] | undefined;
  /** An exhaustive search that needs more is inconclusive. Default: 100,000, 1,000 with `seed`, and no limit with `budgetMs`. */
  readonly maxSchedules?: number | undefined;
  /** Runs `maxSchedules` random schedules instead of all. */
  readonly seed?: number | undefined;
  /** Runs random schedules for this long. The seed is 1, unless given. */
  readonly budgetMs?: number | undefined;
  /** How long after its deadline a timer may fire. Default: 0, and the result lists timers for which that matters. */
  readonly maxLatenessMs?: number | undefined;
  /** The token of a failure. Runs only that schedule, once. */
  readonly replay?: string | undefined;
  /** Where to write the trace of a failure, for `synod page` or `synod validate`. */
  readonly saveTrace?: FileReference | undefined;
}

function integerUpTo(max: number): readonly [string, (value: unknown) => boolean] {
  return [
    `an integer from 1 to ${max}`,
    (value) => Number.isInteger(value) && Number(value) >= 1 && Number(value) <= max,
  ];
}

const optionKinds: OptionKinds<ScheduleOptions> = {
  ...remarkOptionKinds,
  ...modelOptionKinds,
  idle: 'boolean',
  constants: ['a plain object', (value) => Object.prototype.toString.call(value) === '[object Object]'],
  repeatable: 'strings',
  maxOverlaps: 'count',
  maxMicrotasks: 'count',
  maxRepeats: 'count',
  maxTurns: integerUpTo(100_000),
  maxSchedules: integerUpTo(Number.MAX_SAFE_INTEGER),
  seed: 'count',
  budgetMs: integerUpTo(2 ** 31),
  maxLatenessMs: ['a non-negative integer', (value) => Number.isSafeInteger(value) && Number(value) >= 0],
  replay: 'string',
  saveTrace: 'path',
};

interface Arguments {
  readonly module: FileReference | undefined;
  readonly scenario: ScheduleScenario;
  readonly options: ScheduleOptions;
}

/** @throws InputError `unknown-option`, `options` */
export function readArguments(args: readonly unknown[]): Arguments {
  const hasModule = typeof args[0] !== 'function';
  const [module, scenario, options = {}] = hasModule ? args : [undefined, ...args];
  if (options === null) rejectOptions('"options" for assertSchedules must be an object.');
  checkOptions(options as ScheduleOptions, optionKinds, 'assertSchedules');
  // An undefined specification is a mistake, which must not turn validation off.
  const isValid = hasModule ? typeof module === 'string' || 'href' in Object(module) : args[2] === undefined;
  if (!isValid || typeof scenario !== 'function')
    rejectOptions(
      'assertSchedules takes the name, path or URL of a specification, if any, and then a function.',
    );
  return { module, scenario, options } as Arguments;
}

export function boundsOf(options: ScheduleOptions, { isRandom, hasFewRepeats }: Rules): ScheduleBounds {
  const {
    maxOverlaps = 1,
    maxMicrotasks = 4,
    maxTurns = 200,
    maxRepeats = isRandom === true && hasFewRepeats !== true ? maxTurns : 3,
  } = options;
  return { maxOverlaps, maxMicrotasks, maxRepeats, maxTurns };
}
