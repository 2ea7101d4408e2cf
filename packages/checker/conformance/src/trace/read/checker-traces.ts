import { InputError, type Json, jsonFault, type Place, parseErrorTrace, type TraceStep } from '@synod/tla';
import * as z from 'zod';
import { type Pattern, typedPattern } from '../pattern.js';
import { readWhole } from '../read-pattern.js';
import type { Observation, Trace, TraceEvent, TraceHeader } from '../trace.js';
import { brief, checkFields, fieldStep, printable } from './event-object.js';
import { elements, linesOf, members, parseExactly } from './scan-json.js';

/**
 * Reads a trace in the Informal Trace Format: the first state is the initial one, and each further state an event
 * without action that observes all of it. A lasso has one event more, which returns.
 *
 * @throws InputError for what is not in that format
 */
export function readItf(text: string, file: string): Trace {
  const place: Place = { file };
  const itf = readItfFile(text, place);
  const addedBy = adderOf(itf.vars);
  const variables = new Set(itf.vars.filter((name) => addedBy(name) === undefined));
  const places = placesOfStates(text, place);
  const observed = itf.states.map((state, index) => {
    const at = places[index] ?? place;
    const own = Object.keys(state).filter((name) => addedBy(name) === undefined);
    checkNames(own, [...variables, ...(itf.params ?? [])], `states[${index}]`, at);
    return { state: observe(state, variables, `states[${index}]`, at), place: at };
  });
  const [initial = { state: new Map(), place }, ...later] = observed;
  const back = itf.loop === undefined ? undefined : observed[itf.loop];
  return traceOf({
    format: 'itf',
    spec: moduleOf(itf),
    constants: constantsOf(itf, initial.place),
    initial: initial.state,
    steps: [...later, ...(back === undefined ? [] : [back])].map((step) => ({
      action: undefined,
      parameters: undefined,
      ...step,
    })),
    place: initial.place,
    warnings: ['Quint', 'Apalache'].flatMap((tool) => {
      const left = new Set(itf.vars.filter((name) => addedBy(name) === tool));
      if (left.size === 0) return [];
      return [
        `${file}: ${[...left].map(printable).join(', ')}: not compared, since ${tool} adds them to a trace.`,
      ];
    }),
  });
}

/**
 * Who has added a variable to those of the specification. Quint tells by some which action was taken, and how it chose. Apalache has
 * `__InLoop` in the counterexample to a temporal property, with a copy `__saved_x` of each variable `x` as it was where the loop began, and
 * more that begin with `__`; a variable of the specification that begins so has a copy too.
 */
function adderOf(variables: readonly string[]): (name: string) => 'Quint' | 'Apalache' | undefined {
  const all = new Set(variables);
  const isOwn = (name: string): boolean => all.has(`__saved_${name}`) && !name.startsWith('__temporal_');
  return (name) => {
    if (name.startsWith('mbt::')) return 'Quint';
    return all.has('__InLoop') && name.startsWith('__') && !isOwn(name) ? 'Apalache' : undefined;
  };
}

function observe(
  state: ItfFile['states'][number],
  variables: ReadonlySet<string>,
  field: string,
  place: Place,
): Observation {
  return new Map(
    [...variables].map((name): [string, Pattern] => {
      if (!Object.hasOwn(state, name)) {
        throw new InputError('itf', `${field} lacks ${printable(name)}, which "vars" names.`, place);
      }
      const json = state[name] as Json;
      return [name, typedPattern(readWhole(json, fieldStep(field, name), place), json)];
    }),
  );
}

function checkNames(names: readonly string[], known: readonly string[], field: string, place: Place): void {
  const other = names.find((name) => !name.startsWith('#') && !known.includes(name));
  if (other === undefined) return;
  throw new InputError('itf', `${field} has ${printable(other)}, which "vars" does not name.`, place);
}

function constantsOf(
  { params = [], states: [first = {}] }: ItfFile,
  place: Place,
): ReadonlyMap<string, Json> {
  const given = params.filter((name) => Object.hasOwn(first, name));
  return new Map(
    given.map((name) => {
      const json = first[name] as Json;
      readWhole(json, fieldStep('states[0]', name), place);
      return [name, json];
    }),
  );
}

/**
 * The module, if the file names it: as `synod graph` does, or by the `.tla` that it comes from. By convention a name
 * that begins with MC is a model's, and says nothing of the module that it is a model of.
 */
