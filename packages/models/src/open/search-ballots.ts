// Validates a trace with as few ballots as give the same answer as all of 0..bound.
import { type ModelValidation, once, type Validation } from '@synod/conformance/internal';
import type { Constants, Specification, TransitionSystem } from '@synod/spec';
import { InputError } from '@synod/tla';
import { hidesPrepares, namesProposals, withIdlePromises, withPreparesFirst } from './hidden-prepares.js';
import { chooseBallots, type LoggedBallots } from './logged-ballots.js';
import { baseName } from './ranked-space.js';
import type { ScalarRun } from './scalar-run.js';

/** The limit on ballots that the trace does not name. */
const maxUnnamed = 5000;

/** Up to this bound all ballots are used, so that a report lists the same states as one for a bounded model. */
const maxSmallBound = 3;

/** Above this bound, the search starts without unnamed ballots, because each multiplies the states of hidden steps. */
const maxEagerBound = 16;

/** A trace, and how to validate it with a given set of ballots. */
export interface BallotSearch {
  readonly run: ScalarRun;
  readonly logged: LoggedBallots;
  readonly specification: Specification;
  /** All constants except `Ballot`. */
  readonly constants: Constants;
  /** The highest ballot, if the header (`isDeclared`) or `--ballots` sets it. */
  readonly bound: number | undefined;
  readonly isDeclared: boolean;
  /** @param ballots in ascending order */
  validate(
    specification: Specification,
    ballots: readonly bigint[],
    adapt?: (system: TransitionSystem) => TransitionSystem,
  ): ModelValidation;
}

/**
 * Validates a trace, and checks whether the bound on the ballots causes its divergence.
 *
 * @throws InputError if the trace cannot be validated, or a limit is reached before any divergence is found
 */
export function searchBallots(search: BallotSearch): ModelValidation {
  const { run, logged } = search;
  if (run.ballots !== undefined && search.bound !== undefined)
    throw new InputError('options', '--ballots cannot bound arrays; list them in constants.Ballot');
  const isDeclared = search.isDeclared || run.ballots !== undefined;
  const maxSeen = maxMentioned(search, logged);
  const bound = run.ballots?.highest ?? BigInt(search.bound ?? maxSeen);
  const { validate, isComplete, furthest } = createValidator(search, logged, bound);
  let result: ModelValidation | undefined;
  // The JSON field is a number, which cannot hold every bound.
  const withBound = (found: ModelValidation): ModelValidation =>
    bound > Number.MAX_SAFE_INTEGER ? found : { ...found, ballots: Math.max(0, Number(bound)) };
  try {
    const first = bound > maxEagerBound || furthest !== undefined ? 0 : logged.unnamed;
    for (let perGap = first; ; perGap = Math.min(logged.unnamed, 2 * perGap + 1)) {
      result = validate(bound, perGap);
      if (result.validation.outcome.conforms) return withBound(result);
      if (isComplete(perGap)) break;
      if (furthest !== undefined && furthest() === cutsText(result)) return withBound(result);
    }
    // A ballot range in the header is deliberate, so extend it only up to the highest ballot in the trace.
    const widened = isDeclared ? maxSeen : (bound > maxSeen ? bound : maxSeen) + 1n;
    if (widened <= bound || !matchesFurther(validate(widened, logged.unnamed).validation, result.validation))
      return withBound(result);
    const advice = isDeclared
      ? 'list all ballots in constants.Ballot'
      : `raise the bound with --ballots ${widened} --engine model`;
    const reason = `the trace cannot continue at ${locationOf(result)} with ballots 0..${bound}, but it can with 0..${widened}; ${advice}`;
    return withBound({ ...result, reason });
  } catch (error) {
    if (result === undefined || !(error instanceof InputError) || error.code !== 'limit') throw error;
    const reason = `the trace cannot continue at ${locationOf(result)} with the ballots tried so far, and the search with more ballots gave up: ${error.message}`;
    return withBound({ ...result, reason, code: 'limit' });
  }
}

