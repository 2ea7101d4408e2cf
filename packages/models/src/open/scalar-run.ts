// Consensus, Voting and Paxos need integers as ballots, and their transcriptions need scalars as values. So the engines
// choose their constants from a copy of the run with such stand-ins, and their states show what the run logged.
import { isArray, type Pattern, readPattern, type Trace } from '@synod/conformance/internal';
import { InputError, type Json, key, modelValue, type Place, type TlaValue } from '@synod/tla';
import { type Ballot, ballotAdvice, compareBallots, formMismatch, partsOf, readBallot } from './ballots.js';
import { canonicalText, elementsOf, nameText, tlaValueOf } from './json-values.js';
import { baseName } from './ranked-space.js';
import { renamePattern, renameValue } from './rename.js';
import { loggedTerms, mapPatterns, mapTerms, type Term } from './terms.js';

export const singleDecree: ReadonlySet<string> = new Set(['Consensus', 'Voting', 'Paxos']);

/** A run with stand-ins for the ballots and values that need them. */
export interface ScalarRun {
  readonly trace: Trace;
  /** If the ballots are arrays, the range of their stand-ins. It has room for unlogged ones, unless the header lists all. */
  readonly ballots?: { readonly lowest: bigint; readonly highest: bigint; readonly areListed: boolean };
  /** The trace to match with states that `show` has converted. */
  readonly shown: Trace;
  /** Converts a logged pattern as in `shown`. Undefined if the run needs no conversion. */
  readonly interpret?: (pattern: Pattern, name: string, place: Place) => Pattern;
  /** Replaces each stand-in, always by the same object. */
  readonly show: <T extends TlaValue>(value: T) => T;
  readonly showJson: (json: Json) => Json;
}

/** No other term of the copy is a `bigint`, so a stand-in can be replaced wherever it is. */
const lowest = 10n ** 30n;

/** More than any search tries between two logged ballots. */
const gap = 10_000n;

/** @throws InputError if the ballots have no order, or a term is invalid */
export function scalarRun(given: Trace, module: string): ScalarRun {
  const same: ScalarRun = { trace: given, shown: given, show: (value) => value, showJson: (json) => json };
  if (!singleDecree.has(module) || given.header.format !== 'synod') return same;
  const terms = [...loggedTerms(given)];
  mapConstants(given, (term) => terms.push(term));
  const acceptorOf = acceptorReader(given);
  const isPlain = ({ json, range }: Term): boolean => {
    if (range === 'Acceptor') return acceptorOf(json) === json;
    return range === 'Ballot' ? Number.isSafeInteger(json) || isLong(json) : isScalar(json);
  };
  if (terms.every(isPlain)) return same;
  refuseNullAsNone(terms, given);
  const { numbers, ...range } = numberBallots(given);
  const originals = new Map(Array.from(numbers.values(), ({ number, json }) => [`${number}`, json]));
  const values = new Map<string, string>();
  const standIn = ({ json, range: constant }: Term): Json => {
    if (constant === 'Acceptor') return acceptorOf(json);
    const ballot = constant === 'Ballot' ? readBallot(json) : undefined;
    const text = ballot?.form === 'integer' ? `${partsOf(json)[0]}` : canonicalText(json);
    if (Number.isSafeInteger(Number(text)) && `${Number(text)}` === text) return Number(text);
    const number = ballot?.form === 'integer' ? text : numbers.get(ballot?.key ?? '')?.number;
    if (number !== undefined) return { '#bigint': `${number}` };
    if (isScalar(json)) return json;
    const name = values.getOrInsertComputed(text, () => `synodValue${values.size}`);
    originals.getOrInsertComputed(name, () => json);
    return name;
  };
  const encode = ({ json }: Pattern, field: string, place: Place): Pattern =>
    readPattern(mapTerms(json, baseName(field), standIn), field, place);
  const { show, showJson } = createDisplay(originals, numbers.size > 0);
  const header = { ...given.header, constants: mapConstants(given, standIn) };
  if (numbers.size > 0) header.constants.delete('Ballot');
  const interpret: typeof encode = (...logged) => renamePattern(encode(...logged), '', show, showJson);
  const trace = mapPatterns({ ...given, header }, encode);
  return { trace, ...range, shown: mapPatterns(given, interpret), interpret, show, showJson };
}

function mapConstants({ header }: Trace, convert: (term: Term) => Json): Map<string, Json> {
  return new Map(Array.from(header.constants, ([name, json]) => [name, mapTerms(json, name, convert)]));
}

function isScalar(json: Json): boolean {
  return typeof json === 'string' ? !json.startsWith('synodValue') : Number.isSafeInteger(json);
}

