import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import {
  HistoryError,
  type HistoryText,
  judge,
  type Model,
  modelFor,
  modelNamed,
  modelNames,
  readHistory,
  type Verdict,
} from '@synod/linearizable';
import { decodeText, InputError } from '@synod/tla';
import { readBytesSync } from '@synod/tla/node';

/** A history that was judged. */
export interface JudgedFile {
  readonly file: string;
  readonly history: HistoryText;
  readonly model: string;
  /** `initial` if it depends on the value at first, which nobody has named. */
  readonly verdict: Verdict | { readonly type: 'initial' };
}

/** Models that were loaded from files. */
export type OwnModel = Model | undefined;

/**
 * Reads a history and judges it.
 *
 * @throws InputError if it cannot be read, or has no meaning
 */
export function judgeFile(file: string, own: OwnModel, options: HistoryOptions): JudgedFile {
  const text = decodeText(readBytesSync(file === '-' ? '/dev/stdin' : file), { file });
  try {
    const history = readHistory(text, { independent: options.independent });
    const { timeout: seconds = 60, maxConfigurations: configurations } = options;
    const end = Date.now() + seconds * 1000;
    const name = own === undefined ? modelNamed(options.model ?? '') : undefined;
    const initial = options.initial === undefined ? undefined : valueOf(options.initial);
    const model = own ?? modelFor(history.events, { name, initial });
    const verdict = judge(history.events, model, { seconds, configurations });
    if (verdict.type === 'not-linearizable' && initial === undefined && mayBeginWithZero(model, history)) {
      // Many tests write 0 first, and do not log it.
      const fromZero = modelFor(history.events, { name, initial: 0 });
      // Both share the time. If the search for the shortest part has taken all of it, a short look may still be enough.
      const left = Math.max((end - Date.now()) / 1000, Math.min(seconds, 2));
      const other = judge(history.events, fromZero, { seconds: left, configurations });
      if (other.type === 'linearizable') {
        return { file, history, model: model.name, verdict: { type: 'initial' } };
      }
    }
    return { file, history, model: model.name, verdict };
  } catch (error) {
    if (error instanceof RangeError && error.message.includes('call stack')) {
      throw new InputError('syntax', 'its values are nested too deeply', { file }, { cause: error });
    }
    if (!(error instanceof HistoryError)) throw error;
    const { line } = error;
    throw new InputError(error.code, error.message, { file, line }, { cause: error });
  }
}

function mayBeginWithZero({ name }: Model, { events }: HistoryText): boolean {
  return (name === 'register' || name === 'store') && !events.some(({ f }) => f === 'append');
}

/** A value as JSON or EDN writes it; any other text is itself. */
function valueOf(text: string): unknown {
  if (text === 'nil') return null;
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}

/**
 * The model in a file, if `--object` names one.
 *
 * @throws InputError if it is neither a file with a model nor the name of one
 */
export async function ownModel(name: string | undefined): Promise<OwnModel> {
  if (name === undefined || modelNamed(name) !== undefined) return undefined;
  if (!/\.[cm]?js$/.test(name)) {
    const message = `there is no model "${name}": take ${modelNames.join(', ')}, or a file .js or .mjs that exports one`;
    throw new InputError('model', message);
  }
  let loaded: { readonly default?: Partial<Model> };
  try {
    loaded = (await import(pathToFileURL(resolve(name)).href)) as typeof loaded;
  } catch (cause) {
    const why = cause instanceof Error ? cause.message.split('\n', 1)[0] : String(cause);
    throw new InputError('model', `the model cannot be loaded: ${why}`, { file: name }, { cause });
  }
  const model = loaded.default;
  if (typeof model?.step !== 'function' || model.init === undefined) {
    throw new InputError('model', 'its default export is no model: that has "init" and "step"', {
      file: name,
    });
  }
  return { name, ...model } as Model;
}

export interface HistoryOptions {
  readonly model?: string;
  readonly initial?: string;
  readonly independent?: boolean;
  readonly timeout?: number;
  readonly maxConfigurations?: number;
  readonly picture?: string;
  readonly json?: boolean;
  readonly color: boolean;
}
