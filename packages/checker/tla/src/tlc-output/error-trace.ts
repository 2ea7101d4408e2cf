import { InputError, type Place } from '../error.js';
import { parseJson } from '../text/json-scanner.js';
import type { Json } from '../values/json.js';
import { isTuple, key, nameOf, TlaFunction, TlaSet, type TlaValue } from '../values/value.js';

/** A state of an error trace. Its values are in TLC's JSON encoding; see {@link resembles}. */
export interface TraceState {
  /** The position in the trace, from 1. */
  readonly number: number;
  readonly values: { readonly [variable: string]: Json };
}

/** A step of an error trace. */
export interface TraceStep {
  /** The number of the source state. */
  readonly from: number;
  /** The number of the target state. The last step of a lasso leads back to the start of the cycle. */
  readonly to: number;
  readonly action: string;
  /** The action's arguments by parameter name, where TLC knows them. */
  readonly arguments: { readonly [parameter: string]: Json };
  /** The parameter names, in order. */
  readonly parameters: readonly string[];
  /** The module that defines the action. `line` is where the definition starts. */
  readonly module: string | undefined;
  readonly line: number | undefined;
}

/** A counterexample, as recent versions of TLC write it with `-dumpTrace json FILE`. */
export interface ErrorTrace {
  readonly variables: readonly string[];
  readonly states: readonly TraceState[];
  readonly steps: readonly TraceStep[];
  /** For a lasso, the number of the first state of the cycle. */
  readonly loop: number | undefined;
}

/**
 * Parses an error trace, with or without the `counterexample` wrapper (earlier TLC versions omit it).
 *
 * @param file the file name, for error messages
 * @throws InputError if the text is not an error trace, or its states and steps are inconsistent
 */
export function parseErrorTrace(text: string, file?: string): ErrorTrace {
  const place: Place = { file };
  const root = expectObject(parseJson(text, place), '$', place);
  const nested = root['counterexample'];
  const path = nested === undefined ? '$' : '$.counterexample';
  const trace = nested === undefined ? root : expectObject(nested, path, place);
  const states = expectArray(trace['state'], `${path}.state`, place).map((state, index) =>
    readState(state, index + 1, `${path}.state[${index}]`, place),
  );
  const steps = expectArray(trace['action'], `${path}.action`, place).map((step, index) =>
    readStep(step, index + 1, states.length, `${path}.action[${index}]`, place),
  );
  if (states.length === 0) throw invalidTrace('The trace has no states', `${path}.state`, place);
  const last = steps.at(-1);
  const loop = last !== undefined && last.to <= last.from ? last.to : undefined;
  const expected = states.length - 1 + (loop === undefined ? 0 : 1);
  if (steps.length !== expected) {
    throw invalidTrace(
      `The trace has ${states.length} states but ${steps.length} steps`,
      `${path}.action`,
      place,
    );
  }
  return { variables: readVariables(root['vars'] ?? trace['vars'], states, place), states, steps, loop };
}

function readVariables(names: Json | undefined, states: readonly TraceState[], place: Place): string[] {
  const first = Object.keys(states[0]?.values ?? {});
  const variables =
    names === undefined
      ? first
      : expectArray(names, '$.vars', place).map((name) => expectString(name, '$.vars', place));
  for (const { number, values } of states) {
    const missing = variables.find((name) => !Object.hasOwn(values, name));
    if (missing !== undefined) throw invalidTrace(`State ${number} has no value for ${missing}`, '$', place);
  }
  return variables;
}

function readState(json: Json, expected: number, path: string, place: Place): TraceState {
  const [number, values] = expectArray(json, path, place);
  if (number !== expected) throw invalidTrace(`Expected state ${expected}`, path, place);
  return { number, values: expectObject(values, `${path}[1]`, place) };
}

