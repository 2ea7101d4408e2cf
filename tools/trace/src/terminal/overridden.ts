// What a command line names, but its command does not check: files that are left out, and overridden options. Scripts
// override an option by repeating it, so the last value wins.
import { resolve } from 'node:path';
import { Checklist, type Conclusion, type RemarkOptions } from '@synod/checklist/internal';
import type { GivenOption } from './arguments.js';

const selectingOptions = new Set(
  'cfg config spec model graph map object replay always-possible until'.split(' '),
);

/** An option with its value, such as `--cfg Large.cfg`, and the one that replaced it. */
export interface Override {
  readonly dropped: string;
  readonly by: string;
}

/** A file, or a comment in one, that `synod check` has found and no job takes. */
export interface LeftOut {
  readonly name: string;
  readonly reason: string;
  /** The specifications whose traces would use the file. Only reading the traces shows which they name. */
  readonly usedBy?: readonly string[];
}

/** What the command line adds to the options of a checking command. */
export interface OverriddenOption {
  readonly overridden?: readonly Override[];
  readonly leftOut?: readonly LeftOut[] | undefined;
}

export function findOverrides(options: readonly GivenOption[]): readonly Override[] {
  return options.flatMap(({ flag, option, value = '' }) => {
    if (option === undefined || !selectingOptions.has(option.name())) return [];
    const last = options.findLast((other) => other.option === option)?.value ?? '';
    return resolve(last) === resolve(value) ? [] : [{ dropped: `${flag} ${value}`, by: `${flag} ${last}` }];
  });
}

/** Adds the overridden options and the files that are left out to a command's conclusion. */
export function withOverridden(
  conclusion: Conclusion,
  { overridden = [], leftOut = [], deny }: OverriddenOption & RemarkOptions,
): Conclusion {
  if (overridden.length + leftOut.length === 0) return conclusion;
  const checklist = new Checklist();
  checklist.include(conclusion, 'the run');
  for (const { dropped, by } of overridden) {
    const check = { kind: 'cfg', name: dropped } as const;
    checklist.add(check);
    checklist.remark(check, 'overridden-option', `overridden by ${by}`);
  }
  for (const { name, reason } of leftOut) {
    checklist.add({ kind: 'cfg', name });
    checklist.remark({ kind: 'cfg', name }, 'left-out', reason);
  }
  return checklist.conclude({ isInterrupted: conclusion.isInterrupted, deny });
}

/** The entries that `withOverridden` has added. */
export function overriddenChecks({ unchecked }: Conclusion): Conclusion['unchecked'] {
  return unchecked.filter(
    ({ kind, deniedWaiver, waiver = deniedWaiver }) =>
      kind === 'cfg' && (waiver === 'overridden-option' || waiver === 'left-out'),
  );
}