/** Returns a function that validates the trace with `perGap` unnamed ballots in each gap, up to a highest ballot. */
function createValidator(search: BallotSearch, { logged, named, unnamed }: LoggedBallots, bound: bigint) {
  const { run, specification } = search;
  const { trace } = run;
  // An operator such as Promises(b, Q) exists once for each ballot, and has that ballot in its name.
  const operators = Object.entries(specification.operators).filter(
    ([, { each, formals }]) => each !== true || !Object.values(formals).includes('Ballot'),
  );
  const trimmed = { ...specification, operators: Object.fromEntries(operators) };
  const isPerBallot = (name: string): boolean =>
    name in specification.operators && !(name in trimmed.operators);
  const needsAll = (trace.log?.said ?? trace.events).some(({ derived }) =>
    [...derived.keys()].some((name) => isPerBallot(baseName(name))),
  );
  const isReduced = hidesPrepares(trace, specification);
  const reduce = (system: TransitionSystem): TransitionSystem =>
    isReduced ? withPreparesFirst(system) : system;
  const relax = (system: TransitionSystem): TransitionSystem => withIdlePromises(reduce(system));
  const canRelax = isReduced && logged.length > 0 && namesProposals(trace, specification);
  const choose = (highest: bigint, perGap: number): readonly bigint[] => {
    const usesAll = needsAll || (highest === bound && bound <= maxSmallBound);
    const needsLowest = unnamed > 0 && (perGap > 0 || !canRelax);
    const needed = usesAll || needsLowest || !logged.some((ballot) => ballot <= highest) ? named : logged;
    const chosen = chooseBallots(needed, highest, usesAll ? Number.POSITIVE_INFINITY : perGap, maxUnnamed);
    if (chosen !== undefined) return chosen;
    const remedy = run.ballots ? 'list all in constants.Ballot' : 'set the highest ballot with --ballots';
    const message = `the trace may need more than ${maxUnnamed} ballots that it does not name. Log the ballot of each step, or ${remedy}.`;
    throw new InputError('limit', message, trace.header.place);
  };
  let last: { readonly ballots: readonly bigint[]; readonly result: ModelValidation } | undefined;
  return {
    validate: (highest: bigint, perGap: number): ModelValidation => {
      const ballots = choose(highest, perGap);
      // A trace that names all the ballots that it needs gains nothing from a higher bound.
      const isCovered = unnamed === 0 && (named.at(-1) as bigint) <= bound;
      if (last === undefined || !(isCovered || ballots.join() === last.ballots.join()))
        last = { ballots, result: search.validate(needsAll ? specification : trimmed, ballots, reduce) };
      return last.result;
    },
    /** The prefixes that no number of ballots can extend, if they are cheap to find. */
    furthest: canRelax ? once(() => cutsText(search.validate(trimmed, logged, relax))) : undefined,
    /** Whether more ballots up to the bound cannot change the result. */
    isComplete: (perGap: number): boolean =>
      perGap >= unnamed || last?.ballots.length === Number(bound - (named[0] as bigint)) + 1,
  };
}

function cutsText({ validation }: ModelValidation): string {
  const cuts = validation.outcome.maximal.map(({ cut }) => cut.join(' '));
  return cuts.toSorted().join();
}

function matchesFurther(widened: Validation, { outcome }: Validation): boolean {
  return (
    widened.outcome.conforms ||
    widened.outcome.matched > outcome.matched ||
    widened.outcome.first !== outcome.first
  );
}

function locationOf({ validation }: ModelValidation): string {
  const { line, file = '' } = validation.outcome.first?.place ?? {};
  return line === undefined ? file : `${file}:${line}`;
}

/**
 * The default bound: the highest named ballot. A trace of a log that leaves ballots open may name none, so its slots
 * count too.
 */
function maxMentioned(
  { run: { trace }, constants }: BallotSearch,
  { named, unnamed }: LoggedBallots,
): bigint {
  let highest = named.at(-1) as bigint;
  if (unnamed === 0 || constants['Slot'] === undefined) return highest;
  const visit = (json: unknown): void => {
    if (Number.isSafeInteger(json) && (json as number) > highest) highest = BigInt(json as number);
    else if (typeof json === 'object' && json !== null) Object.values(json).forEach(visit);
  };
  for (const { parameters, state, derived } of trace.log?.said ?? trace.events)
    for (const { json } of [...(parameters?.values.values() ?? []), ...state.values(), ...derived.values()])
      visit(json);
  return highest;
}
