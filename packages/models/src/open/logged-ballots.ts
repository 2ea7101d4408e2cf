// Which ballots a trace names, and how many others a matching behaviour may need. The specifications only compare
// ballots, so a few unnamed ones in each gap between the named ones stand for all the rest.
import type { EventPayload, Pattern, Trace, TraceEvent } from '@synod/conformance/internal';
import type { Specification } from '@synod/spec';
import { formatError, InputError, type Json } from '@synod/tla';
import { entries } from './infer-constants.js';
import { ballotFields, baseName, voteFields } from './ranked-space.js';
import type { ScalarRun } from './scalar-run.js';

/** The ballots of a trace. */
export interface LoggedBallots {
  /** The ballots that the trace names, in ascending order. */
  readonly logged: readonly bigint[];
  /** The same, and the lowest possible ballot. */
  readonly named: readonly bigint[];
  /** If any behaviour matches the trace, so does one with at most this many other ballots. Infinite if unknown. */
  readonly unnamed: number;
}

export function loggedBallots({ trace, ballots }: ScalarRun, specification: Specification): LoggedBallots {
  const named = new Set<bigint>();
  const add = (name: string, { json }: Pattern): void => collect(json, baseName(name), named);
  for (const [name, pattern] of trace.header.init) add(name, pattern);
  // For a long trace, `log.said` holds the distinct event payloads.
  for (const event of trace.log?.said ?? trace.events) {
    const ballot = parameterOf(event, 'Ballot', specification);
    if (ballot !== undefined) add('bal', ballot);
    for (const [name, pattern] of [...event.state, ...event.derived]) add(name, pattern);
  }
  const logged = [...named].filter((ballot) => ballot >= 0n).toSorted((a, b) => (a < b ? -1 : 1));
  return {
    logged,
    named: [...new Set([ballots?.lowest ?? 0n, ...logged])],
    unnamed: maxUnnamed(trace, specification),
  };
}

/** If a rejected event has a ballot that is no integer, says that it could not be compared, and what to do. */
export function ballotFormReason(
  event: TraceEvent | undefined,
  specification: Specification,
): string | undefined {
  if (event === undefined) return undefined;
  const observed = [...event.state].flatMap(([name, { json }]) =>
    ballotFields.has(name) ? entries(json) : [],
  );
  const ballot = [
    parameterOf(event, 'Ballot', specification)?.json,
    ...observed.map(([, json]) => json),
  ].find((json) => json !== undefined && integerOf(json) === undefined);
  if (ballot === undefined) return undefined;
  const message = `the ballot ${JSON.stringify(ballot)} is not an integer, which ${specification.name} requires. Convert ballots to integers in the same order, such as 10 * round + the proposer's number, or use "spec": "ObservedPaxos", which takes tuples as they are.`;
  return formatError(new InputError('trace-value', message, event.place));
}

/** The logged value of the parameter that ranges over a constant. */
function parameterOf(
  { action = '', parameters }: EventPayload,
  constant: string,
  { actions }: Specification,
): Pattern | undefined {
  const formals = Object.entries(actions[action]?.formals ?? {});
  const index = formals.findIndex(([, range]) => range === constant);
  return parameters?.by === 'name'
    ? parameters.values.get(formals[index]?.[0] ?? '')
    : parameters?.values[index];
}

/** Collects the integers that may be ballots. One too many costs only time. */
function collect(json: Json, field: string, found: Set<bigint>): void {
  const integer = integerOf(json);
  if (integer !== undefined) {
    if (ballotFields.has(field) || voteFields.has(field)) found.add(integer);
  } else if (Array.isArray(json)) {
    // A vote is a pair of a ballot and a value.
    const isVote = voteFields.has(field) && integerOf(json[0]) !== undefined;
    for (const part of (isVote ? json.slice(0, 1) : json) as readonly Json[]) collect(part, field, found);
  } else if (typeof json === 'object' && json !== null) {
    for (const [name, part] of Object.entries(json)) {
      if (name === '#map')
        for (const [, value] of part as readonly [Json, Json][]) collect(value, field, found);
      else collect(part, ballotFields.has(name) ? name : field, found);
    }
  }
}

