import { readPattern, type Trace } from '@synod/conformance/internal';
import { InputError, type Json, type TlaValue } from '@synod/tla';
import { majorities } from '../majorities.js';

/** The values that occur in a trace of Consensus, Voting or Paxos, grouped by the CONSTANT that they belong to. */
type MentionedValues = { readonly [constant in 'Acceptor' | 'Value']: Set<Json> };

const formalParameters: { readonly [action: string]: readonly string[] } = {
  Phase1a: ['b'],
  Phase1b: ['a'],
  Phase2a: ['b', 'v'],
  Phase2b: ['a'],
  IncreaseMaxBal: ['a', 'b'],
  VoteFor: ['a', 'b', 'v'],
};

/** The constant that each parameter and message field ranges over. */
const ranges = new Map<string, keyof MentionedValues>([
  ...['a', 'acc'].map((name) => [name, 'Acceptor'] as const),
  ...['v', 'val', 'mval', 'maxVal'].map((name) => [name, 'Value'] as const),
]);

function findMentions(trace: Trace): MentionedValues {
  const mentions: MentionedValues = { Acceptor: new Set(), Value: new Set() };
  const add = (name: string, json: Json): void => {
    const constant = ranges.get(name);
    if (constant !== undefined) mentions[constant].add(json);
  };
  const observe = (name: string, json: Json): void => {
    if (name === 'chosen') for (const value of elements(json)) add('v', value);
    else if (name === 'msgs')
      for (const [field, value] of elements(json).flatMap(entries)) add(field as string, value);
    else if (['votes', 'maxBal', 'maxVBal', 'maxVal'].includes(name)) {
      for (const [acceptor, value] of entries(json)) {
        add('a', acceptor);
        add(name, value);
        for (const vote of name === 'votes' ? elements(value) : [])
          for (const part of elements(vote).slice(1)) add('v', part);
      }
    }
  };
  for (const [name, { json }] of trace.header.init) observe(name, json);
  // For a long trace, `log.said` holds the distinct event payloads.
  for (const { action = '', parameters, state, derived } of trace.log?.said ?? trace.events) {
    for (const [name, { json }] of parameters?.values.entries() ?? [])
      add(typeof name === 'string' ? name : (formalParameters[action]?.[name] ?? ''), json);
    for (const [name, { json }] of [...state, ...derived]) observe(name.replace(/^.*!/, ''), json);
  }
  return mentions;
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
  const mentions = findMentions(trace);
  const none = constants.get('None') ?? 'None';
  const values = [...mentions.Value].filter((value) => value !== none);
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
        : ['v1'],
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
export function loggedAcceptors(trace: Trace): readonly Json[] {
  return [...findMentions(trace).Acceptor].filter(
    (name, i, all) => all.findIndex((other) => isSameName(other, name)) === i,
  );
}

/** The logged values in line order, except those that are only described in part. */
export function loggedValues(trace: Trace): readonly TlaValue[] {
  const patterns = Array.from(findMentions(trace).Value, (json) => readPattern(json, '', {}));
  return patterns.flatMap((pattern) => (pattern.type === 'whole' ? [pattern.value] : []));
}

function isSameName(a: Json, b: Json): boolean {
  return JSON.stringify(a).replaceAll('"', '') === JSON.stringify(b).replaceAll('"', '');
}

/** Lists inferred constants for the report. */
export function inferredConstantsText(inferred: ReadonlyMap<string, Json>): string {
  const texts = Array.from(inferred, ([name, json]) => {
    if (name === 'Quorum') return 'Quorum = the majorities of Acceptor';
    return `${name} = ${elements(json).length > 8 ? `the ${elements(json).length} logged values` : JSON.stringify(json)}`;
  });
  return `inferred constants: ${texts.join('; ')}`;
}
