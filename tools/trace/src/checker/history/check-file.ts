import { inspect, isDeepStrictEqual } from 'node:util';
import { type RemarkOptions } from '@synod/checklist/internal';
import {
  HistoryError,
  type HistoryEvent,
  type HistoryText,
  type Model,
  modelFor,
  readHistory,
  type Verdict,
} from '@synod/linearizable';
import { type Examined, examineHistory, modelNamed, searchHistory } from '@synod/linearizable/internal';
import { InputError } from '@synod/tla';
import { isStackOverflow } from '@synod/tla/internal';
import { readInputText } from '@synod/tla/node/internal';

/** The result of checking one history file. */
export interface HistoryResult extends Omit<Examined, 'verdict'> {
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

/**
 * Reads a history and checks it for linearizability.
 *
 * @throws InputError if the file cannot be read or the history is invalid
 */
export async function checkHistoryFile(
  file: string,
  customModel: Model | undefined,
  options: HistoryOptions,
): Promise<HistoryResult> {
  const text = await readInputText(file);
  try {
    const history = readHistory(text, { independent: options.independent });
    const byLines = checkEvents(file, history.events, customModel, options);
    const byTime = history.eventsByTime && checkEvents(file, history.eventsByTime, customModel, options);
    const verdict = byTime === undefined ? byLines.verdict : combine(byLines.verdict, byTime.verdict);
    const { accesses, emptiness } = byTime ?? byLines;
    return {
      file,
      history,
      model: byLines.model,
      verdict,
      unchecked: [...byLines.unchecked, ...(byTime?.unchecked ?? [])],
      ...(verdict.type === 'linearizable' && { accesses, emptiness }),
      lacksKey: customModel !== undefined && customModel.key === undefined,
    };
  } catch (error) {
    if (isStackOverflow(error)) {
      throw new InputError('syntax', 'values are nested too deeply', { file }, { cause: error });
    }
    if (!(error instanceof HistoryError)) throw error;
    const { line } = error;
    throw new InputError(error.code, error.message, { file, line }, { cause: error });
  }
}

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
  readonly timeout?: number;
  readonly maxConfigurations?: number;
  /** The SVG file to which the counterexample is drawn. */
  readonly picture?: string;
  readonly json?: boolean;
  readonly junit?: string;
  readonly color: boolean;
}
