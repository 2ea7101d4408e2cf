import type { StepFormulas } from '@synod/compiler';
import { entriesOf } from '@synod/state-space/core/internal';
import { type Config, InputError, nameOf, parseValue, TlaSet, type TlaValue } from '@synod/tla';
import { configValue } from '@synod/tla/internal';
import { type EventOrder, refuseCausal } from '../order.js';
import type { Trace } from '../trace.js';
import {
  type CallGenerator,
  createNameAllocator,
  type NameAllocator,
  type StringTable,
  selectByIndex,
  standardOperators,
  tupleText,
} from './codegen.js';
import {
  buildEventTables,
  createEventFormulas,
  type EventFormulas,
  type EventTables,
  moduleSignature,
} from './event-formulas.js';
import { createMatchers } from './matchers.js';
import { valueText } from './value-text.js';

/** The parts of a model that are needed to generate a trace module. */
export interface TraceModel {
  /** Whether an array also matches a function on 0..N-1. */
  readonly allowsZeroBased?: boolean;
  /** The module that the generated one extends. */
  readonly root: string;
  /** The name of the specification in messages. */
  readonly spec: string;
  readonly formulas: StepFormulas;
  readonly config: Config;
  /** Constant values as TLA+ text. They override those of the cfg file. */
  readonly constants: ReadonlyMap<string, string>;
  /** Every identifier in the modules. Generated names must avoid these. */
  readonly taken: ReadonlySet<string>;
}

/** A trace with its partial order. */
export interface OrderedTrace {
  readonly trace: Trace;
  readonly order: EventOrder;
}

/** A generated module and cfg file that make TLC validate traces against a specification. */
export interface TraceModule {
  readonly name: string;
  readonly module: string;
  readonly cfg: string;
  /** The variable that holds the number of the trace, from 1. */
  readonly trace: string;
  /** The tag at the start of the lines that the module prints. */
  readonly tag: string;
  /** The tag of the lines that list violated invariants. */
  readonly violatedTag: string;
  /** Each trace's warnings about what could not be compared. */
  readonly warnings: readonly (readonly string[])[];
}

/**
 * Generates a module that makes TLC validate all traces in one run. A cut is the number of events matched so far in each
 * process. For each reachable cut and each possible state directly after its last event, the module prints a line that
 * `parseReachedCut` reads.
 *
 * @param invariants if given, the module also prints the indices of the invariants that were violated on the path to
 * the state, tagged with `violatedTag`
 * @throws InputError if a trace uses a name that the module does not have
 */
export function traceModule(
  model: TraceModel,
  traces: readonly OrderedTrace[],
  invariants: readonly string[] = [],
): TraceModule {
  for (const { trace } of traces) refuseCausal(trace.header, 'the tlc engine');
  const { root, formulas, config } = model;
  const names = createNameAllocator(model.taken);
  const name = names.fresh(`${root}Traces`);
  const { definitions, call } = standardOperators(names);
  const constants = constantTexts(config, model.constants, formulas.constants, names, call);
  const { impliedActions }: TraceModel & { impliedActions?: ReadonlyMap<string, string> } = model;
  const signature = moduleSignature(model.spec, formulas, impliedActions);
  const matchers = createMatchers(names, call, constants.modelValues, model.allowsZeroBased);
  const events = createEventFormulas(formulas, signature, matchers, names, config.actionConstraints);
  const tables = buildEventTables(traces, signature.space, events);
  const search = searchText({ formulas, config, names, call, events, tables, invariants });
  const { declared } = constants;
  const module = [
    `---- MODULE ${name} ----`,
    `EXTENDS ${root}`,
    ...definitions,
    ...(declared.length === 0 ? [] : [`CONSTANTS ${declared.join(', ')}`]),
    ...constants.definitions,
    ...matchers.lines(),
    ...search.lines,
    '====',
    '',
  ];
  const cfg = cfgText(constants.lines, config, search);
  return {
    name,
    module: module.join('\n'),
    cfg,
    trace: search.trace,
    tag: search.tag,
    violatedTag: violatedTag(search.tag),
    warnings: tables.warnings,
  };
}

function cfgText(
  constants: readonly string[],
  { constraints }: Config,
  search: ReturnType<typeof searchText>,
): string {
  return [
    ...(constants.length === 0 ? [] : ['CONSTANTS', ...constants.map((line) => `    ${line}`)]),
    `INIT ${search.init}`,
    `NEXT ${search.next}`,
    ...constraints.map((name) => `CONSTRAINT ${name}`),
    `INVARIANT ${search.invariant}`,
    'CHECK_DEADLOCK FALSE',
    '',
  ].join('\n');
}

/**
 * Generates a model's constants for the cfg file and the generated module.
 *
 * @param overrides constant values as TLA+ text, which override those of the cfg file
 * @param moduleConstants the constants of the module
 * @throws InputError `unknown-constant`, or if a text is not a value
 */
