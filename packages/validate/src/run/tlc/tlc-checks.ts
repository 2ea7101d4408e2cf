// The checks of a model that TLC's trace validation does not make. The compiled specification makes them instead.

import { join } from 'node:path';
import {
  checkHeader,
  type ExtendedSpace,
  type Model,
  modulesModel,
  type OpenedModule,
  once,
} from '@synod/state-space/internal';
import { openModule, openSpecification } from '@synod/state-space/node/internal';
import { type Config, formatError, InputError, parseValue } from '@synod/tla';
import {
  Activity,
  checkSafety,
  doubtsOf,
  explainViolation,
  heldInvariants,
  type InvariantOptions,
  type ModelValidation,
  type SafetyResult,
  type SearchOptions,
  type Trace,
  uncheckedInvariants,
  validateAgainstModel,
} from '@synod/trace-validation/internal';
import type { TlcModel, TlcTraceOutcome } from '@synod/trace-validation/node/internal';

export interface TlcChecks extends Pick<ExtendedSpace, 'checks'> {
  readonly compiled: () => Promise<Model>;
  readonly moduleWarnings: readonly string[];
  /** Says if the trace has other constants than the cfg file, which is all that TLC reads. */
  readonly constantWarnings: (trace: Trace) => readonly string[];
  /** Whether a trace that TLC rejects may have crossed a constraint, and the reason or a warning if so. */
  readonly constraintCause: (
    trace: Trace,
  ) => Promise<{ readonly reason?: string; readonly warning?: string }>;
  /** What a conforming trace does not show. */
  readonly doubts: (trace: Trace) => Promise<ReturnType<typeof doubtsOf>>;
  /** The invariants as TLC evaluated them, and the safety properties. */
  readonly safety: (
    trace: Trace,
    outcome: TlcTraceOutcome,
    options: InvariantOptions,
  ) => Promise<SafetyResult>;
}

/** @throws InputError if the model cannot be read */
export async function openTlcChecks(
  { dir, module, cfg, constant, libraries, constants, impliedActions }: TlcModel,
  search: SearchOptions,
): Promise<TlcChecks> {
  const spec = join(dir, `${module}.tla`);
  const opened = await openModule(spec, cfg, libraries, undefined, search.expired, undefined, constant);
  const { modules, config, events } = opened;
  const { ignoredConjuncts } = opened.formulas;
  const { invariants = [], properties = [], constraints = [], actionConstraints = [] } = config ?? {};
  const compiled = once(async () => {
    const model =
      config && constants?.size
        ? modulesModel(modules, module, withConstants(config, constants))
        : await openSpecification({ spec, cfg, constant, libraries, expired: search.expired });
    const { checks }: ExtendedSpace = model.space;
    if (checks !== undefined) checks.impliedActions = impliedActions;
    return model;
  });
  /** Returns the result of the compiled specification, or why there is none. */
  const validate = async (trace: Trace): Promise<ModelValidation | string> => {
    try {
      return validateAgainstModel(await compiled(), trace, search);
    } catch (error) {
      if (error instanceof InputError) return formatError(error);
      throw error;
    }
  };
  return {
    // TLC evaluates the ASSUMEs before any trace, and fails if one is false.
    checks: { modules, root: module, config, events, assumptions: [], ignoredConjuncts },
    compiled,
    moduleWarnings: [...modules.values()].flatMap(({ warnings = [] }) => warnings),
    constantWarnings({ header }) {
      // A bundled model takes its constants from the trace.
      return constants === undefined ? headerWarnings(header, opened) : [];
    },
    async constraintCause(trace) {
      const names = [...constraints, ...actionConstraints];
      if (names.length === 0) return {};
      const result = await validate(trace);
      if (typeof result === 'string')
        return {
          warning: `a step that the constraint ${names.join(' or ')} excludes may explain the trace (${result})`,
        };
      return result.reason === undefined ? {} : { reason: result.reason };
    },
    doubts: (trace) => findDoubts(trace, validate),
    async safety(trace, outcome, options) {
      const held = outcome.invariants.length === 0 ? heldInvariants(invariants) : [];
      if (options.invariants === false || properties.length === 0 || !outcome.conforms)
        return { problems: outcome.invariants, held };
      const result = await validate(trace);
      if (typeof result === 'string' || !result.validation.outcome.conforms) {
        const reason = typeof result === 'string' ? result : 'the compiled specification rejects the trace';
        const problem = uncheckedInvariants(properties, reason, trace.header.place, properties);
        return { problems: [...outcome.invariants, problem], held };
      }
      const { validation } = result;
      const rest = checkSafety({ ...validation, space: { ...validation.space, invariants: [] } }, options);
      const problems = rest.problems.map((problem) => explainViolation(problem, () => validation, options));
      return { problems: [...outcome.invariants, ...problems], held: [...held, ...rest.held] };
    },
  };
}

function headerWarnings(header: Trace['header'], opened: OpenedModule): readonly string[] {
  try {
    checkHeader({ header: { ...header, spec: undefined } }, opened, opened.root);
    return [];
  } catch (error) {
    if (error instanceof InputError) return [formatError(error)];
    throw error;
  }
}

function withConstants(config: Config, texts: ReadonlyMap<string, string>): Config {
  const values = Array.from(texts, ([name, text]) => [name, parseValue(text)] as const);
  return { ...config, constants: { ...config.constants, ...Object.fromEntries(values) } };
}

async function findDoubts(
  trace: Trace,
  validate: (trace: Trace) => Promise<ModelValidation | string>,
): ReturnType<TlcChecks['doubts']> {
  const activity = new Activity().add(trace.events);
  // Only the initial states are needed, and only if no event names an action.
  const result =
    activity.observations &&
    (await validate({ header: { ...trace.header, order: 'total' }, events: [], warnings: [] }));
  return doubtsOf(activity, trace.header, typeof result === 'object' ? result.validation.space : undefined);
}