function moduleOf({ '#meta': meta }: ItfFile): string | undefined {
  if (typeof meta !== 'object' || meta === null) return undefined;
  const { module, source } = meta as { readonly module?: unknown; readonly source?: unknown };
  if (typeof module === 'string' && module !== '') return module;
  if (typeof source !== 'string') return undefined;
  const name = /^(?:.*[\\/])?(\w+)\.tla$/s.exec(source)?.[1];
  return name === undefined || name.startsWith('MC') ? undefined : name;
}

const aName = z.string('must be a name, in quotes').min(1, 'must not be empty');
/** The shape of a file in the Informal Trace Format; its values are not checked by it. */
const schema = z.looseObject(
  {
    // Quint names some of them twice.
    vars: z.array(aName, 'must be an array of names').min(1, 'must not be empty'),
    // Constants, whose values stand in the first state.
    params: z.array(aName, 'must be an array of names').optional(),
    states: z
      .array(z.record(z.string(), z.unknown(), 'must be an object'), 'must be an array of states')
      .min(1, 'must not be empty'),
    // For a lasso: the index of the state that follows the last one.
    loop: z.int('must be the index of a state').min(0, 'must be the index of a state').optional(),
  },
  'must be an object',
);

type ItfFile = z.infer<typeof schema>;

/**
 * Reads the shape of such a file.
 *
 * @throws InputError that names the field which is wrong
 */
function readItfFile(text: string, place: Place): ItfFile {
  const file = checkFields(parse(text, place), schema, { what: 'the trace', known: [], place });
  if (file.loop === undefined || file.loop < file.states.length) return file;
  const message = `loop must be the index of a state, of which there are ${file.states.length}; it is ${file.loop}.`;
  throw new InputError('trace-field', message, place);
}

function parse(text: string, place: Place): Json {
  try {
    return parseExactly(text);
  } catch (cause) {
    const fault = jsonFault(text);
    const [line] = fault === undefined ? [] : linesOf(text, [fault.at]);
    const message =
      fault?.cause === undefined ? 'this is not JSON, or it was cut.' : `this is not JSON: ${fault.cause}.`;
    throw new InputError('json', message, { ...place, line }, { cause });
  }
}

/** The places of the states in the file that has this text. */
function placesOfStates(text: string, { file }: Place): readonly Place[] {
  const states = members(text).findLast((member) => member.name === 'states');
  const lines = linesOf(text, elements(text, states?.at ?? text.length));
  return lines.map((line) => ({ file, line }));
}

/**
 * Reads an error trace that TLC wrote with `-dumpTrace json`. Its values are recognised among those of a
 * specification, since its JSON says less than a value. The module is not said: actions may come from any.
 *
 * @throws InputError if it is no such trace
 */
export function readTlcTrace(text: string, file: string): Trace {
  const place: Place = { file };
  const { states, steps } = parseTlc(text, file);
  const observations = states.map(({ values, number }) => patterns(values, `state ${number}`, place));
  return traceOf({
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

/** The name of an action. TLC has a name even for steps whose action has none; that one is dropped. */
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
      // Refuse JSON that can be no value here too, as other readers do.
      readWhole(json, fieldStep(field, name), place);
      return [name, { type: 'resembles', json }];
    }),
  );
}

function parseTlc(text: string, file: string): ReturnType<typeof parseErrorTrace> {
  try {
    return parseErrorTrace(text, file);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    throw new InputError(error.code, brief(error.message), error.place, { cause: error });
  }
}

/** A trace of whole states, as model checkers write them. */
interface CheckerTrace extends Pick<Trace, 'warnings'>, Pick<TraceHeader, 'spec' | 'place'> {
  readonly format: 'itf' | 'tlc';
  readonly constants?: TraceHeader['constants'];
  readonly initial: Observation;
  /** The steps, and what is said of the state after each. */
  readonly steps: readonly Pick<TraceEvent, 'action' | 'parameters' | 'state' | 'place'>[];
}

/**
 * The trace that such a trace is. Without steps, its only state is one event too: an event without action, which a
 * behaviour that has not moved matches.
 */
function traceOf({ format, spec, constants, initial, steps, place, warnings }: CheckerTrace): Trace {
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
  const only = { action: undefined, parameters: undefined, state: initial, place };
  const events = (steps.length === 0 ? [only] : steps).map((step) => ({ ...nothingElse, ...step }));
  return { header, events, warnings };
}

const nothingElse = {
  derived: new Map(),
  process: undefined,
  seq: undefined,
  clock: undefined,
  start: undefined,
  end: undefined,
} satisfies Partial<TraceEvent>;
