import {
  type ConstantOption,
  librariesOf,
  type SpecificationOptions,
  specificationOptionKinds,
  timeoutKind,
} from '@synod/compiler/internal';
import type { OptionKinds } from '@synod/tla/internal';
import { type Deadline, deadlineAt } from '../deadline.js';
import { type FileReference, pathOf } from './files.js';

/** The option that names a program's interface. */
export interface EventsOption {
  /**
   * The actions that the program knows, such as `['Fail', 'Reset']`. A step is the outermost of them on its call path.
   * `Assign(ticket, agent)` adds `agent`, a name that an `\E` or another definition on that path binds, to the
   * parameters of `Assign(ticket)`. Other steps are left out of the model, and listed as not checked.
   */
  readonly events?: readonly string[] | undefined;
}

/** The options with which an assertion opens a TLA+ module, and limits its search. */
export interface ModelOptions extends SpecificationOptions, EventsOption {
  /** The maximum number of states. A search that needs more has no verdict. */
  readonly maxStates?: number | undefined;
  /** The time limit for the whole check, after which it is inconclusive. Default: none. */
  readonly timeoutMs?: number | undefined;
}

const positive = ['at least 1', (value: unknown) => typeof value === 'number' && value >= 1] as const;

export const modelOptionKinds: OptionKinds<ModelOptions> = {
  ...specificationOptionKinds,
  events: 'strings',
  maxStates: positive,
  timeoutMs: timeoutKind,
};

/** `ModelOptions`, as `openSpecification` takes them. */
export interface ModelSettings extends ConstantOption, EventsOption {
  readonly cfg: FileReference | undefined;
  readonly libraries: readonly string[] | undefined;
  readonly maxStates: number | undefined;
  readonly expired: Deadline | undefined;
}

/** Starts the clock of `timeoutMs`. */
export function modelSettings(options: ModelOptions): ModelSettings {
  const { cfg, constant, events, maxStates, timeoutMs } = options;
  return {
    cfg,
    constant,
    events,
    libraries: librariesOf(options)?.map(pathOf),
    maxStates,
    expired: timeoutMs === undefined ? undefined : deadlineAt(performance.now() + timeoutMs),
  };
}