function integerOf(json: unknown): bigint | undefined {
  if (typeof json === 'number') return Number.isInteger(json) ? BigInt(json) : undefined;
  const digits = (json as { readonly '#bigint'?: unknown } | null | undefined)?.['#bigint'];
  return typeof digits === 'string' && /^-?\d+$/.test(digits) ? BigInt(digits) : undefined;
}

/** A ballot reaches each of these phases only through all earlier ones. */
const phases = [['Phase1a'], ['Phase1b'], ['Phase2a', 'Propose'], ['Phase2b']];

/** In Voting, any step may be the first in its ballot. */
const votingPhases = [['IncreaseMaxBal'], ['VoteFor']];

/**
 * Counts the events that may be steps of an unnamed ballot, or observe one. A ballot without any such event has no
 * votes, unless every phase is hidden. It can then only disable other steps, so a behaviour does not need it.
 */
function maxUnnamed(trace: Trace, specification: Specification): number {
  const { hidden } = trace.header;
  const isVoting = specification.name === 'Voting';
  const all = isVoting ? votingPhases : phases;
  const isLogged = (phase: readonly string[]): boolean => !phase.some((action) => hidden.includes(action));
  const firstLogged = all.findIndex((phase, i) => isLogged(phase) && (!isVoting || i === 1));
  if (firstLogged < 0) return Number.POSITIVE_INFINITY;
  const mayBeFirst = new Set(all.slice(0, firstLogged + 1).flat());
  const count = (event: EventPayload): number => {
    const isOpen =
      (event.action === undefined ? event.step !== false : mayBeFirst.has(event.action)) &&
      !namesItsBallot(event, specification);
    // Without hidden steps in new ballots, an observed message belongs to a ballot that is already counted.
    const patterns = firstLogged === 0 ? [] : [...event.state.values(), ...event.derived.values()];
    return patterns.reduce((sum, pattern) => sum + elementsWithoutBallot(pattern), Number(isOpen));
  };
  const { log } = trace;
  if (log === undefined) return trace.events.reduce((sum, event) => sum + count(event), 0);
  const counts = log.said.map(count);
  let total = 0;
  for (let i = 0; i < log.length; i++) total += counts[log.saidBy(i)] as number;
  return total;
}

export function namesItsBallot(event: EventPayload, specification: Specification): boolean {
  const { action, state } = event;
  if (parameterOf(event, 'Ballot', specification) !== undefined) return true;
  // Every step in a ballot sends a message or, in Voting, sets its acceptor's maxBal to that ballot.
  if (state.get(specification.name === 'Voting' ? 'maxBal' : 'msgs')?.type === 'whole') return true;
  const acceptor = parameterOf(event, 'Acceptor', specification)?.json;
  if (typeof acceptor !== 'string' && typeof acceptor !== 'number') return false;
  return (action === 'Phase2b' ? ['maxBal', 'maxVBal'] : ['maxBal']).some((variable) => {
    const pattern = state.get(variable);
    return pattern?.type === 'at'
      ? pattern.entries.some(({ argument }) => argument === acceptor || argument === String(acceptor))
      : pattern?.type === 'whole';
  });
}

/** The number of set elements, such as messages, that a pattern describes only in part and without their ballot. */
function elementsWithoutBallot(pattern: Pattern): number {
  if (pattern.type === 'at')
    return pattern.entries.reduce((sum, entry) => sum + elementsWithoutBallot(entry.pattern), 0);
  if (pattern.type !== 'contains') return 0;
  return pattern.elements.filter(
    (element) => element.type === 'at' && !element.entries.some(({ argument }) => argument === 'bal'),
  ).length;
}

/**
 * Chooses the ballots that stand for `0..bound`: the named ones, and the lowest `perGap` others above each.
 *
 * @returns undefined if that takes more than `maxOthers` unnamed ballots
 */
export function chooseBallots(
  named: readonly bigint[],
  bound: bigint,
  perGap: number,
  maxOthers: number,
): readonly bigint[] | undefined {
  const chosen: bigint[] = [];
  for (const [i, ballot] of named.entries()) {
    const end = named[i + 1] ?? bound + 1n;
    for (let next = ballot; next < end && next <= bound && next - ballot <= perGap; next++)
      if (chosen.push(next) > i + 1 + maxOthers) return undefined;
  }
  return chosen;
}
