import { type Trace } from '@synod/conformance/internal';
import { InputError, type Json } from '@synod/tla';
import { majorities } from '../majorities.js';
import { nameText } from './json-values.js';
import { loggedTerms, type Term } from './terms.js';

/** The logged members of a constant, in line order. */
export function mentioned(trace: Trace, constant: Term['range']): readonly Json[] {
  const terms = loggedTerms(trace).filter(({ range }) => range === constant);
  return [...new Set(terms.map(({ json }) => json))];
}

/** The elements of a JSON array, or of a collection encoded with the tag `#set`, `#contains`, `#tup` or `#map`. */
export function elements(json: Json): readonly Json[] {
  if (typeof json !== 'object' || json === null) return [];
  if ('#exact' in json) return elements(json['#exact']);
  const content: unknown = Array.isArray(json)
    ? json
    : Object.entries(json).find(([name]) => name.startsWith('#'))?.[1];
  return Array.isArray(content) ? (content as readonly Json[]) : [];
}

export function entries(json: Json): readonly (readonly [Json, Json])[] {
  if (typeof json !== 'object' || json === null) return [];
  if (Array.isArray(json)) return json.map((value: Json, i) => [i + 1, value]);
  if ('#exact' in json) return entries(json['#exact']);
  return '#map' in json ? (elements(json) as readonly (readonly [Json, Json])[]) : Object.entries(json);
}

/** The number of majorities grows exponentially: 11 acceptors have 462. */
const maxAcceptors = 11;

/**
 * Infers the constants that a trace's header omits. `Acceptor` is never inferred: an acceptor that logged nothing still
 * counts towards the size of a majority, so a guess could accept a quorum that is too small.
 *
 * @throws InputError if a constant cannot be inferred; the message suggests what to add to the header
 */
export function inferConstants(
  trace: Trace,
  missing: readonly string[],
  module: string,
): ReadonlyMap<string, Json> {
  const { constants, place } = trace.header;
  const none = constants.get('None') ?? 'None';
  const values = mentioned(trace, 'Value').filter((value) => value !== none);
  // An acceptor that is listed twice must not count twice towards a majority.
  const listed = elements(constants.get('Acceptor') ?? []);
  const acceptors = [...new Map(listed.map((name) => [JSON.stringify(name), name])).values()];
  const canListMajorities = acceptors.length > 0 && acceptors.length <= maxAcceptors;
  const candidates: { readonly [name: string]: Json | undefined } = {
    None: none,
    // If the trace logs no value, a single arbitrary value is enough.
    Value: values.some((value) => typeof value === 'object')
      ? undefined
      : values.length > 0
        ? values
        : ['unloggedValue'],
    Quorum: canListMajorities ? majorities(acceptors) : undefined,
  };
  const unknown = missing.filter(
    (name) => candidates[name] === undefined && !(name === 'Quorum' && missing.includes('Acceptor')),
  );
  if (unknown.length === 0) return new Map(missing.map((name) => [name, candidates[name] as Json]));
  const logged = loggedAcceptors(trace);
  const fields = unknown.map(
    (name) => `"${name}":${name === 'Acceptor' && logged.length > 0 ? JSON.stringify(logged) : '[...]'}`,
  );
  const note = unknown.includes('Acceptor') ? ' List every acceptor, including any that logged nothing.' : '';
  const message = `constants: cannot infer ${unknown.join(', ')}, which ${module} requires. Add "constants":{${fields.join(',')}} to the trace header or mapping.${note}`;
  throw new InputError('no-constants', message, place);
}

/** A numeric acceptor may appear both as 1 and, in a JSON object key, as "1". The form that was seen first is kept. */
function loggedAcceptors(trace: Trace): readonly Json[] {
  return mentioned(trace, 'Acceptor').filter(
    (name, i, all) => all.findIndex((other) => nameText(other) === nameText(name)) === i,
  );
}

/** Lists inferred constants for the report. */
export function inferredConstantsText(
  inferred: ReadonlyMap<string, Json>,
  show = (json: Json): Json => json,
): string {
  const texts = Array.from(inferred, ([name, json]) => {
    if (name === 'Quorum') return 'Quorum = the majorities of Acceptor';
    return `${name} = ${elements(json).length > 8 ? `the ${elements(json).length} logged values` : JSON.stringify(show(json))}`;
  });
  return `inferred constants: ${texts.join('; ')}`;
}
