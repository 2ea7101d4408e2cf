import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import {
  checkLinearizability,
  HistoryError,
  type HistoryText,
  type Model,
  modelFor,
  modelNamed,
  modelNames,
  readHistory,
  type Verdict,
} from '@synod/linearizable';
import { InputError } from '@synod/tla';
import { readInputText } from '@synod/tla/node/internal';

/** The result of checking one history file. */
export interface HistoryResult {
  readonly file: string;
  readonly history: HistoryText;
  readonly model: string;
  /** The type `initial` means that the verdict depends on the initial value, which the user did not specify. */
  readonly verdict: Verdict | { readonly type: 'initial' };
}

/** A user-defined model loaded from a file, if there is one. */
export type CustomModel = Model | undefined;

/**
 * Reads a history and checks it for linearizability.
 *
 * @throws InputError if the file cannot be read or the history is invalid
 */
export async function checkHistoryFile(
  file: string,
  customModel: CustomModel,
  options: HistoryOptions,
): Promise<HistoryResult> {
  const text = await readInputText(file);
  try {
    const history = readHistory(text, { independent: options.independent });
    const { timeout: seconds = 60, maxConfigurations: configurations } = options;
    const deadline = Date.now() + seconds * 1000;
    const name = customModel === undefined ? modelNamed(options.object ?? '') : undefined;
    const initial = options.initial === undefined ? undefined : parseInitialValue(options.initial);
    const model = customModel ?? modelFor(history.events, { name, initial });
    const verdict = checkLinearizability(history.events, model, { seconds, configurations });
    if (verdict.type === 'not-linearizable' && initial === undefined && mayStartAtZero(model, history)) {
      // Many tests initialize the value to 0 without recording that write.
      const fromZero = modelFor(history.events, { name, initial: 0 });
      // Both checks share the timeout. The second gets up to 2 s even if minimizing the counterexample left no time.
      const remainingSeconds = Math.max((deadline - Date.now()) / 1000, Math.min(seconds, 2));
      const zeroVerdict = checkLinearizability(history.events, fromZero, {
        seconds: remainingSeconds,
        configurations,
      });
      if (zeroVerdict.type === 'linearizable') {
        return { file, history, model: model.name, verdict: { type: 'initial' } };
      }
    }
    return { file, history, model: model.name, verdict };
  } catch (error) {
    if (error instanceof RangeError && error.message.includes('call stack')) {
      throw new InputError('syntax', 'values are nested too deeply', { file }, { cause: error });
    }
    if (!(error instanceof HistoryError)) throw error;
    const { line } = error;
    throw new InputError(error.code, error.message, { file, line }, { cause: error });
  }
}

function mayStartAtZero({ name }: Model, { events }: HistoryText): boolean {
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

/**
 * Loads a user-defined model if `--object` names a file.
 *
 * @throws InputError if `name` is neither a built-in model nor a file that exports a model
 */
export async function loadCustomModel(name: string | undefined): Promise<CustomModel> {
  if (name === undefined || modelNamed(name) !== undefined) return undefined;
  if (!/\.[cm]?js$/.test(name)) {
    const message = `unknown model "${name}"; expected ${modelNames.join(', ')}, or a .js or .mjs file that exports a model`;
    throw new InputError('model', message);
  }
  let loaded: { readonly default?: Partial<Model> };
  try {
    loaded = (await import(pathToFileURL(resolve(name)).href)) as typeof loaded;
  } catch (cause) {
    const reason = cause instanceof Error ? cause.message.split('\n', 1)[0] : String(cause);
    throw new InputError('model', `cannot load the model: ${reason}`, { file: name }, { cause });
  }
  const model = loaded.default;
  if (typeof model?.step !== 'function' || model.init === undefined) {
    throw new InputError(
      'model',
      'the default export is not a model; expected an object with "init" and "step"',
      {
        file: name,
      },
    );
  }
  return { name, ...model } as Model;
}

export interface HistoryOptions {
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
  readonly color: boolean;
}
