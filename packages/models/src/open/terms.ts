// Finds the acceptors, ballots and values in a trace of Consensus, Voting or Paxos. Any of them may be an array, so only
// its position tells it from a vote or a function.
import {
  type EventPayload,
  isArray,
  type Observation,
  type Pattern,
  type Trace,
} from '@synod/conformance/internal';
import type { Json, Place } from '@synod/tla';
import { nameText } from './json-values.js';
import { baseName } from './ranked-space.js';

/** An acceptor, a ballot or a value, as it was logged. */
export interface Term {
  readonly json: Json;
  readonly range: 'Acceptor' | 'Ballot' | 'Value';
  readonly field: string;
}

/** The constant that each parameter and message field ranges over. */
const ranges = new Map<string, Term['range']>([
  ...['a', 'acc'].map((name) => [name, 'Acceptor'] as const),
  ...['b', 'bal', 'mbal'].map((name) => [name, 'Ballot'] as const),
  ...['v', 'val', 'mval', 'None'].map((name) => [name, 'Value'] as const),
]);

/** What the functions on acceptors hold. */
export const functions: ReadonlyMap<string, string> = new Map(
  Object.entries({ maxBal: 'mbal', maxVBal: 'mbal', maxVal: 'mval', votes: 'cast' }),
);

/** What the sets hold. */
const sets = new Map([
  ...Object.entries({ Acceptor: 'a', Quorum: 'Acceptor', Ballot: 'b', Value: 'v' }),
  ...Object.entries({ chosen: 'v', cast: 'vote', msgs: 'message', Message: 'message' }),
]);

/** What the components of a tuple hold, and the parameters of an action. */
export const components: ReadonlyMap<string, readonly string[]> = new Map([
  ['vote', ['bal', 'val']],
  ['vars', ['maxBal', 'maxVBal', 'maxVal', 'msgs']],
  ...Object.entries({ Phase1a: ['b'], Phase1b: ['a'], Phase2a: ['b', 'v'], Phase2b: ['a'] }),
  ...Object.entries({ IncreaseMaxBal: ['a', 'b'], VoteFor: ['a', 'b', 'v'] }),
]);

/** Replaces the terms in the JSON of a constant, a variable, an operator or a parameter. */
export function mapTerms(json: Json, field: string, convert: (term: Term) => Json): Json {
  const isObject = typeof json === 'object' && json !== null;
  if (isObject && '#exact' in json && Object.keys(json).length === 1)
    return { '#exact': mapTerms(json['#exact'], field, convert) };
  const range = ranges.get(field);
  if (range !== undefined) return convert({ json, range, field });
  if (!isObject) return json;
  const entry = (argument: Json, part: Json): readonly [Json, Json] => {
    const text = nameText(argument);
    const inner = field === 'message' ? text : components.get(field)?.[Number(text) - 1];
    const name = functions.has(field) ? mapTerms(argument, 'a', convert) : argument;
    return [name, mapTerms(part, functions.get(field) ?? sets.get(field) ?? inner ?? '', convert)];
  };
  if (isArray(json)) return json.map((part, i) => entry(i + 1, part)[1]);
  const pair = (item: Json): Json =>
    isArray(item) && item.length === 2 ? entry(...(item as [Json, Json])) : item;
  const fields = Object.entries(json).map(([name, part]): [string, Json] => {
    if (name === '#map' && isArray(part)) return [name, part.map(pair)];
    return [name, name.startsWith('#') ? mapTerms(part, field, convert) : entry(name, part)[1]];
  });
  return Object.fromEntries(fields);
}

/** The terms in a trace's `init` and events, in line order. */
export function loggedTerms(trace: Trace): readonly Term[] {
  const terms: Term[] = [];
  const collect: Convert = (pattern, field) => {
    mapTerms(pattern.json, field, (term) => terms.push(term));
    return pattern;
  };
  mapObservation(trace.header.init, {}, collect);
  // For a long trace, `log.said` holds the distinct event payloads.
  for (const event of trace.log?.said ?? trace.events) mapPayload(event, {}, collect);
  return terms;
}

type Convert = (pattern: Pattern, field: string, place: Place) => Pattern;

/** Replaces the patterns in a trace's `init` and events. */
export function mapPatterns(trace: Trace, convert: Convert): Trace {
  const init = mapObservation(trace.header.init, trace.header.place, convert);
  const events = trace.events.map((event) => ({ ...event, ...mapPayload(event, event.place, convert) }));
  return { ...trace, header: { ...trace.header, init }, events, log: undefined };
}

function mapPayload(event: EventPayload, place: Place, convert: Convert): Partial<EventPayload> {
  const { action = '', parameters } = event;
  const byPosition = (pattern: Pattern, i: number): Pattern =>
    convert(pattern, components.get(action)?.[i] ?? '', place);
  return {
    parameters:
      parameters?.by === 'position'
        ? { by: 'position', values: parameters.values.map(byPosition) }
        : parameters && { by: 'name', values: mapObservation(parameters.values, place, convert) },
    state: mapObservation(event.state, place, convert),
    derived: mapObservation(event.derived, place, convert),
  };
}

function mapObservation(values: Observation, place: Place, convert: Convert): Observation {
  return new Map(Array.from(values, ([name, pattern]) => [name, convert(pattern, baseName(name), place)]));
}