function readStep(json: Json, expected: number, states: number, path: string, place: Place): TraceStep {
  const [before, description, after] = expectArray(json, path, place);
  const [from] = expectArray(before, `${path}[0]`, place);
  const [to] = expectArray(after, `${path}[2]`, place);
  if (from !== expected || typeof to !== 'number' || !(to === from + 1 || (to >= 1 && to <= from))) {
    throw invalidTrace(
      `Expected a step from state ${expected} to the next state or back to an earlier one`,
      path,
      place,
    );
  }
  if (!Number.isInteger(to) || to > states) throw invalidTrace(`State ${to} does not exist`, path, place);
  const action = expectObject(description, `${path}[1]`, place);
  const location = expectObject(action['location'] ?? {}, `${path}[1].location`, place);
  const { module, beginLine } = location as { readonly [name: string]: Json | undefined };
  return {
    from,
    to,
    action: expectString(action['name'], `${path}[1].name`, place),
    arguments: expectObject(action['context'] ?? {}, `${path}[1].context`, place),
    parameters: expectArray(action['parameters'] ?? [], `${path}[1].parameters`, place).map((name) =>
      expectString(name, `${path}[1].parameters`, place),
    ),
    module: typeof module === 'string' ? module : undefined,
    line: typeof beginLine === 'number' ? beginLine : undefined,
  };
}

function expectObject(json: Json | undefined, path: string, place: Place): { readonly [name: string]: Json } {
  if (typeof json === 'object' && json !== null && !isArray(json)) return json;
  throw invalidTrace('Expected an object', path, place);
}

function expectArray(json: Json | undefined, path: string, place: Place): readonly Json[] {
  if (isArray(json)) return json;
  throw invalidTrace('Expected an array', path, place);
}

function isArray(json: Json | undefined): json is readonly Json[] {
  return Array.isArray(json);
}

function expectString(json: Json | undefined, path: string, place: Place): string {
  if (typeof json === 'string') return json;
  throw invalidTrace('Expected a string', path, place);
}

function invalidTrace(message: string, path: string, place: Place): InputError {
  const advice = 'The file must be an error trace written by TLC with -dumpTrace json';
  return new InputError('error-trace', `${message} (at ${path}). ${advice}.`, place);
}

/**
 * Whether `json` could be TLC's error-trace encoding of `value`. The encoding is lossy: sets, tuples and empty
 * functions are all arrays, model values are strings, and function arguments are printed as text. The states of such a
 * trace therefore cannot be decoded, only matched against known states.
 */
export function resembles(value: TlaValue, json: Json): boolean {
  if (typeof value === 'symbol') return json === nameOf(value);
  if (typeof value === 'bigint') return json === Number(value);
  if (typeof value !== 'object') return json === value;
  if (value instanceof TlaSet) return isArray(json) && resemblesSet(value.elements, json);
  if (value instanceof TlaFunction) return resemblesFunction(value.domain, value.values, json);
  if (isTuple(value)) return isArray(json) && resemblesSequence(value, json);
  return resemblesFunction(Object.keys(value), Object.values(value), json);
}

function resemblesFunction(domain: readonly TlaValue[], values: readonly TlaValue[], json: Json): boolean {
  if (isArray(json)) {
    return domain.every((argument, index) => argument === index + 1) && resemblesSequence(values, json);
  }
  if (typeof json !== 'object' || json === null || Object.keys(json).length !== domain.length) return false;
  return domain.every((argument, index) => {
    const name = typeof argument === 'string' ? argument : key(argument);
    const entry = Object.hasOwn(json, name) ? json[name] : undefined;
    return entry !== undefined && resembles(values[index] as TlaValue, entry);
  });
}

function resemblesSequence(values: readonly TlaValue[], json: readonly Json[]): boolean {
  return (
    values.length === json.length && values.every((value, index) => resembles(value, json[index] as Json))
  );
}

/**
 * Whether there is a perfect bipartite matching between the elements and the JSON items. Several elements may resemble
 * the same item.
 */
function resemblesSet(elements: readonly TlaValue[], json: readonly Json[]): boolean {
  if (elements.length !== json.length) return false;
  const candidates = elements.map((element) =>
    json.flatMap((item, i) => (resembles(element, item) ? [i] : [])),
  );
  const matchedTo: (number | undefined)[] = json.map(() => undefined);
  const augment = (element: number, visited: Set<number>): boolean =>
    (candidates[element] ?? []).some((i) => {
      if (visited.has(i)) return false;
      visited.add(i);
      const matchedElement = matchedTo[i];
      if (matchedElement !== undefined && !augment(matchedElement, visited)) return false;
      matchedTo[i] = element;
      return true;
    });
  return elements.every((_, element) => augment(element, new Set()));
}
