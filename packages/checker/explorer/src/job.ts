import type { Check as ListedCheck, Remark } from '@synod/checklist/internal';
import type { Formula, Lowered } from '@synod/compiler';
import {
  type CompiledModel,
  type Modules,
  rejectUnavailableStatistics,
  withTimeLimit,
} from '@synod/compiler/explore/internal';
import {
  type Claim,
  claimedInvariants,
  compileLowered,
  findIgnoredInput,
  lower,
  obstacleTo,
  type Probe,
  usedBuiltins,
  vacuityProbes,
} from '@synod/compiler/internal';
import { type Config, InputError } from '@synod/tla';
import type { CheckModelOptions, Host } from './options.js';
import type { Check, Violation } from './result.js';

/** A remark for a check of the model, or for a part of the run that is listed only if it is in doubt. */
export interface Doubt extends ListedCheck {
  readonly waiver: Remark;
  readonly reason: string;
}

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
  /** Why earlier searches could not evaluate some claims, by their `claimKey`. */
  readonly obstacles?: ReadonlyMap<string, string>;
  /** A snapshot evaluates nothing, so its traces have only states. */
  readonly isSnapshot?: boolean;
}

/** A request whose model has been compiled. */
export interface Job extends Request {
  /** The parsed cfg file, with the disabled checks removed. */
  readonly config: Config;
  readonly model: CompiledModel;
  readonly probes: readonly Probe[];
  /** The invariants that theorems claim, but that the cfg file omits. The model checks those without an obstacle. */
  readonly claims: readonly Claim[];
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

/** An operator that writes a file, which a second search would write again. */
export function fileWriter({ model }: Job): Formula | undefined {
  return usedBuiltins(model.lowered).find(({ name }) => name === 'CSVWrite' || name.endsWith('Serialize'));
}

/** The cfg sections that can hide reachable states from a complete search. Undefined if there are none. */
export function searchRestrictions({ model: { engine } }: Job, isUnreduced = false): string | undefined {
  const sections = [
    ...(engine.constraints.length > 0 ? ['CONSTRAINT'] : []),
    ...(engine.actionConstraints.length > 0 ? ['ACTION_CONSTRAINT'] : []),
    ...(engine.view === undefined || isUnreduced ? [] : ['VIEW']),
    ...(engine.representative === undefined || isUnreduced ? [] : ['SYMMETRY']),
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

function claimsFor(request: Request, lowered: Lowered): readonly Claim[] {
  const { source, options, host, obstacles } = request;
  if (options.until !== undefined || options.check?.invariants === false || host.checksOnlyCfg === true)
    return [];
  return claimedInvariants(lowered, source.modules, source.config)
    .filter(({ name }) => !isAlreadyViolated(request, 'invariant', name))
    .map((claim) => ({
      ...claim,
      // Without states, this finds what cannot be compiled.
      obstacle:
        claim.obstacle ?? obstacles?.get(claimKey(claim)) ?? obstacleTo(claim.body, [], lowered, Infinity),
    }));
}

export const claimKey = ({ span: { file, line, column } }: Claim): string => `${file}:${line}:${column}`;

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
  const claims = claimsFor(request, lowered);
  const invariants = [...lowered.invariants, ...claims.filter(({ obstacle }) => obstacle === undefined)];
  const model = compileLowered(
    { ...lowered, invariants, ...(probes.length > 0 && { probes }) },
    {
      modules,
      root,
      config,
      constantsSymmetry,
      countSteps: true,
      memo: options.memoize,
    },
  );
  rejectUnavailableStatistics(model.lowered, config);
  const { until } = options;
  if (until !== undefined && model.engine.operator(until)?.formals.length !== 0) {
    const message = `${host.optionName('until')} requires a definition without parameters, and ${root} has none named ${until}`;
    throw new InputError('until', message);
  }
  // The compiler turns the deadlock check off for a module without variables.
  const { checkDeadlock } = model.engine;
  const compiled = { ...request, source: { ...source, config: { ...source.config, checkDeadlock } } };
  return {
    ...compiled,
    config: remainingConfig(compiled),
    model,
    probes,
    claims,
  };
}
