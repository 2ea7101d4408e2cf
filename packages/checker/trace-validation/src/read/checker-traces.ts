import { type Pattern, typedPattern } from '@synod/state-space/core/internal';
import type { Observation, TraceHeader } from '@synod/state-space/internal';
import {
  InputError,
  type Json,
  type Place,
  parseErrorTrace,
  type TlaValue,
  type TraceStep,
} from '@synod/tla';
import { findJsonSyntaxError } from '@synod/tla/internal';
import type * as z from 'zod';
import { zod } from '#libraries';
import { readCompleteValue } from '../pattern/read.js';
import type { Trace, TraceEvent } from '../trace.js';
import { checkFields } from './check-fields.js';
import { parseExactly } from './exact-numbers.js';
import { abbreviate, appendToPath, printable } from './field-errors.js';
import { unqualifiedNames, variantReadings } from './quint.js';
import { repeatedKeyError } from './repeated-key-error.js';
import { elements, linesOf, members } from './scan-json.js';

/**
 * Reads a trace in the Informal Trace Format. The first state is the initial state, and each later state becomes an
 * event that has no action and observes all variables. A lasso gets one more event, which closes the cycle.
 *
 * @throws InputError if the text is not in that format
 */
export function readItf(text: string, file: string): Trace {
  const place: Place = { file };
  const itf = readItfFile(text, place);
  const addedBy = addedByTool(itf.vars);
  const variables = unqualifiedNames(itf.vars.filter((name) => addedBy(name) === undefined));
  const locations = stateLocations(text, place);
  const observed = itf.states.map((state, index) => {
    const location = locations[index] ?? place;
    const specVariables = Object.keys(state).filter((name) => addedBy(name) === undefined);
    checkNames(specVariables, [...variables.keys(), ...(itf.params ?? [])], `states[${index}]`, location);
    return { state: observe(state, variables, `states[${index}]`, location), place: location };
  });
  const [initial = { state: new Map(), place }, ...later] = observed;
  const loopTarget = itf.loop === undefined ? undefined : observed[itf.loop];
  return toTrace({
    format: 'itf',
    spec: moduleOf(itf),
    constants: constantsOf(itf, initial.place),
    initial: initial.state,
    steps: [...later, ...(loopTarget === undefined ? [] : [loopTarget])].map((step) => ({
      action: undefined,
      parameters: undefined,
      ...step,
    })),
    place: initial.place,
    warnings: ['Quint', 'Apalache'].flatMap((tool) => {
      const added = new Set(itf.vars.filter((name) => addedBy(name) === tool));
      if (added.size === 0) return [];
      return [
        `${file}: ${[...added].map(printable).join(', ')}: not compared, because ${tool} adds them to its traces.`,
      ];
    }),
  });
}

/**
 * Returns a function that tells which tool, if any, added a variable to the trace. Quint adds `mbt::` variables for
 * the action taken and its nondeterministic choices.
 *
 * In a temporal counterexample, Apalache adds `__InLoop`, a copy `__saved_x` of each variable `x` at the start of the
 * loop, and other variables that start with `__`. A `__` variable belongs to the specification if it has such a copy.
 */
function addedByTool(variables: readonly string[]): (name: string) => 'Quint' | 'Apalache' | undefined {
  const all = new Set(variables);
  const isSpecVariable = (name: string): boolean =>
    all.has(`__saved_${name}`) && !name.startsWith('__temporal_');
  return (name) => {
    if (name.startsWith('mbt::')) return 'Quint';
    return all.has('__InLoop') && name.startsWith('__') && !isSpecVariable(name) ? 'Apalache' : undefined;
  };
}

function observe(
  state: ItfFile['states'][number],
  variables: ReadonlyMap<string, string>,
  field: string,
  place: Place,
): Observation {
  return new Map(
    [...variables].map(([name, variable]): [string, Pattern] => {
      if (!Object.hasOwn(state, name)) {
        throw new InputError(
          'itf',
          `${field} is missing ${printable(name)}, which is listed in "vars".`,
          place,
        );
      }
      const json = state[name] as Json;
      const read = (reading: Json): TlaValue => readCompleteValue(reading, appendToPath(field, name), place);
      return [variable, typedPattern(read(json), json, variantReadings(json).map(read))];
    }),
  );
}

function checkNames(names: readonly string[], known: readonly string[], field: string, place: Place): void {
  const unknown = names.find((name) => !name.startsWith('#') && !known.includes(name));
  if (unknown === undefined) return;
  throw new InputError('itf', `${field} has ${printable(unknown)}, which is not listed in "vars".`, place);
}

function constantsOf(
  { params = [], states: [first = {}] }: ItfFile,
  place: Place,
): ReadonlyMap<string, Json> {
  const present = params.filter((name) => Object.hasOwn(first, name));
  return new Map(
    present.map((name) => {
      const json = first[name] as Json;
      readCompleteValue(json, appendToPath('states[0]', name), place);
      return [name, json];
    }),
  );
}

/**
 * The module name, from `#meta.module` (which `synod graph` writes) or the `.tla` path in `#meta.source`. By convention,
 * a module whose name starts with MC is a model-checking wrapper, so its name does not identify the specification.
 */
function moduleOf({ '#meta': meta }: ItfFile): string | undefined {
  if (typeof meta !== 'object' || meta === null) return undefined;
  const { module, source } = meta as { readonly module?: unknown; readonly source?: unknown };
  if (typeof module === 'string' && module !== '') return module;
  if (typeof source !== 'string') return undefined;
  const name = /^(?:.*[\\/])?(\w+)\.tla$/s.exec(source)?.[1];
  return name === undefined || name.startsWith('MC') ? undefined : name;
}

