import { remarkOptionKinds } from '@synod/checklist/internal';
import type { StateSpace } from '@synod/state-space/internal';
import { checkOptions, type OptionKinds } from '@synod/tla/internal';
import type { SearchOptions } from './search.js';

export interface WatchedOptions extends SearchOptions {
  /** Called for each (cut, state) pair of a search for an order. It is an option so that it passes a custom validator. */
  readonly onPair?: ((space: StateSpace, isFurthest: boolean) => void) | undefined;
}

export const searchOptionKinds: OptionKinds<SearchOptions> = {
  maxFrontier: 'number',
  patience: 'number',
  expired: 'function',
};

/** `ReportOptions` extends `SearchOptions`, so a program may pass one object to `reportTrace` and to a search. */
export const reportOptionKinds: OptionKinds<Record<string, unknown>> = {
  ...searchOptionKinds,
  invariants: 'boolean',
  ...remarkOptionKinds,
  suggestHidden: 'boolean',
  shrink: 'boolean',
  engine: 'string',
  onJudged: 'function',
  onPair: 'function',
};

/**
 * Validates the options of a search.
 *
 * @returns a warning for each option that asks for a check that only `reportTrace` makes
 * @throws InputError `unknown-option`, `options`
 */
export function checkSearchOptions(options: SearchOptions, owner: string): readonly string[] {
  checkOptions<object>(options, reportOptionKinds, owner);
  return Object.entries(options)
    .filter(([name, value]) => Boolean(value) && ['invariants', 'allow', 'deny'].includes(name))
    .map(([name]) => `${owner} checks only the steps of a trace, and ignores "${name}"; use reportTrace.`);
}

/** Picks the options of a search from a wider object. */
export function searchOptionsOf({ maxFrontier, patience, expired, onPair }: WatchedOptions): WatchedOptions {
  return {
    ...(onPair && { onPair }),
    ...(maxFrontier === undefined ? {} : { maxFrontier }),
    ...(patience === undefined ? {} : { patience }),
    ...(expired === undefined ? {} : { expired }),
  };
}