function constantTexts(
  config: Config,
  overrides: ReadonlyMap<string, string>,
  moduleConstants: readonly string[],
  names: NameAllocator,
  call: CallGenerator,
) {
  const values = new Map(Object.entries(config.constants));
  for (const [name, text] of overrides) {
    if (!moduleConstants.includes(name)) {
      const message = `constants.${name}: the module has no constant ${name}; ${moduleConstants.length === 1 ? 'its only constant is' : 'its constants are'} ${moduleConstants.join(', ')}.`;
      throw new InputError('unknown-constant', message);
    }
    values.set(name, valueOf(name, text));
  }
  const substitutions = config.substitutions.filter(({ constant }) => !overrides.has(constant));
  const modelValueNames = new Set<string>();
  for (const value of values.values()) addModelValues(value, modelValueNames);
  const modelValueName = names.series('ModelValue');
  const modelValues = new Map(
    [...modelValueNames].toSorted().map((name, i) => [name, modelValueName(i + 1)]),
  );
  const definitions: string[] = [];
  const lines = Array.from(values, ([name, value]) => {
    const cfgValue = configValue(value);
    if (cfgValue !== undefined) return `${name} = ${cfgValue}`;
    const text = valueText(value, modelValues, call);
    if (text === undefined)
      throw new InputError('tla-constant', `constants.${name}: TLC cannot represent this value.`);
    const definition = names.fresh(`ValueOf${name}`);
    definitions.push(`${definition} == ${text}`);
    return `${name} <- ${definition}`;
  });
  return {
    /** The lines after CONSTANTS in the cfg file. */
    lines: [
      ...lines,
      ...substitutions.map(
        ({ constant, module, operator }) =>
          `${constant} <- ${module === undefined ? '' : `[${module}]`}${operator}`,
      ),
      ...Array.from(modelValues, ([value, name]) => `${name} = ${value}`),
    ],
    /** The constants that the generated module declares: one for each model value. */
    declared: [...modelValues.values()],
    /** Definitions for constants whose values a cfg file cannot express. */
    definitions,
    modelValues,
  };
}

function valueOf(name: string, text: string): TlaValue {
  try {
    return parseValue(text);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    throw new InputError(error.code, `constants.${name}: ${error.message}`, error.place, { cause: error });
  }
}

function addModelValues(value: TlaValue, modelValueNames: Set<string>): void {
  if (typeof value === 'symbol') modelValueNames.add(nameOf(value));
  else if (value instanceof TlaSet) for (const element of value) addModelValues(element, modelValueNames);
  else if (typeof value === 'object') {
    const { domain, values } = entriesOf(value);
    for (const inner of [...domain, ...values]) addModelValues(inner, modelValueNames);
  }
}

/** The inputs for generating the search. */
interface SearchSource {
  readonly formulas: StepFormulas;
  readonly config: Config;
  readonly names: NameAllocator;
  readonly call: CallGenerator;
  readonly events: EventFormulas;
  readonly tables: EventTables;
  readonly invariants: readonly string[];
}

/** The preferred identifiers in the generated search. A suffix is added if the model already uses one. */
const preferredNames = {
  trace: 'trace',
  cut: 'cut',
  /** True unless the last step was a hidden step. */
  afterEvent: 'ownStep',
  n: 'n',
  p: 'p',
  q: 'q',
  event: 'event',
  eventStep: 'TakeEvent',
  hiddenStep: 'TakeHidden',
  /** A trace's condition on the initial state. */
  initialCondition: 'Begins',
  events: 'Events',
  /** The table of dependency vectors. */
  dependencies: 'Needs',
  logs: 'Logs',
  headers: 'Headers',
  complete: 'Complete',
  advance: 'Advance',
  init: 'TraceInit',
  next: 'TraceNext',
  reached: 'Reached',
  tag: 'reached',
  violatedBefore: 'violatedBefore',
  violated: 'Violated',
} as const;

type SearchNames = { readonly [Name in keyof typeof preferredNames]: string };

/**
 * Generates the search. Its state consists of a specification state, a trace number, a cut, and a flag that
 * says whether the last step was an event. Only flagged states are printed. A step is either the next event of some
 * process or a hidden step (one that the trace does not record). No steps are taken after the last event.
 */
