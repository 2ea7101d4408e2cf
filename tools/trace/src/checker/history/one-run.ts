// A stale read passes if each client has its own file. So the files that may be one run are checked as one too.
import type { Model } from '@synod/linearizable';
import { formatError, InputError } from '@synod/tla';
import { checkHistory, type HistoryOptions, type HistoryResult } from './check-file.js';
import type { HistoryFile } from './read-files.js';

/** What is kept of a file that was checked on its own. */
export interface Part extends HistoryFile {
  readonly model: string;
  readonly outcome: Outcome;
  readonly writers: Set<string>;
  readonly start: number;
  readonly end: number;
  readonly eventCount: number;
}

type Outcome = 'linearizable' | 'not linearizable' | 'inconclusive';

/** Files whose verdict depends on whether they are one run. */
export interface Conflict {
  readonly files: readonly string[];
  readonly reason: string;
  readonly together: HistoryResult | InputError;
}

function outcomeOf(result: HistoryResult | InputError): Outcome {
  const type = result instanceof InputError ? undefined : result.verdict.type;
  return type === 'linearizable' ? type : type === 'not-linearizable' ? 'not linearizable' : 'inconclusive';
}

/** Undefined if the file has no timestamps, so that nothing relates it to the others. */
export function partOf(source: HistoryFile, result: HistoryResult): Part | undefined {
  const { events, timeRange } = result.history;
  const writers = new Set(events.flatMap(({ process }) => (process === 'nemesis' ? [] : String(process))));
  const known = { writers, eventCount: events.length, model: result.model, outcome: outcomeOf(result) };
  return timeRange && { ...source, ...timeRange, ...known };
}

/** Many independent runs that overlap are one history with a huge search, whose states also grow with their number. */
const sharedConfigurations = 25_000_000;

export async function findConflicts(
  parts: readonly Part[],
  customModel: Model | undefined,
  options: HistoryOptions,
): Promise<{ readonly conflicts: readonly Conflict[]; readonly hasUnjoined: boolean }> {
  if (parts.length < 2) return { conflicts: [], hasUnjoined: false };
  const { possibleRuns, unjoinedParts } = await import('@synod/trace-validation/internal');
  const shared = { key: '', named: new Set<string>(), hasClocks: false, header: { init: new Map() } };
  const spans = parts.map((part) => ({ ...part, ...shared }));
  const runs: (readonly Part[])[] = [...possibleRuns(spans)];
  const conflicts: Conflict[] = [];
  const joined = new Set<string>();
  for (const run of runs) {
    const { maxConfigurations = Math.min(1_000_000, Math.ceil(sharedConfigurations / run.length ** 2)) } =
      options;
    const together = await checkHistory(run, customModel, { ...options, maxConfigurations });
    const byModel = [...Map.groupBy(run, ({ model }) => model).values()];
    // A queue and a register are no one object. But a client that only reads does not show which model is its own.
    if (together instanceof InputError && byModel.length > 1) {
      runs.push(...byModel.filter(({ length }) => length > 1));
      continue;
    }
    for (const { file } of run) joined.add(file);
    const outcomes = new Set(run.map(({ outcome }) => outcome));
    const apart = (['not linearizable', 'inconclusive'] as const).find((outcome) => outcomes.has(outcome));
    if (outcomeOf(together) === (apart ?? 'linearizable')) continue;
    const cause = together instanceof InputError ? ` (${formatError(together)})` : '';
    const reason = `these files may be one run. Separately, they are ${apart ?? 'linearizable'}. Together, they are ${outcomeOf(together)}${cause}. Pass --together if they are one run, or else --separately`;
    conflicts.push({ files: run.map(({ file }) => file), reason, together });
  }
  return { conflicts, hasUnjoined: unjoinedParts(spans, joined).length > 0 };
}
