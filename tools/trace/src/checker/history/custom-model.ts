import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { isDeepStrictEqual } from 'node:util';
import { type Model, modelNamed, modelNames } from '@synod/linearizable';
import { InputError } from '@synod/tla';

/**
 * Loads a user-defined model if `--object` names a file.
 *
 * @throws InputError if `name` is neither a built-in model nor a file that exports a model
 */
export async function loadCustomModel(name: string | undefined): Promise<Model | undefined> {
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

/** A custom model, and what a check has shown about its `step`. */
export interface ObservedModel {
  readonly model: Model;
  /** The null or false that it returned where it probably meant to reject a result. */
  readonly falsyStates: ReadonlySet<unknown>;
}

/** Enough to meet a state in which the result matters, without slowing a long search. */
const maxProbesPerOperation = 1000;

/** Learns which results a custom model reads, by repeating some of its steps with other results. */
export function observeModel(custom: Model): ObservedModel {
  const falsyStates = new Set<unknown>();
  const compared = new Set<string>();
  const probes = new Map<string, number>();
  const attempt: Model['step'] = (...args) => {
    try {
      return custom.step(...args);
    } catch {
      // The model need not expect a result that the history does not have.
      return undefined;
    }
  };
  const step: Model['step'] = (state, f, args, result) => {
    const next = custom.step(state, f, args, result);
    // A state can be null, as after a deletion. It is suspect if the result caused it, or the initial state has another type.
    if (next === null || next === false) {
      const hasOtherType = custom.init !== null && typeof custom.init !== 'boolean';
      const dependsOnResult = next !== state && attempt(state, f, args, undefined) !== next;
      if (hasOtherType || dependsOnResult) falsyStates.add(next);
    }
    const count = probes.get(f) ?? 0;
    if (result === undefined || compared.has(f) || count === maxProbesPerOperation) return next;
    probes.set(f, count + 1);
    const others = [true, false, null, -1, 'another result'].map((other) => attempt(state, f, args, other));
    if (others.some((other) => !isDeepStrictEqual(other, next))) compared.add(f);
    return next;
  };
  const resultUse: NonNullable<Model['resultUse']> = (f, args, result) => {
    if (compared.has(f)) return 'compared';
    return result === null || isDeepStrictEqual(result, args) ? 'acknowledgement' : 'ignored';
  };
  return { model: { ...custom, step, resultUse }, falsyStates };
}
