import { join } from 'node:path';
import { type Constants, instantiate, type TransitionSystem, withInitialPredicate } from '@synod/spec';
import { type Config, InputError, key, parseConfig } from '@synod/tla';
import { readText } from '@synod/tla/node/internal';
import { folderOf, type ModelEntry, type Project } from './project.js';
import { isTranscribed, specificationsOf, type Transcription, transcriptionOf } from './transcriptions.js';

/** A transcription (a TypeScript port of a TLA+ module), and the URL of the JavaScript module that exports it. */
type TranscriptionSource = Pick<Transcription, 'specification' | 'url'>;

/** A transcription instantiated with the constants of a model: the TypeScript side of a comparison with TLC. */
export interface Model {
  readonly entry: ModelEntry;
  readonly constants: Constants;
  readonly transcription: TranscriptionSource;
  readonly system: TransitionSystem;
  /** Whether the cfg file replaces the module's `Init` with another predicate. */
  readonly hasCustomInit: boolean;
  /** False for a model with `NEXT NoStep`. */
  readonly hasTransitions: boolean;
}

/**
 * Reads a model's cfg file and instantiates the transcription with its constants. A sampled model's states are left to
 * `restrictToSample`, which reads them from the export.
 *
 * @param transcription defaults to the transcription of the model's module
 * @throws InputError if the cfg cannot be read, or its constants do not fit the specification
 */
export async function openModel(
  project: Project,
  entry: ModelEntry,
  transcription: TranscriptionSource = transcriptionOfModel(entry),
): Promise<Model> {
  const { file, text } = await readCfg(project, entry);
  return withErrorFile(file, () => {
    const config = parseConfig(text, file);
    const { specification } = transcription;
    // The module of a sampled model also declares the model values that its states mention.
    const isOwn = ([name]: readonly [string, unknown]): boolean =>
      entry.sampled !== true || specification.constantNames.includes(name);
    const constants = Object.fromEntries(Object.entries(constantsOf(config)).filter(isOwn));
    const system = instantiate(specification, constants);
    return { entry, constants, transcription, ...applyConfig(system, config, entry) };
  });
}

function transcriptionOfModel({ name, module, transcription }: ModelEntry): TranscriptionSource {
  if (transcription === undefined) return transcriptionOf(module);
  const specification = specificationsOf(module)[transcription];
  if (specification !== undefined) return { specification, url: transcriptionOf(module).url };
  throw new InputError(
    'bad-models',
    `${name} names the transcription ${transcription}, which ${module} does not have`,
  );
}

/** Runs `work`, and attributes any InputError that has no file to `file`. */
export function withErrorFile<T>(file: string, work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof InputError) || error.place.file !== undefined) throw error;
    throw new InputError(error.code, error.message, { file }, { cause: error });
  }
}

/** Reads a model's cfg file. @throws InputError if it cannot be read */
export async function readCfg(
  project: Project,
  entry: Pick<ModelEntry, 'name' | 'folder'>,
): Promise<{ readonly file: string; readonly text: string }> {
  const file = join(folderOf(project, entry), `${entry.name}.cfg`);
  const text = await readText(file).catch((cause: unknown) => {
    if (cause instanceof InputError) throw cause;
    const message = `cannot read the cfg file of model ${entry.name}`;
    throw new InputError('no-cfg', message, { file }, { cause });
  });
  return { file, text };
}

/** A model's constants as TLA+ text. A substitution such as `Choice <- ChoiceB` yields the operator name. */
export async function constantTexts(
  project: Project,
  entry: ModelEntry,
): Promise<{ readonly [name: string]: string }> {
  if (isTranscribed(entry)) return formatConstants((await openModel(project, entry)).constants);
  const { file, text } = await readCfg(project, entry);
  const { constants, substitutions } = parseConfig(text, file);
  const replaced = substitutions.map(({ constant, operator }) => [constant, operator]);
  return { ...formatConstants(constants), ...Object.fromEntries(replaced) };
}

function formatConstants(constants: Constants): { readonly [name: string]: string } {
  return Object.fromEntries(Object.entries(constants).map(([name, value]) => [name, key(value)]));
}

/** The constants of a model. @throws InputError if the cfg file overrides a constant with an operator */
export function constantsOf({ constants, substitutions }: Config): Constants {
  const [first] = substitutions;
  if (first !== undefined) {
    const message = `${first.constant} is overridden by an operator, but the TypeScript transcription needs a literal value`;
    throw new InputError('constant-operator', message, first.place);
  }
  return constants;
}

/** Applies INIT, NEXT and INVARIANT of the cfg file to a system. */
function applyConfig(
  system: TransitionSystem,
  { init = 'Init', next = 'Next', invariants, places }: Config,
  { sampled = false }: ModelEntry,
): Pick<Model, 'system' | 'hasCustomInit' | 'hasTransitions'> {
  if (!sampled && next !== 'Next' && next !== 'NoStep') {
    throw new InputError(
      'unknown-next',
      `NEXT must be Next, or NoStep for a model without transitions`,
      places.get(next),
    );
  }
  const hasCustomInit = init !== 'Init';
  const withInit = hasCustomInit && !sampled ? withInitialPredicate(system, init, next === 'Next') : system;
  // A cfg file cannot name a theorem, so the model's module defines an alias with the suffix `Holds`. Strip the suffix.
  const names = invariants.map((name) => name.replace(/Holds$/, ''));
  const unknown = names.find((name) => !system.operators.some((operator) => operator.name === name));
  if (unknown !== undefined) {
    const message = `invariant ${unknown} is not defined in the TypeScript transcription of ${system.name}`;
    throw new InputError('unknown-invariant', message, places.get(unknown));
  }
  return { system: { ...withInit, invariants: names }, hasCustomInit, hasTransitions: next !== 'NoStep' };
}
