import { GraphBuilder } from '@synod/spec';
import { InputError, type Place, set, type TlaValue } from '@synod/tla';
import { boundedMemo } from '../../memoize.js';
import { decode } from '../encoding.js';
import type { ExportedGraph, GraphKind } from '../exported-graph.js';
import type { GraphHeader } from '../format.js';
import { createGraphLineReader } from './fast-path.js';

/** Builds a graph from the entries of a state graph file. */
export interface StateGraphReader {
  /**
   * The fast path for a line in exactly the form that Synod writes. If it returns false, parse the line and pass it to
   * `state` or `step`.
   */
  line(text: string, location: Place): boolean;
  state(json: unknown, location: Place): void;
  step(json: unknown, location: Place): void;
  /** Checks the totals against the header, and returns the graph. */
  finish(location: Place): ExportedGraph;
}

/**
 * Validates a header, and creates a reader for the states and transitions that follow it.
 *
 * @throws InputError if an entry or field is invalid, missing or unexpected; the reader's methods throw it too
 */
export function createStateGraphReader(
  headerJson: unknown,
  kind: GraphKind,
  headerLocation: Place,
): StateGraphReader {
  const header = readHeader(headerJson, headerLocation);
  const builder = new GraphBuilder(header.module ?? '', header.variables);
  const valueDecoders = header.variables.map(() => createValueDecoder(header));
  const decodeParameter = createValueDecoder(header);
  const initial = new Set<number>();
  const lines = createGraphLineReader(header.variables, createFastPathParser(header));
  let steps = 0;
  const add = (
    state: number,
    stateValues: readonly TlaValue[],
    isInitial: boolean,
    location: Place,
  ): void => {
    const number = builder.state(stateValues);
    if (number !== state) throw invalidGraph(`State ${state} is a duplicate of state ${number}`, location);
    if (isInitial) initial.add(number);
  };
  return {
    line(text, location) {
      const { size } = builder;
      const step = lines.step(text);
      if (step !== undefined) {
        if (step.from >= size || step.to >= size) return false;
        builder.step(step.from, step.label, step.to);
        steps++;
        return true;
      }
      const state = lines.state(text, size);
      if (state === undefined) return false;
      add(size, state.values, state.initial, location);
      return true;
    },
    state(json, location) {
      const names = ['state', 'initial', 'values'] as const;
      const { state, initial: initialFlag, values: byName } = fieldsOf(json, 'A state', names, location);
      if (state !== builder.size)
        throw invalidGraph(`Expected state ${builder.size}, got ${formatJson(state)}`, location);
      if (initialFlag !== undefined && initialFlag !== true)
        throw invalidGraph('"initial" must be true or absent', location);
      const fields = fieldsOf(byName, '"values"', header.variables, location);
      const missing = header.variables.find((name) => !Object.hasOwn(fields, name));
      if (missing !== undefined)
        throw invalidGraph(`State ${state} is missing the variable ${formatJson(missing)}`, location);
      const stateValues = header.variables.map((name, index) =>
        (valueDecoders[index] as ValueDecoder)(fields[name], location),
      );
      add(builder.size, stateValues, initialFlag === true, location);
    },
    step(json, location) {
      const { from, action, params, to } = stepFields(json, builder.size, location);
      const parameters = params.map((argument) => decodeParameter(argument, location));
      const label = builder.label(action, parameters);
      lines.cacheLabel(label);
      builder.step(from, label, to);
      steps++;
    },
    finish(location) {
      checkCount('states', builder.size, header.states, location);
      checkCount('transitions', steps, header.steps ?? 0, location);
      checkCount('initial states', initial.size, header.initial ?? 0, location);
      for (const state of initial) builder.initial(state);
      return toExportedGraph(header, builder, kind);
    },
  };
}

interface StepFields {
  readonly from: number;
  readonly action: string;
  readonly params: readonly unknown[];
  readonly to: number;
}

