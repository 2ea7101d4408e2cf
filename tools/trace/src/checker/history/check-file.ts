import { inspect, isDeepStrictEqual } from 'node:util';
import { type RemarkOptions } from '@synod/checklist/internal';
import { type HistoryEvent, type HistoryText, type Model, modelFor, type Verdict } from '@synod/linearizable';
import { type Examined, examineHistory, modelNamed, searchHistory } from '@synod/linearizable/internal';
import { InputError } from '@synod/tla';
import { type HistoryFile, inFile, nameOf, readFiles } from './read-files.js';

/** The result of checking one history. */
export interface HistoryResult extends Omit<Examined, 'verdict'> {
  /** Its files, or the one with the operation that cannot be linearized. */
  readonly file: string;
  readonly history: HistoryText;
  readonly model: string;
  /**
   * `initial`: the verdict depends on the initial value, which the user did not specify. `order`: it depends on whether
   * the lines or the timestamps give the real-time order.
   */
  readonly verdict:
    | Verdict
    | { readonly type: 'initial' }
    | { readonly type: 'order'; readonly linearizableBy: 'lines' | 'timestamps' };
  /** Whether a custom model leaves the comparison of its states to the checker. */
  readonly lacksKey: boolean;
}

/** Checks the history in one file, or in the files of one run. An input error is returned, so that others are still checked. */
export async function checkHistory(
  files: readonly HistoryFile[],
  customModel: Model | undefined,
  options: HistoryOptions,
): Promise<HistoryResult | InputError> {
  const name = nameOf(files.map(({ file }) => file));
  try {
    const { history, fileOf, overlapping } = await readFiles(files, options);
    const check = (events: readonly HistoryEvent[]): ReturnType<typeof checkEvents> =>
      inFile(name, () => checkEvents(name, events, customModel, options));
    const byLines = check(history.events);
    const byTime = history.eventsByTime && check(history.eventsByTime);
    // A merge has to order the clients that complete one operation and invoke the next at the same time.
    const isTied =
      byLines.verdict.type === 'not-linearizable' &&
      overlapping !== undefined &&
      check(overlapping()).verdict.type !== 'not-linearizable';
    const verdict = isTied ? tied : combine(byLines.verdict, (byTime ?? byLines).verdict);
    return {
      file: verdict.type === 'not-linearizable' ? fileOf(verdict.operation.called) : name,
      history,
      model: byLines.model,
      verdict,
      unchecked: [...byLines.unchecked, ...(byTime?.unchecked ?? [])],
      ...(verdict.type === 'linearizable' && { emptiness: (byTime ?? byLines).emptiness }),
      lacksKey: customModel !== undefined && customModel.key === undefined,
    };
  } catch (error) {
    if (error instanceof InputError) return error;
    throw error;
  }
}

const tied = {
  type: 'unknown',
  reason: 'doubt',
  message: 'the result depends on the order of events with equal timestamps; record finer ones',
} as const;

const inspector = {
  describe: (state: unknown): string => inspect(state, { depth: null, maxArrayLength: null }),
  isEqual: isDeepStrictEqual,
};

/** Concatenated logs have the wrong line order, and skewed clocks the wrong timestamps, so a verdict must hold for both. */
function combine(
  byLines: HistoryResult['verdict'],
  byTime: HistoryResult['verdict'],
): HistoryResult['verdict'] {
  if (byLines.type === byTime.type) return byLines;
  if (byLines.type === 'unknown' || byLines.type === 'initial') return byLines;
  if (byTime.type === 'unknown' || byTime.type === 'initial') return byTime;
  return { type: 'order', linearizableBy: byLines.type === 'linearizable' ? 'lines' : 'timestamps' };
}

function checkEvents(
  file: string,
  events: readonly HistoryEvent[],
  customModel: Model | undefined,
  options: HistoryOptions,
): Omit<HistoryResult, 'file' | 'history' | 'lacksKey'> {
  const { timeout: seconds = 60, maxConfigurations: configurations } = options;
  const deadline = Date.now() + seconds * 1000;
  const name = customModel === undefined ? modelNamed(options.object ?? '') : undefined;
  const initial = options.initial === undefined ? undefined : parseInitialValue(options.initial);
  const model = customModel ?? modelFor(events, { name, initial });
  const examined = examineHistory(file, events, model, { seconds, configurations, inspector });
  if (
    examined.verdict.type === 'not-linearizable' &&
    initial === undefined &&
    customModel === undefined &&
    mayStartAtZero(model, events)
  ) {
    // Many tests initialize the value to 0 without recording that write.
    const fromZero = modelFor(events, { name, initial: 0 });
    // Both checks share the timeout. The second gets up to 2 s even if minimizing the counterexample left no time.
    const remainingSeconds = Math.max((deadline - Date.now()) / 1000, Math.min(seconds, 2));
    const zeroVerdict = searchHistory(events, fromZero, {
      seconds: remainingSeconds,
      configurations,
    });
    if (zeroVerdict.type === 'linearizable') {
      return { model: model.name, verdict: { type: 'initial' }, unchecked: [] };
    }
  }
  return { model: model.name, ...examined };
}

function mayStartAtZero({ name }: Model, events: readonly HistoryEvent[]): boolean {
  return (name === 'register' || name === 'store') && !events.some(({ f }) => f === 'append');
}

/** Parses a JSON value or EDN's `nil`. Any other text is treated as a string. */
function parseInitialValue(text: string): unknown {
  if (text === 'nil') return null;
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}

export interface HistoryOptions extends RemarkOptions {
  /** The object type: the name of a built-in model, or a file that exports one. */
  readonly object?: string;
  readonly initial?: string;
  /** Treat values as `[key, value]` pairs and check each key separately, as in `jepsen.independent`. */
  readonly independent?: boolean;
  /** Whether the files are one run, or each is its own. Without either, files that may be one run are checked both ways. */
  readonly together?: boolean;
  readonly separately?: boolean;
  readonly timeout?: number;
  readonly maxConfigurations?: number;
  /** The SVG file to which the counterexample is drawn. */
  readonly picture?: string;
  readonly json?: boolean;
  readonly junit?: string;
  readonly color: boolean;
}
