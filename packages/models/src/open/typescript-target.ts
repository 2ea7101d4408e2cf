import type { Pattern } from '@synod/conformance';
import {
  headerConstants,
  type ModelValidation,
  modelSpace,
  type SearchOptions,
  type Trace,
  type TraceValidator,
  type Validation,
  validateAgainstSpace,
} from '@synod/conformance/internal';
import { type Constants, instantiate } from '@synod/spec';
import { InputError, interval, key, TlaSet, type TlaValue } from '@synod/tla';
import type { Model } from '../model.js';
import type { Project } from '../project.js';
import { transcriptionOf } from '../transcriptions.js';
import { guardExplainerFactory } from './explain-bundled.js';
import { findMentions, inferConstants, inferredConstantsText } from './infer-constants.js';

/** Limits the cost of the pairwise check that the set of ballots is downward closed. */
const maxBallots = 5000;

/**
 * Creates a trace validator from the TypeScript port of a specification. Each constant is taken from the trace's
 * header, or else from the model, or else inferred from the trace. Ballots range up to the largest integer in the
 * trace, unless the header or `--ballots` bounds them.
 *
 * @param model supplies default constants; undefined if the traces declare all of them
 */
export async function typeScriptTarget(
  project: Project,
  module: string,
  model: Model | undefined,
  ballots: number | undefined,
): Promise<TraceValidator> {
  const { specification } = transcriptionOf(module);
  const { constantNames } = specification;
  const createGuardExplainer = await guardExplainerFactory(project, module);
  const validateWith = (trace: Trace, constants: Constants, options: SearchOptions): ModelValidation => {
    const space = modelSpace(instantiate(specification, constants));
    // The ballot range is extended to fit the trace, so `Ballot` is not reported as one of the model's bounds.
    const { Ballot: _, ...bounds } = constants;
    const target = { space, guards: createGuardExplainer(constants, space), constants: bounds };
    return validateAgainstSpace(trace, target, options, (name, value) =>
      headerAdvice(module, bounds, name, value),
    );
  };
  const validateWithBallots = (
    trace: Trace,
    options: SearchOptions,
    inferred: Constants,
  ): ModelValidation => {
    const fromHeader = headerConstants(trace, constantNames);
    const constants = { ...inferred, ...model?.constants, ...fromHeader };
    if (!constantNames.includes('Ballot')) return validateWith(trace, constants, options);
    const declared = fromHeader['Ballot'];
    const maxSeen = maxMentionedBallot(trace, constants);
    const bound = declared === undefined ? (ballots ?? maxSeen) : maxDeclaredBallot(declared);
    const withBallots = (maxBallot: number): Constants =>
      maxBallot === bound && declared !== undefined
        ? constants
        : { ...constants, Ballot: ballotRange(maxBallot, trace) };
    const result = { ...validateWith(trace, withBallots(bound), options), ballots: bound };
    if (result.validation.outcome.conforms) return result;
    // A ballot range in the header is deliberate, so extend it only up to the highest ballot in the trace.
    const widened = declared === undefined ? Math.max(bound, maxSeen) + 1 : maxSeen;
    if (widened <= bound) return result;
    const { validation } = validateWith(trace, withBallots(widened), options);
    if (!matchesFurther(validation, result.validation)) return result;
    return {
      ...result,
      reason: ballotBoundReason(result.validation, bound, widened, declared !== undefined),
    };
  };
  return {
    name: model === undefined ? `${module} in TypeScript` : `${model.entry.name} in TypeScript`,
    warnings: [],
    judge(trace, options) {
      const specified = { ...model?.constants, ...headerConstants(trace, constantNames) };
      const missing = constantNames.filter((name) => name !== 'Ballot' && specified[name] === undefined);
      const inferred = missing.length === 0 ? undefined : inferConstants(trace, missing, module);
      if (inferred === undefined) return validateWithBallots(trace, options, {});
      const constants = headerConstants({ header: { ...trace.header, constants: inferred } }, constantNames);
      return {
        ...validateWithBallots(trace, options, constants),
        assumptions: [inferredConstantsText(inferred)],
      };
    },
  };
}

/** Suggests a header that lists all set-valued constants, since one may depend on another, as `Quorum` does on `Acceptor`. */
function headerAdvice(module: string, constants: Constants, incomplete: string, value: TlaValue): string {
  const fields = Object.entries(constants).flatMap(([name, set]) => {
    if (name === incomplete && !(set instanceof TlaSet)) return [`"${name}":...`];
    return set instanceof TlaSet ? [`"${name}":[${name === incomplete ? `${key(value)},` : ''}...]`] : [];
  });
  return `Specify the run's constants in the trace header: {"trace":1,"spec":"${module}","constants":{${fields.join(',')}}}`;
}

function ballotRange(maxBallot: number, trace: Trace): TlaValue {
  if (maxBallot <= maxBallots) return interval(0, maxBallot);
  const message = `the ballot range 0..${maxBallot} exceeds the limit of ${maxBallots} ballots. Number the trace's ballots from 0, or set the highest ballot with --ballots.`;
  throw new InputError('limit', message, trace.header.place);
}

function maxDeclaredBallot(ballots: TlaValue): number {
  if (!(ballots instanceof TlaSet)) return 0;
  return Math.max(0, ...ballots.elements.map(Number).filter(Number.isInteger));
}

function matchesFurther(widened: Validation, { outcome }: Validation): boolean {
  return (
    widened.outcome.conforms ||
    widened.outcome.matched > outcome.matched ||
    widened.outcome.first !== outcome.first
  );
}

function ballotBoundReason(
  { outcome }: Validation,
  bound: number,
  widened: number,
  isDeclared: boolean,
): string {
  const { line, file = '' } = outcome.first?.place ?? {};
  const location = line === undefined ? file : `${file}:${line}`;
  const advice = isDeclared
    ? 'list all ballots in constants.Ballot'
    : `raise the bound with --ballots ${widened}`;
  return `the trace cannot continue at ${location} with ballots 0..${bound}, but it can with 0..${widened}; ${advice}`;
}

/** Returns an upper bound on a trace's ballots. If values or acceptors are numeric too, only ballot fields count. */
function maxMentionedBallot(trace: Trace, { Acceptor, Value }: Constants): number {
  const hasNumbers = [Acceptor, Value].some(
    (set) => set instanceof TlaSet && set.elements.some((element) => typeof element === 'number'),
  );
  return hasNumbers ? maxInJson([...findMentions(trace).Ballot]) : maxInteger(trace);
}

/** Returns the largest integer in a trace, at least 0. It is an upper bound on the ballots that the trace mentions. */
function maxInteger(trace: Trace): number {
  let maxSeen = maxInPatterns(trace.header.init.values());
  // For a long trace, `log.said` holds the distinct event payloads.
  for (const { parameters, state, derived } of trace.log?.said ?? trace.events) {
    const patterns = [...(parameters?.values.values() ?? []), ...state.values(), ...derived.values()];
    maxSeen = Math.max(maxSeen, maxInPatterns(patterns));
  }
  return maxSeen;
}

function maxInPatterns(patterns: Iterable<Pattern>): number {
  return maxInJson(Array.from(patterns, ({ json }) => json));
}

function maxInJson(json: unknown): number {
  if (typeof json === 'number') return json;
  if (typeof json !== 'object' || json === null) return 0;
  const { '#bigint': digits } = json as { readonly '#bigint'?: unknown };
  return Math.max(0, ...(digits === undefined ? Object.values(json).map(maxInJson) : [Number(digits)]));
}
