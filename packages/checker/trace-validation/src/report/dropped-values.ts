import { remarkOn, type Unchecked } from '@synod/checklist/internal';
import type { TraceHeader } from '@synod/state-space/internal';
import type { Place } from '@synod/tla';
import { droppedPaths, isExtraField } from '@synod/tla/internal';

/** The most values, and the most extra fields, that a report names. A path may contain a request ID. */
const maxListed = 10;

const extraFieldPrefix = 'the extra field';

const isExtra = (key: string): boolean => key.startsWith(extraFieldPrefix);

/** Counts values and extra fields separately, so that the fields cannot hide a value. */
const countAlike = (keys: readonly string[], key: string): number =>
  keys.filter((other) => isExtra(other) === isExtra(key)).length;

/** Adds the paths that the `meta` of a line notes. One more than are listed shows that the list is incomplete. */
export function noteDropped(dropped: Map<string, Place>, line: unknown, place: Place): void {
  droppedPaths((line as { readonly meta?: unknown } | null | undefined)?.meta).forEach((path, index) => {
    const key = isExtraField(line as object, path, index) ? `${extraFieldPrefix} ${path}` : path;
    if (!dropped.has(key) && countAlike([...dropped.keys()], key) <= maxListed) dropped.set(key, place);
  });
}

/**
 * Lists what a program passed to the recorder or a matcher, but its trace lacks. An extra field is the same doubt as an
 * unknown field of a trace file. A value would match anything, so no allowance accepts it.
 */
export function droppedChecks({ dropped = [] }: Pick<TraceHeader, 'dropped'>): readonly Unchecked[] {
  const places = [...new Map(dropped.flatMap((ofFile) => [...ofFile]))];
  const groups = [places.filter(([key]) => !isExtra(key)), places.filter(([key]) => isExtra(key))];
  return groups.flatMap((group) =>
    group.slice(0, maxListed + 1).map(([key, { file, line }], index): Unchecked => {
      const check = { kind: 'comparison', name: checkName(key, index) } as const;
      const reason = `${whyDropped(key)}${line === undefined ? '' : ` (${file}:${line})`}`;
      return isExtra(key)
        ? remarkOn(check, 'skipped-lines', reason)
        : { ...check, status: 'undecided', reason };
    }),
  );
}

function checkName(key: string, index: number): string {
  if (isExtra(key)) return index < maxListed ? key : `${key} and any later ones`;
  return index < maxListed ? `the value of ${key}` : 'further dropped values';
}

function whyDropped(key: string): string {
  if (!isExtra(key))
    return 'it was undefined or not plain data, so the trace lacks it. Record a TLA+ value, or omit the field';
  if (key === `${extraFieldPrefix} order`) return 'the recorder writes only "clock" or "causal"';
  if (key === `${extraFieldPrefix} header.order`)
    return 'the file was begun with "clock", so the run counts as "clock". Start new files to use "causal"';
  return 'the recorder does not write it. Put parameters in "params", and data that is not to be compared in "meta"';
}