function isLong(json: Json): boolean {
  return typeof json === 'object' && json !== null && '#bigint' in json;
}

/** Spells a name as the header does. `1` and `"1"` are the same, unless it lists both. */
function acceptorReader({ header }: Trace): (json: Json) => Json {
  const listed = (elementsOf(header.constants.get('Acceptor') ?? [], '#set') ?? []).filter(isScalar);
  return (json) => {
    if (json === null || listed.includes(json)) return json;
    return (
      listed.find((name) => nameText(name) === nameText(json)) ?? (isScalar(json) ? json : nameText(json))
    );
  };
}

/** Taken as a value, the usual way to log "no vote" would make a correct run diverge. */
function refuseNullAsNone(terms: readonly Term[], { header }: Trace): void {
  const nulls = terms.filter(({ json, range }) => json === null && range === 'Value');
  if (nulls.length === 0 || nulls.some(({ field }) => field !== 'mval')) return;
  const message =
    'null is logged as a last vote, but never proposed. If it means "no value", add "None":null to "constants"; otherwise list it in "Value".';
  throw new InputError('trace-value', message, header.place);
}

/** Numbers the ballots in their order, if they are arrays. */
function numberBallots(trace: Trace) {
  const { constants, place: headerPlace } = trace.header;
  const areListed = constants.has('Ballot');
  const found = new Map<string, Ballot & Pick<Term, 'json'>>();
  const add = ({ json, range }: Term, place?: Place): Json => {
    if (range !== 'Ballot' || json === -1) return json;
    const fail = (message: string): never => {
      throw new InputError('trace-value', `${message}.`, place ?? headerPlace);
    };
    const ballot =
      readBallot(json) ?? fail(`ballot ${canonicalText(json)} must be -1 for "no ballot", ${ballotAdvice}`);
    const [sample = ballot] = found.values();
    if (ballot.form !== sample.form) fail(formMismatch(ballot, sample));
    const isUnlisted = areListed && place !== undefined && !found.has(ballot.key);
    if (isUnlisted && ballot.form !== 'integer') fail(`ballot ${ballot.text} is not in constants.Ballot`);
    return found.getOrInsertComputed(ballot.key, () => ({ ...ballot, json })).json;
  };
  mapConstants(trace, add);
  mapPatterns(trace, (pattern, field, place) => {
    mapTerms(pattern.json, field, (term) => add(term, place));
    return pattern;
  });
  const sorted = [...found.values()].filter(({ form }) => form !== 'integer').toSorted(compareBallots);
  const numbers = new Map<string, { readonly number: bigint; readonly json: Json }>();
  let number = lowest - 1n;
  for (const [i, ballot] of sorted.entries()) {
    number += areListed ? 1n : distance(sorted[i - 1]?.json ?? [], ballot.json);
    numbers.set(ballot.key, { number, json: ballot.json });
  }
  const highest = areListed ? number : number + gap;
  return { numbers, ...(sorted.length > 0 && { ballots: { lowest, highest, areListed } }) };
}

/** No unlogged ballot fits between `[3, 1]` and `[3, 2]`. */
function distance(below: Json, above: Json): bigint {
  const [from, to] = [partsOf(below), partsOf(above)];
  const last = to.at(-1);
  if (typeof last !== 'bigint' || to.slice(0, -1).some((part, i) => part !== from[i])) return gap;
  const difference = last - (from.at(-1) as bigint);
  return difference < gap ? difference : gap;
}

/** @param originals what was logged, by the text of its stand-in */
function createDisplay(originals: ReadonlyMap<string, Json>, hasBallots: boolean) {
  const shown = new Map<string, TlaValue>();
  let unlogged = 0;
  const showScalar = (scalar: TlaValue): TlaValue => {
    const name = typeof scalar === 'string' ? scalar : key(scalar);
    if (typeof scalar === 'bigint' ? !hasBallots : isScalar(name) || !originals.has(name)) return scalar;
    const json = originals.get(name);
    return shown.getOrInsertComputed(name, () =>
      json === undefined ? modelValue(`unlogged${++unlogged}`) : tlaValueOf(json),
    );
  };
  const showJson = (json: Json): Json => {
    if (isArray(json)) return json.map(showJson);
    const isStandIn = typeof json === 'string' ? !isScalar(json) : isLong(json);
    if (isStandIn && originals.has(nameText(json))) return originals.get(nameText(json)) as Json;
    if (typeof json !== 'object' || json === null) return json;
    return Object.fromEntries(Object.entries(json).map(([name, part]) => [name, showJson(part)]));
  };
  return { show: <T extends TlaValue>(value: T): T => renameValue(value, '', showScalar) as T, showJson };
}
