import {
  type CompiledModel,
  compileModel,
  rejectUnavailableStatistics,
  withTimeLimit,
} from '@synod/compiler/explore';
import { type Config, InputError } from '@synod/tla';
import type { ModelSource } from './load.js';
import type { CheckModelOptions, Host } from './options.js';

/** A loaded model and the settings for checking it. */
export interface Request {
  readonly source: ModelSource;
  readonly options: CheckModelOptions;
  readonly host: Host;
  /** `startTime` and `deadline` are `performance.now()` timestamps. */
  readonly startTime: number;
  readonly deadline: number | undefined;
}

/** A request whose model has been compiled. */
export interface Job extends Request {
  /** The parsed cfg file, with the disabled checks removed. */
  readonly config: Config;
  readonly model: CompiledModel;
}

/** Removes the disabled checks, so that they are not compiled and may use unsupported constructs. */
export function enabledConfig({ source: { config }, options: { check = {}, until } }: Request): Config {
  const invariants = until === undefined && check.invariants !== false;
  const properties = until === undefined && check.properties !== false;
  return {
    ...config,
    invariants: invariants ? config.invariants : [],
    properties: properties ? config.properties : [],
    postconditions: invariants || properties ? (config.postconditions ?? []) : [],
    checkDeadlock: (invariants || properties) && config.checkDeadlock,
  };
}

/** The name of the symmetry that reduces the state space, if any. */
export function symmetryName({ source, options }: Request): string | undefined {
  return source.config.symmetry ?? (options.symmetry === true ? 'symmetric constants' : undefined);
}

/**
 * @returns undefined if the deadline passed during compilation
 * @throws InputError if the model is invalid or unsupported, or `until` does not name a definition without parameters
 */
export function compile(request: Request): Job | undefined {
  const { source, options, host, deadline } = request;
  const { modules, root } = source;
  // `TLCGet("config")` reports the cfg file's own deadlock setting.
  const config = { ...enabledConfig(request), checkDeadlock: source.config.checkDeadlock };
  const constantsSymmetry = options.symmetry === true && config.symmetry === undefined;
  const model = withTimeLimit({ deadline })(() =>
    compileModel({ modules, root, config, constantsSymmetry, memo: options.memoize }),
  )?.value;
  if (model === undefined) return undefined;
  rejectUnavailableStatistics(model.lowered, config);
  const { until } = options;
  if (until !== undefined && model.engine.operator(until)?.formals.length !== 0) {
    const message = `${host.optionName('until')} requires a definition without parameters, and ${root} has none named ${until}`;
    throw new InputError('until', message);
  }
  // The compiler turns the deadlock check off for a module without variables.
  const { checkDeadlock } = model.engine;
  const compiled = { ...request, source: { ...source, config: { ...source.config, checkDeadlock } } };
  return { ...compiled, config: enabledConfig(compiled), model };
}