/** The structure of an ITF file. Values are not checked here. */
function itfSchema() {
  const z = zod();
  const nameSchema = z.string('must be a string').min(1, 'must not be empty');
  return z.looseObject(
    {
      // Quint lists some variables twice.
      vars: z.array(nameSchema, 'must be an array of names').min(1, 'must not be empty'),
      // Constants, whose values are in the first state.
      params: z.array(nameSchema, 'must be an array of names').optional(),
      states: z
        .array(z.record(z.string(), z.unknown(), 'must be an object'), 'must be an array of states')
        .min(1, 'must not be empty'),
      // For a lasso: the index of the state that follows the last one.
      loop: z.int('must be the index of a state').min(0, 'must be the index of a state').optional(),
    },
    'must be an object',
  );
}

type ItfFile = z.infer<ReturnType<typeof itfSchema>>;

/**
 * Parses an ITF file and checks its structure.
 *
 * @throws InputError that names the invalid field
 */
function readItfFile(text: string, place: Place): ItfFile {
  const file = checkFields(parse(text, place), itfSchema(), { subject: 'the trace', knownFields: [], place });
  if (file.loop === undefined || file.loop < file.states.length) return file;
  const message = `loop must be a state index below ${file.states.length}, but is ${file.loop}.`;
  throw new InputError('trace-field', message, place);
}

function parse(text: string, place: Place): Json {
  try {
    return parseExactly(text, (_, path) => {
      throw repeatedKeyError(path, place);
    });
  } catch (cause) {
    if (cause instanceof InputError) throw cause;
    const syntaxError = findJsonSyntaxError(text);
    const [line] = syntaxError === undefined ? [] : linesOf(text, [syntaxError.at]);
    const message =
      syntaxError?.cause === undefined
        ? 'this is not JSON, or it is truncated.'
        : `this is not JSON: ${syntaxError.cause}.`;
    throw new InputError('json', message, { ...place, line }, { cause });
  }
}

/** The source location of each state in the file. */
function stateLocations(text: string, { file }: Place): readonly Place[] {
  const states = members(text).findLast((member) => member.name === 'states');
  const lines = linesOf(text, elements(text, states?.offset ?? text.length));
  return lines.map((line) => ({ file, line }));
}

/**
 * Reads an error trace from TLC's `-dumpTrace json`. Its JSON is lossy, so its values become patterns that are matched
 * against the specification's values. The result has no module name, because the actions may come from any module.
 *
 * @throws InputError if the text is not such a trace
 */
export function readTlcTrace(text: string, file: string): Trace {
  const place: Place = { file };
  const { states, steps } = parseTlc(text, file);
  const observations = states.map(({ values, number }) => patterns(values, `state ${number}`, place));
  return toTrace({
    format: 'tlc',
    spec: undefined,
    initial: observations[0] ?? new Map(),
    steps: steps.map((step, index) => ({
      action: actionOf(step),
      parameters: parametersOf(step, `step ${index + 1}`, place),
      state: observations[step.to - 1] ?? new Map(),
      place,
    })),
    place,
    warnings: [],
  });
}

/** The name of an action. TLC's placeholder for an unnamed action is dropped. */
function actionOf({ action }: TraceStep): string | undefined {
  return action === 'UnnamedAction' || !/^[\w!]+$/.test(action) ? undefined : action;
}

function parametersOf(step: TraceStep, field: string, place: Place): TraceEvent['parameters'] {
  const known = step.parameters.filter((name) => Object.hasOwn(step.arguments, name));
  if (actionOf(step) === undefined || known.length === 0) return undefined;
  const values = Object.fromEntries(known.map((name) => [name, step.arguments[name] as Json]));
  return { by: 'name', values: patterns(values, field, place) };
}

function patterns(
  values: { readonly [name: string]: Json },
  field: string,
  place: Place,
): ReadonlyMap<string, Pattern> {
  return new Map(
    Object.entries(values).map(([name, json]): [string, Pattern] => {
      // Reject JSON that cannot be a value, as the other readers do.
      readCompleteValue(json, appendToPath(field, name), place);
      return [name, { type: 'resembles', json }];
    }),
  );
}

function parseTlc(text: string, file: string): ReturnType<typeof parseErrorTrace> {
  try {
    return parseErrorTrace(text, file);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    throw new InputError(error.code, abbreviate(error.message), error.place, { cause: error });
  }
}

/** A trace of complete states, as model checkers write them. */
interface CheckerTrace extends Pick<Trace, 'warnings'>, Pick<TraceHeader, 'spec' | 'place'> {
  readonly format: 'itf' | 'tlc';
  readonly constants?: TraceHeader['constants'];
  readonly initial: Observation;
  /** The steps, each with the state after it. */
  readonly steps: readonly Pick<TraceEvent, 'action' | 'parameters' | 'state' | 'place'>[];
}

/**
 * Converts a model checker's trace. If it has no steps, its only state also becomes an event without an action, which
 * matches by stuttering.
 */
function toTrace({ format, spec, constants, initial, steps, place, warnings }: CheckerTrace): Trace {
  const header: TraceHeader = {
    format,
    spec,
    constants: constants ?? new Map(),
    model: undefined,
    init: initial,
    hidden: [],
    order: 'total',
    place,
  };
  const stutteringStep = { action: undefined, parameters: undefined, state: initial, place };
  const events = (steps.length === 0 ? [stutteringStep] : steps).map((step) => ({
    ...eventDefaults,
    ...step,
  }));
  return { header, events, warnings };
}

const eventDefaults = {
  derived: new Map(),
  process: undefined,
  seq: undefined,
  clock: undefined,
  start: undefined,
  end: undefined,
} satisfies Partial<TraceEvent>;