function stepFields(json: unknown, size: number, location: Place): StepFields {
  const {
    from,
    action = '',
    params = [],
    to,
  } = fieldsOf(json, 'A transition', ['from', 'action', 'params', 'to'], location);
  if (typeof action !== 'string') throw invalidGraph('"action" must be a string', location);
  if (!Array.isArray(params)) throw invalidGraph('"params" must be an array', location);
  for (const [field, state] of Object.entries({ from, to })) {
    if (!isIndex(state, size))
      throw invalidGraph(`"${field}" must be the index of a state, got ${formatJson(state)}`, location);
  }
  return { from: from as number, action, params, to: to as number };
}

function checkCount(description: string, actual: number, declared: number, location: Place): void {
  if (actual !== declared)
    throw invalidGraph(
      `Found ${actual} ${description}, but the header declares ${declared}: ${actual < declared ? 'the file is incomplete' : 'the header is wrong'}`,
      location,
    );
}

function toExportedGraph(header: GraphHeader, builder: GraphBuilder, kind: GraphKind): ExportedGraph {
  const { initial, steps, parameters, exact, complete, formals = {}, behaviours = [] } = header;
  return {
    kind,
    graph: builder.build(),
    known: { initial: initial !== null, steps: steps !== null, parameters, values: exact, complete },
    formals: new Map(Object.entries(formals)),
    behaviours: behaviours.map(({ states, loop }) => ({ states, loop })),
    warnings: [],
  };
}

type ValueDecoder = (json: unknown, location: Place) => TlaValue;

/** The maximum nesting of a value. One level of a TLA+ value may take two levels of JSON. */
const maxDepth = 1000;

/** Returns a decoder that interns values, including set elements. */
function createValueDecoder({ modelValues }: GraphHeader): ValueDecoder {
  const names = new Set(modelValues);
  // The value being decoded, held here so that it need not be parsed again from its text.
  let current: { readonly json: unknown; readonly location: Place } = { json: 0, location: {} };
  const decodeCached = boundedMemo(
    (_: string) => decode(current.json, names, current.location),
    (text) => text.length,
  );
  const read = (json: unknown, location: Place): TlaValue => {
    const elements = elementsOf(json);
    if (elements !== undefined) return set(elements.map((element) => read(element, location)));
    current = { json, location };
    return decodeCached(JSON.stringify(json));
  };
  return (json, location) => {
    if (isDeeperThan(json, maxDepth))
      throw invalidGraph(`A value is nested more than ${maxDepth} levels deep`, location);
    return read(json, location);
  };
}

/** The maximum JSON nesting depth on the fast path, not counting enclosing sets, which have their own limit. */
const maxFastPathDepth = 500;

/** Returns the fast path's value parser, which gives undefined if the full parser must read or reject the line. */
function createFastPathParser({ modelValues }: GraphHeader): (text: string) => TlaValue | undefined {
  const names = new Set(modelValues);
  return (text) => {
    try {
      const json: unknown = JSON.parse(text);
      return isDeeperThan(json, maxFastPathDepth) ? undefined : decode(json, names, {});
    } catch {
      return undefined;
    }
  };
}

function elementsOf(json: unknown): readonly unknown[] | undefined {
  if (typeof json !== 'object' || json === null || !('#set' in json)) return undefined;
  const { '#set': elements, ...otherFields } = json;
  return Array.isArray(elements) && Object.keys(otherFields).length === 0 ? elements : undefined;
}

function isDeeperThan(json: unknown, levels: number): boolean {
  if (typeof json !== 'object' || json === null) return false;
  return levels === 0 || Object.values(json).some((part) => isDeeperThan(part, levels - 1));
}

export function isStateLine(json: unknown): json is Fields {
  return typeof json === 'object' && json !== null && 'state' in json;
}

/** The fields of a JSON object. */
export type Fields = { readonly [name: string]: unknown };

