import type { Trace } from '@synod/conformance/internal';
import { InputError, type Json } from '@synod/tla';
import { majorities } from '../majorities.js';
import { elements, entries } from './infer-constants.js';

/** The values that occur in a trace of Raft.tla, and the steps whose values it does not show. */
interface Mentions {
  readonly servers: Map<string, Json>;
  readonly terms: Set<number>;
  longestLog: number;
  /** The events that may be a `Propose`, which is the only action that extends the longest log. */
  proposals: number;
  /** The events that may be a `Stand` in a term that they do not name. */
  unnamedTerms: number;
}

const formalParameters = new Map([
  ['Stand', ['s', 't']],
  ['RequestVote', ['s', 'c', 't']],
  ['Lead', ['s', 't']],
  ['Propose', ['s', 't']],
  ['AppendEntries', ['s', 't', 'n']],
]);

/** The number of majorities grows exponentially: 11 servers have 462. */
const maxServers = 11;
/** Every state has a row for each term, so a range of terms must be short. */
const maxTermRange = 5000;

/**
 * Infers the constants of Raft.tla that a trace's header omits, with a description of each for the report. The terms
 * and the log length are large enough for every behaviour that can match the trace.
 *
 * @throws InputError if a constant cannot be inferred; the message suggests what to add to the header
 */
export function inferRaftConstants(trace: Trace): {
  readonly constants: ReadonlyMap<string, Json>;
  readonly descriptions: readonly string[];
} {
  const { hidden, place } = trace.header;
  const mentions = findMentions(trace);
  const constants = new Map(trace.header.constants);
  const descriptions: string[] = [];
  const infer = (name: string, derive: () => readonly [value: Json, description: string]): void => {
    if (constants.has(name)) return;
    const [value, description] = derive();
    constants.set(name, value);
    descriptions.push(`${name} = ${description}`);
  };
  const cannotInfer = (name: string, reason: string): InputError => {
    const message = `constants: cannot infer ${name}, because ${reason}. Add "constants":{"${name}":[...]} to the trace header or mapping.`;
    return new InputError('no-constants', message, place);
  };
  infer('Server', () => {
    const logged = [...mentions.servers.values()];
    if (logged.length === 0) throw cannotInfer('Server', 'the trace names no server');
    return [logged, `${JSON.stringify(logged)} (list them in the header if a server logged nothing)`];
  });
  // A server that is listed twice must not count twice towards a majority.
  const listed = elements(constants.get('Server') ?? []);
  const servers = [...new Map(listed.map((name) => [JSON.stringify(name), name])).values()];
  if (new Set(servers.map((name) => typeof name)).size > 1) {
    const message = `the servers ${JSON.stringify(servers)} must be all strings or all integers`;
    throw new InputError('no-constants', message, place);
  }
  infer('Quorum', () => {
    if (servers.length > maxServers) throw cannotInfer('Quorum', `there are more than ${maxServers} servers`);
    return [majorities(servers), 'the majorities of Server'];
  });
  infer('Term', () => {
    const logged = [...mentions.terms].toSorted((a, b) => a - b);
    if (mentions.unnamedTerms === 0 && !hidden.includes('Stand'))
      return [logged, logged.length > 8 ? `the ${logged.length} logged terms` : JSON.stringify(logged)];
    const last = (logged.at(-1) ?? 0) + mentions.unnamedTerms;
    if (last > maxTermRange) throw cannotInfer('Term', 'the trace does not log the term of every Stand');
    return [Array.from({ length: last + 1 }, (_, term) => term), `0..${last}`];
  });
  infer('MaxLen', () => {
    const length = mentions.proposals + (hidden.includes('Propose') ? mentions.longestLog : 0);
    // A line that goes beyond the leader's log must diverge, and not merely exceed the model.
    const bound = Math.max(length, mentions.longestLog);
    return [bound, `${bound}`];
  });
  if (!constants.has('None')) constants.set('None', 'None');
  return { constants, descriptions };
}

function findMentions(trace: Trace): Mentions {
  const mentions: Mentions = {
    servers: new Map(),
    terms: new Set(),
    longestLog: 0,
    proposals: 0,
    unnamedTerms: 0,
  };
  for (const [name, { json }] of trace.header.init) addVariable(mentions, name, json);
  for (const { action, parameters, state } of trace.events) {
    let namesTerm = false;
    for (const [position, { json }] of parameters?.values.entries() ?? []) {
      const name = typeof position === 'string' ? position : formalParameters.get(action ?? '')?.[position];
      if (name === 's' || name === 'c') addServer(mentions, json);
      else if (name === 't') namesTerm = addTerm(mentions, json);
      else if (name === 'n') addLength(mentions, json);
    }
    for (const [name, { json }] of state) addVariable(mentions, name, json);
    if ((action ?? 'Propose') === 'Propose') mentions.proposals++;
    if ((action ?? 'Stand') === 'Stand' && !namesTerm) mentions.unnamedTerms++;
  }
  return mentions;
}

function addVariable(mentions: Mentions, name: string, json: Json): void {
  const addLog = (log: Json): void => {
    for (const [slot, term] of entries(log)) {
      addLength(mentions, slot);
      addTerm(mentions, term);
    }
  };
  const addValue = (value: Json): void => {
    if (name === 'term') addTerm(mentions, value);
    else if (name === 'stored') addLength(mentions, value);
    else if (name === 'log' || name === 'asked') addLog(value);
  };
  const addServers = (byServer: Json): void => {
    for (const [server, value] of entries(byServer)) {
      addServer(mentions, server);
      addValue(value);
    }
  };
  if (['term', 'votedFor', 'log', 'electors'].includes(name)) addServers(json);
  else if (['asked', 'sent', 'stored'].includes(name)) {
    for (const [term, value] of entries(json)) {
      addTerm(mentions, term);
      if (name === 'sent') addLog(value);
      else addServers(value);
    }
  }
}

/** A numeric server may appear both as 1 and, in a JSON object key, as "1". The number is kept. */
function addServer({ servers }: Mentions, json: Json): void {
  if (typeof json === 'number' || (typeof json === 'string' && !servers.has(json)))
    servers.set(String(json), json);
}

function addTerm({ terms }: Mentions, json: Json): boolean {
  const term = naturalNumber(json);
  if (term !== undefined) terms.add(term);
  return term !== undefined;
}

function addLength(mentions: Mentions, json: Json): void {
  mentions.longestLog = Math.max(mentions.longestLog, naturalNumber(json) ?? 0);
}

/** Reads a number, a JSON object key or a `#bigint`. */
function naturalNumber(json: Json): number | undefined {
  if (typeof json === 'object') return json && '#bigint' in json ? naturalNumber(json['#bigint']) : undefined;
  return /^\d+$/.test(String(json)) && Number.isSafeInteger(Number(json)) ? Number(json) : undefined;
}
