/** What became of each record of a log that was read with a mapping. */
export interface RecordCounts {
  /** The number of records read: the sum of `events`, `ignored`, `skipped`, `unreadable` and `gaps`. */
  readonly total: number;
  readonly events: number;
  /** Records that the mapping ignores on purpose. */
  readonly ignored: number;
  /** Records that match no rule, and lines that are not in the log's format, such as a stack trace. */
  readonly skipped: number;
  /** Records that may be events, but are corrupt, incomplete or ambiguous. */
  readonly unreadable: number;
  /** Records which report that others were lost. */
  readonly gaps: number;
  /** Lines that continue a split message. They are part of an earlier record, and so are not in `total`. */
  readonly continuations: number;
  /** The rules that produced no event, such as `rule 2 (Release)`. */
  readonly unusedRules: readonly string[];
  /** The paths with `optional` or `else` for which no event had a value. */
  readonly unusedPaths: readonly string[];
  /** Set if the mapping makes an unused rule or path an error. */
  readonly refusesUnused?: true;
}

/** Combines the counts of the logs of one execution. A rule or path is unused only if it is unused in all of them. */
export function sumRecords(logs: readonly (RecordCounts | undefined)[]): RecordCounts | undefined {
  const [first, ...rest] = logs.filter((counts) => counts !== undefined);
  return first === undefined ? undefined : rest.reduce(add, first);
}

function add(a: RecordCounts, b: RecordCounts): RecordCounts {
  return {
    ...a,
    total: a.total + b.total,
    events: a.events + b.events,
    ignored: a.ignored + b.ignored,
    skipped: a.skipped + b.skipped,
    unreadable: a.unreadable + b.unreadable,
    gaps: a.gaps + b.gaps,
    continuations: a.continuations + b.continuations,
    unusedRules: a.unusedRules.filter((rule) => b.unusedRules.includes(rule)),
    unusedPaths: a.unusedPaths.filter((path) => b.unusedPaths.includes(path)),
  };
}

export function unusedWarnings({ unusedRules: rules, unusedPaths: paths }: RecordCounts): readonly string[] {
  const noun = paths.length === 1 ? 'path' : 'paths';
  return [
    ...(rules.length === 0 ? [] : [`no line matches ${rules.join(', ')}`]),
    ...(paths.length === 0 ? [] : [`no event has a value for the optional ${noun} ${paths.join(', ')}`]),
  ];
}

/** Why a log cannot pass, if its mapping refuses unused rules and paths and has some. */
export function unusedReason(counts: RecordCounts | undefined): string | undefined {
  const unused = counts?.refusesUnused === true ? [...counts.unusedRules, ...counts.unusedPaths] : [];
  if (unused.length === 0) return undefined;
  return `${unused.join(', ')} never applied, and the mapping sets "unused" to "refuse"`;
}
