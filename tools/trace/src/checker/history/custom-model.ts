import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Model } from '@synod/linearizable';
import { modelNamed, modelNames } from '@synod/linearizable/internal';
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
