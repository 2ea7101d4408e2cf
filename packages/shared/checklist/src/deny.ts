import type { Unchecked } from './check.js';
import { type Waiver, waivers } from './waivers.js';

/** The waivers under which a check holds only because there was nothing to check. */
export const vacuousWaivers: readonly Waiver[] = [
  'no-states',
  'no-responses',
  'nothing-to-check',
  'no-fair-behaviour',
  'unreached-premise',
  'no-abstract-step',
  'initial-states-only',
  'cannot-fail',
  'no-steps',
  'impossible-action',
  'unobserved-writes',
];

/** The waivers that correct work can also get. `all` leaves them out, so that an upgrade does not fail a correct job. */
export const suspiciousWaivers: readonly Waiver[] = [
  'constant-condition',
  'never-false',
  'never-enabled',
  'unused-action',
  'untested-condition',
  'unordered-processes',
  'order-dependent',
  'skipped-evaluation',
  'caught-assertion',
  'not-interleaved',
  'ordered-replies',
  'stopped-timer',
  'overridden-option',
  'separate-groups',
  'left-out',
  'different-formula',
];

/** Starts the name of a `dropped-value` check that is only suspicious. Unlike a flag, a name survives in stored reports. */
export const extraFieldPrefix = 'the extra field';

const isSuspicious = (waiver: Waiver, name: string): boolean =>
  waiver === 'dropped-value' ? name.startsWith(extraFieldPrefix) : suspiciousWaivers.includes(waiver);

const groups: Readonly<Record<string, (waiver: Waiver, name: string) => boolean>> = {
  vacuous: (waiver) => vacuousWaivers.includes(waiver),
  suspicious: isSuspicious,
  all: (waiver, name) => !isSuspicious(waiver, name),
};

/** Names of waivers, or the groups `vacuous`, `suspicious` and `all`. */
export type DenyList = readonly (Waiver | 'vacuous' | 'suspicious' | 'all')[];

/** The option that every checking function and command takes. */
export interface DenyOption {
  /**
   * The waivers that make the result inconclusive, instead of being listed beside a pass. `vacuous` stands for all that
   * mark a vacuous pass, `suspicious` for those that only suggest a mistake, and `all` for every waiver but those.
   */
  readonly deny?: DenyList | undefined;
}

export function isDenyList(value: unknown): value is DenyList {
  return Array.isArray(value) && value.every((name) => Object.keys({ ...groups, ...waivers }).includes(name));
}

/** The kind of the option `deny`, for `checkOptions`. A misspelt name must not silently deny nothing. */
export const denyKind: readonly [string, (value: unknown) => boolean] = [
  'an array of "vacuous", "suspicious", "all" or the names in docs/reference/waivers.md',
  isDenyList,
];

/** Makes the check undecided if its waiver is denied. Otherwise returns it unchanged. */
export function applyDeny(check: Unchecked, deny: DenyList = []): Unchecked {
  const { kind, name, waiver, reason } = check;
  if (waiver === undefined) return check;
  const isDenied = deny.some((denied) => denied === waiver || groups[denied]?.(waiver, name) === true);
  if (!isDenied) return check;
  return {
    kind,
    name,
    status: 'undecided',
    deniedWaiver: waiver,
    reason: `${reason} (the waiver ${waiver} is denied)`,
  };
}