/**
 * Checks that a value is an object with only the allowed fields, and returns it.
 *
 * @throws InputError otherwise
 */
export function fieldsOf(
  json: unknown,
  description: string,
  allowed: readonly string[],
  location: Place,
): Fields {
  if (typeof json !== 'object' || json === null || Array.isArray(json)) {
    throw invalidGraph(`${description} must be an object`, location);
  }
  const unknown = Object.keys(json).find((name) => !allowed.includes(name));
  if (unknown !== undefined)
    throw invalidGraph(`${description} has an unknown field ${formatJson(unknown)}`, location);
  return json as Fields;
}

/** Formats JSON for a message, on one line and truncated. */
function formatJson(json: unknown): string {
  const text = json === undefined ? 'nothing' : JSON.stringify(json);
  return text.length > 60 ? `${text.slice(0, 60)}…` : text;
}

export function invalidGraph(description: string, location: Place): InputError {
  return new InputError('state-graph', `${description}.`, location);
}

/** Whether a value is an integer in `[0, end)`. */
function isIndex(value: unknown, end: number = Number.POSITIVE_INFINITY): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0 && (value as number) < end;
}

const headerFields: readonly (keyof GraphHeader)[] = [
  'graph',
  'module',
  'variables',
  'states',
  'initial',
  'steps',
  'parameters',
  'exact',
  'complete',
  'modelValues',
  'formals',
  'behaviours',
];

/**
 * Validates the header of a state graph.
 *
 * @throws InputError that names the invalid field
 */
function readHeader(json: unknown, location: Place): GraphHeader {
  if (typeof json !== 'object' || json === null || !('graph' in json)) {
    throw invalidGraph('The header must be an object with "graph": 1', location);
  }
  if (json.graph !== 1) {
    throw invalidGraph(
      `The header has "graph": ${formatJson(json.graph)}, but only version 1 is supported`,
      location,
    );
  }
  const fields = fieldsOf(json, 'The header', headerFields, location);
  const check = (field: keyof GraphHeader, isValid: boolean, description: string): void => {
    if (!isValid) throw invalidGraph(`The header's "${field}" must be ${description}`, location);
  };
  const { module, variables, states, initial, steps, modelValues, formals, behaviours } = fields;
  check('module', module === undefined || typeof module === 'string', 'a string');
  check(
    'variables',
    isNameArray(variables) && new Set(variables).size === variables.length,
    'an array of distinct names',
  );
  check('states', isIndex(states), 'a non-negative integer');
  check('initial', initial === null || isIndex(initial), 'a non-negative integer or null');
  check('steps', steps === null || isIndex(steps), 'a non-negative integer or null');
  for (const field of ['parameters', 'exact', 'complete'] as const) {
    check(field, typeof fields[field] === 'boolean', 'true or false');
  }
  check('modelValues', isNameArray(modelValues), 'an array of names');
  const actions = typeof formals === 'object' && formals !== null ? Object.values(formals) : undefined;
  check(
    'formals',
    formals === undefined || actions?.every(isNameArray) === true,
    'an object that maps actions to arrays of names',
  );
  check(
    'behaviours',
    behaviours === undefined ||
      (Array.isArray(behaviours) && behaviours.every((b) => isBehaviour(b, states))),
    'an array of {"states": […], "loop": …} with valid indices',
  );
  return fields as unknown as GraphHeader;
}

function isNameArray(value: unknown): value is readonly string[] {
  return Array.isArray(value) && value.every((name) => typeof name === 'string' && name !== '');
}

function isBehaviour(value: unknown, size: unknown): boolean {
  if (typeof value !== 'object' || value === null || typeof size !== 'number') return false;
  const { states, loop } = value as Fields;
  if (!Array.isArray(states) || states.length === 0) return false;
  return (
    states.every((state) => isIndex(state, size)) && (loop === undefined || isIndex(loop, states.length))
  );
}
