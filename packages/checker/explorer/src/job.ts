import type { Formula } from '@synod/compiler';
import {
  type CompiledModel,
  type Modules,
  rejectUnavailableStatistics,
  withTimeLimit,
} from '@synod/compiler/explore/internal';
import {
  claimedInvariants,
  compileLowered,
  findIgnoredInput,
  lower,
  type Probe,
  vacuityProbes,
} from '@synod/compiler/internal';
import { type Config, InputError } from '@synod/tla';
import type { CheckModelOptions, Host } from './options.js';
import type { Check, Violation } from './result.js';

/** A loaded model and the settings for checking it. */
export interface Request {
  readonly source: {
    readonly root: string;
    readonly modules: Modules;
    readonly config: Config;
    /** Present if the model was loaded from files. */
    readonly cfgText?: string;
  };
  readonly options: CheckModelOptions;
  readonly host: Host;
  /** The most threads to use, unless the `workers` option is set. */
  readonly processors: number;
  /** `startTime` and `deadline` are `performance.now()` timestamps. */
  readonly startTime: number;
  readonly deadline: number | undefined;
  /** The violations that earlier searches of this run found. Their checks are not run again. */
  readonly violated?: readonly Violation[];
  /** A snapshot evaluates nothing, so its traces have only states. */
  readonly isSnapshot?: boolean;
}

/** A request whose model has been compiled. */
export interface Job extends Request {
  /** The parsed cfg file, with the disabled checks removed. */
  readonly config: Config;
  readonly model: CompiledModel;
  readonly probes: readonly Probe[];
  /** The invariants that theorems claim, but that the cfg file omits. */
  readonly claims: readonly Formula[];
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
    ...(!invariants && !properties && { possible: [] }),
    checkDeadlock: (invariants || properties) && config.checkDeadlock,
  };
}

/** Whether an earlier search of this run found a violation of the check. */
export function isAlreadyViolated({ violated = [] }: Request, kind: string, name: string): boolean {
  return violated.some(
    (violation) =>
      (violation.kind === 'liveness' ? 'property' : violation.kind) === kind &&
      (violation.name ?? 'deadlock') === name,
  );
}

/** The checks that this search runs. */
function remainingConfig(request: Request): Config {
  const config = enabledConfig(request);
  const isOpen = (kind: Check['kind'], name: string): boolean => !isAlreadyViolated(request, kind, name);
  return {
    ...config,
    invariants: config.invariants.filter((name) => isOpen('invariant', name)),
    properties: config.properties.filter((name) => isOpen('property', name)),
    checkDeadlock: config.checkDeadlock && isOpen('deadlock', 'deadlock'),
  };
}

/** The name of the symmetry that reduces the state space, if any. */
export function symmetryName({ source, options }: Request): string | undefined {
  return source.config.symmetry ?? (options.symmetry === true ? 'symmetric constants' : undefined);
}

/** The cfg sections that can hide reachable states from a complete search. Undefined if there are none. */
export function searchRestrictions({ model: { engine } }: Job): string | undefined {
  const sections = [
    ...(engine.constraints.length > 0 ? ['CONSTRAINT'] : []),
    ...(engine.actionConstraints.length > 0 ? ['ACTION_CONSTRAINT'] : []),
    ...(engine.view === undefined ? [] : ['VIEW']),
    ...(engine.representative === undefined ? [] : ['SYMMETRY']),
  ];
  return sections.length === 0 ? undefined : sections.join(' and ');
}

/**
 * @returns undefined if the deadline passed during compilation
 * @throws InputError if the model is invalid or unsupported, or `until` does not name a definition without parameters
 */
export function compile(request: Request): Job | undefined {
  return withTimeLimit({ deadline: request.deadline })(() => compileJob(request))?.value;
}

/** The specification whose theorems this search samples. A theorem need not hold if the cfg file replaces a definition. */
function specificationOfTheorems({
  source: { config, modules },
  options,
  violated = [],
}: Request): string | undefined {
  if (options.until !== undefined || options.check?.invariants === false || violated.length > 0)
    return undefined;
  const declared = [...modules.values()].flatMap(({ units }) =>
    units.flatMap((unit) => (unit.type === 'constants' ? unit.names : [])),
  );
  const replaced = [
    ...config.substitutions.map(({ constant }) => constant),
    // A model value, as in `None = None`, only stands for an unbounded CHOOSE.
    ...Object.entries(config.constants).flatMap(([name, value]) => (typeof value === 'symbol' ? [] : name)),
  ];
  const isOriginal = replaced.every((constant) => declared.some(({ name }) => name === constant));
  return isOriginal ? config.specification : undefined;
}

function compileJob(request: Request): Job {
  const { source, options, host } = request;
  const { modules, root } = source;
  // `TLCGet("config")` reports the cfg file's own deadlock setting.
  const config = { ...remainingConfig(request), checkDeadlock: source.config.checkDeadlock };
  const constantsSymmetry = options.symmetry === true && config.symmetry === undefined;
  // The result lists these later, when the time limit no longer applies.
  findIgnoredInput(modules, root, source.config);
  const lowered = lower(modules, root, config);
  const probes = vacuityProbes(lowered);
  const model = compileLowered(probes.length === 0 ? lowered : { ...lowered, probes }, {
    modules,
    root,
    config,
    constantsSymmetry,
    countSteps: true,
    memo: options.memoize,
  });
  rejectUnavailableStatistics(model.lowered, config);
  const { until } = options;
  if (until !== undefined && model.engine.operator(until)?.formals.length !== 0) {
    const message = `${host.optionName('until')} requires a definition without parameters, and ${root} has none named ${until}`;
    throw new InputError('until', message);
  }
  // The compiler turns the deadlock check off for a module without variables.
  const { checkDeadlock } = model.engine;
  const compiled = { ...request, source: { ...source, config: { ...source.config, checkDeadlock } } };
  const specification = specificationOfTheorems(request);
  const claims = specification === undefined ? [] : claimedInvariants(lowered, specification);
  return {
    ...compiled,
    config: remainingConfig(compiled),
    model,
    probes,
    claims,
  };
}