function searchText(source: SearchSource) {
  const { formulas, names, tables, events, call } = source;
  const name = Object.fromEntries(
    Object.entries(preferredNames).map(([key, text]) => [key, names.fresh(text)]),
  ) as SearchNames;
  const { trace, cut, afterEvent, n, p } = name;
  const select = (texts: StringTable, fallback: string): string => selectByIndex(texts, n, call, fallback);
  // A history variable, so that a violation neither stops TLC nor hides the behaviours that satisfy the invariants.
  const violated = source.invariants.map((invariant, i) => `(IF ${invariant} THEN {} ELSE {${i}})`);
  const ifTracking = (text: string): string => (violated.length === 0 ? '' : text);
  const lines = [
    `VARIABLES ${trace}, ${cut}, ${afterEvent}${ifTracking(`, ${name.violatedBefore}`)}`,
    ...(violated.length === 0
      ? []
      : [`${name.violated} == ${[name.violatedBefore, ...violated].join(' \\cup ')}`]),
    ...events.lines(),
    `${name.eventStep}(${n}) == ${select(events.kinds, 'FALSE')}`,
    `${name.hiddenStep}(${n}) == ${select(events.hidden, 'FALSE')}`,
    `${name.initialCondition}(${n}) == ${select(events.initial, 'TRUE')}`,
    `${name.events} == ${tupleText(tables.events.strings)}`,
    `${name.dependencies} == ${tupleText(tables.dependencies.strings)}`,
    `${name.logs} == ${multilineTupleText(tables.logs)}`,
    `${name.headers} == ${multilineTupleText(tables.headers)}`,
    `${name.complete} == \\A ${p} \\in DOMAIN ${cut} : ${cut}[${p}] = ${call('Len', `${name.logs}[${trace}][${p}]`)}`,
    `${name.init} == ${initText(name, formulas.init)}${ifTracking(` /\\ ${name.violatedBefore} = {}`)}`,
    `${name.advance}(${p}) == ${advanceText(name, source)}`,
    `${name.next} == ${ifTracking(`${name.violatedBefore}' = ${name.violated} /\\ `)}${nextText(name)}`,
    `${name.reached} == ${reachedText(name, source)}`,
  ];
  return { lines, init: name.init, next: name.next, invariant: name.reached, trace, tag: name.tag };
}

function initText(
  { trace, cut, afterEvent, p, initialCondition, logs, headers }: SearchNames,
  init: string,
): string {
  return [
    `(${init})`,
    `${trace} \\in DOMAIN ${logs}`,
    `${initialCondition}(${headers}[${trace}][1])`,
    `${cut} = [${p} \\in DOMAIN ${logs}[${trace}] |-> 0]`,
    `${afterEvent} = TRUE`,
  ].join(' /\\ ');
}

/** The step that takes the next event of a process. */
function advanceText(name: SearchNames, { call }: SearchSource): string {
  const { trace, cut, afterEvent, p, q, event, dependencies } = name;
  const log = `${name.logs}[${trace}][${p}]`;
  const dependencyMet = call('>=', `${cut}[${q}]`, `${dependencies}[${event}[2]][${q}]`);
  const effect = [
    `(IF ${event}[2] = 0 THEN TRUE ELSE \\A ${q} \\in DOMAIN ${cut} : ${dependencyMet})`,
    `${name.eventStep}(${event}[1])`,
    `${cut}' = [${cut} EXCEPT ![${p}] = ${call('+', '@', 1)}]`,
    `${afterEvent}' = TRUE`,
  ].join(' /\\ ');
  const nextEvent = `${name.events}[${log}[${call('+', `${cut}[${p}]`, 1)}]]`;
  return `${call('<', `${cut}[${p}]`, call('Len', log))} /\\ (LET ${event} == ${nextEvent} IN ${effect})`;
}

function nextText(name: SearchNames): string {
  const { trace, cut, afterEvent, p } = name;
  const steps = `${name.headers}[${trace}][2]`;
  const hidden = [
    `${steps} # 0`,
    `~${name.complete}`,
    `${name.hiddenStep}(${steps})`,
    `${cut}' = ${cut}`,
    `${afterEvent}' = FALSE`,
  ].join(' /\\ ');
  return `${trace}' = ${trace} /\\ ((\\E ${p} \\in DOMAIN ${cut} : ${name.advance}(${p})) \\/ (${hidden}))`;
}

function reachedText(
  { tag, trace, cut, afterEvent, violated }: SearchNames,
  { config, formulas, call, invariants }: SearchSource,
): string {
  // TLC also evaluates the invariant in states that violate the constraint.
  const conditions = [...config.constraints, afterEvent].join(' /\\ ');
  const print = (label: string, values: readonly string[]): string =>
    call('PrintT', tupleText([`"${label}"`, trace, cut, tupleText(values)]));
  const state = print(tag, formulas.variables);
  return `(${conditions}) => ${invariants.length === 0 ? state : `(${state} /\\ ${print(violatedTag(tag), [violated])})`}`;
}

function violatedTag(tag: string): string {
  return `${tag} violated`;
}

/** A tuple with each element on its own line. */
function multilineTupleText(elements: readonly string[]): string {
  return `<<\n${elements.join(',\n')}\n>>`;
}
