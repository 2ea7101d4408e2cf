import { join } from 'node:path';
import { type Modules, stepFormulas } from '@synod/compiler';
import { loadSpecification, modelConfig, rejectWideNumbers } from '@synod/compiler/node/internal';
import { readConfigText } from '@synod/state-space/files/internal';
import { assertPremises, writesRegisters } from '@synod/state-space/internal';
import { InputError } from '@synod/tla';
import type { TraceModel } from './generate-module.js';

/** The model that TLC validates traces against: a directory of modules and a cfg file. */
export interface TlcModel {
  /** The directory of the `.tla` files. */
  readonly dir: string;
  /** The root module, such as `MCPaxosTiny`. */
  readonly module: string;
  /** The path of its cfg file. */
  readonly cfg: string;
  /** The `NAME=VALUE` texts that edit the cfg file. */
  readonly constant?: readonly string[] | undefined;
  /** Additional directories and archives to search for modules. */
  readonly libraries?: readonly string[] | undefined;
  /** The name of the specification in messages (default: the module name). */
  readonly spec?: string;
  /** See `SpaceChecks`. */
  readonly impliedActions?: ReadonlyMap<string, string> | undefined;
  /** A TLA+ formula that every step must satisfy. It must not change how far a trace matches. */
  readonly actionConstraint?: string | undefined;
  /** Constant values as TLA+ text. They override those of the cfg file. */
  readonly constants?: ReadonlyMap<string, string>;
}

/** A parsed model. */
interface ParsedModel {
  readonly model: TraceModel;
  /** The source text of its modules, by file name. */
  readonly files: ReadonlyMap<string, string>;
  /** The lines of its modules, without comments. */
  readonly code: readonly string[];
  /** Whether each trace needs a run of its own, because it may leave values in `TLCSet` registers. */
  readonly hasRegisters: boolean;
}

/**
 * Reads a model. `timeout`, in seconds, bounds the PlusCal translator.
 *
 * @throws InputError if a file cannot be read, or the specification cannot be split into actions
 */
export async function readTlcModel({
  dir,
  module,
  cfg,
  constant,
  libraries,
  spec,
  constants,
  impliedActions,
  actionConstraint,
  timeout,
}: TlcModel & { readonly timeout?: number | undefined }): Promise<ParsedModel> {
  const cfgText = readConfigText(cfg);
  const { modules, texts } = await loadSpecification(join(dir, `${module}.tla`), {
    libraries,
    cfgFile: { file: cfg, read: async () => cfgText },
    searchForRoot: true,
    deadline: timeout && performance.now() + timeout * 1000,
  }).catch((error: unknown) => {
    // The model names its root module, not a file, so that is reported like any other missing module.
    if (!(error instanceof InputError) || error.code !== 'no-module') throw error;
    throw new InputError('tla-unknown-module', `cannot find module ${module}`, {}, { cause: error });
  });
  const { config } = modelConfig(cfgText, cfg, { modules, root: module, constant });
  if (constants === undefined) assertPremises({ modules, root: module, config });
  if (constants === undefined) rejectWideNumbers(modules, module, config);
  const files = new Map(Array.from(texts, ([name, text]) => [`${name}.tla`, text]));
  const identifiers = identifiersOf(modules);
  const formulas = stepFormulas(modules, module, config, identifiers);
  const model = {
    root: module,
    spec: spec ?? module,
    formulas,
    config: { ...config, actionConstraints: config.actionConstraints.concat(actionConstraint ?? []) },
    constants: constants ?? new Map(),
    impliedActions,
    taken: identifiers,
  };
  return {
    model,
    files,
    code: [...modules.values()].flatMap(({ code }) => code),
    hasRegisters: writesRegisters(modules),
  };
}

function identifiersOf(modules: Modules): ReadonlySet<string> {
  const names = new Set<string>();
  for (const { code } of modules.values()) {
    for (const line of code) for (const [name] of line.matchAll(/\w*[A-Za-z]\w*/g)) names.add(name);
  }
  return names;
}
