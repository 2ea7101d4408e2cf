import { dirname, join, resolve } from 'node:path';
import { InputError } from '@synod/tla';
import { bundledFile, readText } from '@synod/tla/node/internal';

/** An entry of `specs/models.json`: a bounded model and the counts that TLC must report for it. */
export interface ModelEntry {
  readonly name: string;
  /** The module that the model instantiates. */
  readonly module: string;
  /** The subdirectory of `specs/` that contains the modules and the cfg file, such as `study`. Omitted for `specs/` itself. */
  readonly folder?: string;
  /** Distinct states, generated states and search depth, as TLC counts them. */
  readonly distinct: number;
  readonly generated: number;
  readonly depth: number;
  /** Whether the model's state graph, as exported by TLC, is committed in `traces/tlc`. */
  readonly committed: boolean;
  /** Whether the model is explore-only: it is too large for a TLC export or a certificate (checksums of TLC's state graph). */
  readonly explored: boolean;
  /** Whether `synod conform` skips the model unless it is requested by name, because its module is not one of the Paxos modules transcribed to TypeScript. */
  readonly byName: boolean;
  /** Whether `npm run conform` checks the model by default. */
  readonly quick?: boolean;
  /** Whether the model has only sampled states and their steps, as those in `specs/sampled` do. */
  readonly sampled?: boolean;
  /** The name under which the model's transcription is exported, if it is not the module's. */
  readonly transcription?: string;
}

/** The locations of the specifications and their TLC exports. */
export interface Project {
  readonly root: string;
  readonly specs: string;
  readonly traces: string;
  readonly models: readonly ModelEntry[];
}

/** The directory that contains a model's files. */
export function folderOf({ specs }: Project, { folder = '' }: Pick<ModelEntry, 'folder'>): string {
  return join(specs, folder);
}

/**
 * Opens a project: a directory that contains `specs/models.json`.
 *
 * @param root defaults to the directory that contains the bundled specifications
 * @throws InputError if the model list is missing or invalid
 */
export async function openProject(root: string | undefined): Promise<Project> {
  const dir = root === undefined ? bundledRoot() : resolve(root);
  const list = join(dir, 'specs', 'models.json');
  return {
    root: dir,
    specs: join(dir, 'specs'),
    traces: join(dir, 'traces', 'tlc'),
    models: await readModels(list),
  };
}

function bundledRoot(): string {
  const list = bundledFile('models.json');
  if (list !== undefined) return dirname(dirname(list));
  const message =
    'cannot find the bundled specifications; use --project with a directory that contains specs/models.json';
  throw new InputError('no-project', message);
}

async function readModels(file: string): Promise<readonly ModelEntry[]> {
  let text: string;
  try {
    text = await readText(file);
  } catch (cause) {
    const message =
      'cannot be read: --project expects a clone of Synod; for your own specification, use --spec';
    throw new InputError('no-models', message, { file }, { cause });
  }
  let list: unknown;
  try {
    list = JSON.parse(text);
  } catch (cause) {
    throw new InputError('bad-models', `invalid JSON: ${(cause as Error).message}`, { file }, { cause });
  }
  const models = isObject(list) ? list['models'] : undefined;
  if (!Array.isArray(models)) throw new InputError('bad-models', 'must contain a "models" array', { file });
  return models.map((entry: unknown, index) => readEntry(entry, index, file));
}

type FieldCheck = readonly [isValid: (value: unknown) => boolean, expected: string];

const name: FieldCheck = [(value) => typeof value === 'string' && /^\w+$/.test(value), 'an identifier'];
const count: FieldCheck = [
  (value) => Number.isSafeInteger(value) && (value as number) > 0,
  'a positive integer',
];
const flag: FieldCheck = [(value) => typeof value === 'boolean', 'true or false'];
const optional = ([isValid, expected]: FieldCheck): FieldCheck => [
  (value) => value === undefined || isValid(value),
  expected,
];
const subdirectory: FieldCheck = [
  (value) => typeof value === 'string' && /^\w[\w-]*(\/\w[\w-]*)*$/.test(value),
  'a subdirectory of specs/, such as "study"',
];

const fields: { readonly [Field in keyof ModelEntry]-?: FieldCheck } = {
  name,
  module: name,
  folder: optional(subdirectory),
  distinct: count,
  generated: count,
  depth: count,
  committed: flag,
  explored: flag,
  byName: flag,
  quick: optional(flag),
  sampled: optional(flag),
  transcription: optional(name),
};

function readEntry(entry: unknown, index: number, file: string): ModelEntry {
  if (!isObject(entry)) throw new InputError('bad-models', `models[${index}] must be an object`, { file });
  const withDefaults: Record<string, unknown> = { explored: false, byName: false, ...entry };
  for (const [field, [isValid, expected]] of Object.entries(fields))
    if (!isValid(withDefaults[field]))
      throw new InputError('bad-models', `models[${index}].${field} must be ${expected}`, { file });
  return withDefaults as unknown as ModelEntry;
}

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null;
}
