// Converts trace events to steps of ObservedRaft.tla and ObservedLog.tla.

import { didYouMean, type Pattern } from '@synod/state-space/internal';
import { fromJson, InputError, isTuple, key, type Place, TlaSet, type TlaValue } from '@synod/tla';
import type { TraceEvent } from '@synod/trace-validation/internal';

/** A log entry. The command is in canonical text form. */
export interface Entry {
  readonly term: number;
  readonly command: string;
}

interface ParameterTypes {
  readonly server: string;
  /** `null` is no vote. */
  readonly vote: string | null;
  readonly servers: readonly string[];
  readonly term: number;
  /** Only as the last parameter, which may then be omitted. */
  readonly optionalTerm: number | undefined;
  readonly index: number;
  readonly value: string;
  readonly values: readonly string[];
  readonly entries: readonly Entry[];
}

/** The parameters of each action, in order. */
export type Signatures = {
  readonly [action: string]: { readonly server: 'server'; readonly [name: string]: keyof ParameterTypes };
};

/** What all steps have in common. */
export interface Step {
  readonly action: string;
  readonly server: string;
  readonly place: Place;
  readonly event: TraceEvent;
}

export type StepOf<S extends Signatures> = {
  [Action in keyof S & string]: Step & { readonly action: Action } & {
    readonly [Name in keyof S[Action]]: ParameterTypes[S[Action][Name] & keyof ParameterTypes];
  };
}[keyof S & string];

interface ParameterReader<T> {
  readonly expected: string;
  /** Returns undefined for a value of another type. */
  readonly read: (value: TlaValue) => T | undefined;
}

function isNone(value: TlaValue): boolean {
  return value === 'None' || value === 'none';
}

function serverOf(value: TlaValue): string | undefined {
  if (typeof value === 'number' || typeof value === 'bigint') return String(value);
  return typeof value === 'string' && value !== '' && !isNone(value) ? value : undefined;
}

function termOf(value: TlaValue | undefined): number | undefined {
  return typeof value === 'number' && value >= 0 ? value : undefined;
}

function entryOf(value: TlaValue): Entry | undefined {
  if (!isTuple(value) || value.length !== 2) return undefined;
  const term = termOf(value[0]);
  return term === undefined ? undefined : { term, command: key(value[1] as TlaValue) };
}

function listOf<T>(value: TlaValue, read: (element: TlaValue) => T | undefined): readonly T[] | undefined {
  const list = isTuple(value) ? value.map(read) : [undefined];
  return list.every((element) => element !== undefined) ? list : undefined;
}

/** Reads a set of servers, sorted. It may be written as an array. */
export function serversOf(value: TlaValue): readonly string[] | undefined {
  const servers = listOf(value instanceof TlaSet ? value.elements : value, serverOf);
  return servers && [...new Set(servers)].toSorted();
}

const readers: { readonly [Type in keyof ParameterTypes]: ParameterReader<ParameterTypes[Type]> } = {
  server: { expected: 'the name or number of a server', read: serverOf },
  vote: { expected: 'a server, or "None"', read: (value) => (isNone(value) ? null : serverOf(value)) },
  servers: { expected: 'an array of servers', read: serversOf },
  term: { expected: 'an integer from 0 to 2^53 - 1', read: termOf },
  optionalTerm: { expected: 'an integer from 0 to 2^53 - 1', read: termOf },
  index: {
    expected: 'an integer below 2^53',
    read: (value) => (typeof value === 'number' ? value : undefined),
  },
  value: { expected: 'a value', read: key },
  values: { expected: 'an array', read: (value) => listOf(value, key) },
  entries: { expected: 'an array of [term, command] pairs', read: (value) => listOf(value, entryOf) },
};

/**
 * Returns the converter for a specification.
 *
 * @throws InputError from the converter, unless an event has a known action with all of its parameters, and nothing else to check
 */
export function stepReader(spec: string, signatures: Signatures): (event: TraceEvent) => Step {
  const actions = new Map(Object.entries(signatures).map(([name, types]) => [name, Object.entries(types)]));
  return (event) => {
    const { action, parameters, state, derived, place } = event;
    if (action === undefined || state.size > 0 || derived.size > 0) {
      const message = `an event of ${spec} has "action" and "params", and no "state" or "derived".`;
      throw new InputError('trace-field', message, place);
    }
    const formals = actions.get(action);
    if (formals === undefined) {
      const known = [...actions.keys()];
      const message = `action: ${spec} has no action ${action}${didYouMean(action, known)}; expected one of ${known.join(', ')}.`;
      throw new InputError('unknown-action', message, place);
    }
    const count = parameters?.by === 'name' ? parameters.values.size : parameters?.values.length;
    const step: Step & { [name: string]: unknown } = { action, place, event, server: '' };
    const given =
      formals.at(-1)?.[1] === 'optionalTerm' && count !== formals.length ? formals.slice(0, -1) : formals;
    for (const [position, [name, type]] of given.entries()) {
      const pattern = parameters?.by === 'name' ? parameters.values.get(name) : parameters?.values[position];
      if (pattern === undefined || count !== given.length) {
        const names = formals.map(([formal, kind]) =>
          kind === 'optionalTerm' ? `and optionally ${formal}` : formal,
        );
        const message = `params: ${action} has exactly the parameters ${names.join(', ')}.`;
        throw new InputError('parameters', message, place);
      }
      const { expected, read } = readers[type];
      step[name] = read(valueIn(pattern, place));
      if (step[name] === undefined)
        throw new InputError('parameters', `params: ${name} of ${action} must be ${expected}.`, place);
    }
    return step;
  };
}

/** An object is compared in full, because it is the content of an entry and not an observation of it. */
function valueIn(pattern: Pattern, place: Place): TlaValue {
  return pattern.type === 'whole' ? pattern.value : fromJson(pattern.json, { place });
}
