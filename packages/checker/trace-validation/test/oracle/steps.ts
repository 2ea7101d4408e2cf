import type { StateGraph } from '@synod/spec';
import type { Json, TlaValue } from '@synod/tla';
import type { EventLine, TraceLines } from './lines.js';
import { matchesJson } from './matches.js';

/** The specification as the oracle sees it. */
export interface OracleSpace {
  readonly graph: StateGraph;
  /** The parameter names of each known action. */
  readonly formals: ReadonlyMap<string, readonly string[]>;
  /** The parameterless operators, as functions of a state. */
  readonly operators: ReadonlyMap<string, (state: number) => TlaValue>;
}

/** The initial states that match every `init`. */
export function initialStates(files: readonly TraceLines[], { graph }: OracleSpace): Set<number> {
  const inits = files.flatMap(({ header }) => Object.entries(header.init ?? {}));
  return new Set(
    graph.initial.filter((state) =>
      inits.every(([name, json]) => matchesJson(json, variable(graph, state, name))),
    ),
  );
}

function variable(graph: StateGraph, state: number, name: string): TlaValue {
  const index = graph.variables.indexOf(name);
  if (index < 0) throw new Error(`unknown variable ${name}`);
  return graph.values(state)[index] as TlaValue;
}

/** Computes the successors of states. */
export interface Stepper {
  /** The closure of the states under hidden steps. */
  readonly withHidden: (states: ReadonlySet<number>) => ReadonlySet<number>;
  /** The states directly after one event. */
  readonly after: (states: ReadonlySet<number>, event: number) => ReadonlySet<number>;
}

export function stepper(
  files: readonly TraceLines[],
  events: readonly EventLine[],
  { graph, formals, operators }: OracleSpace,
): Stepper {
  const hidden = new Set(files.flatMap(({ header }) => header.hidden ?? []));
  const matchesObservation = memoize((event, state) => {
    const { state: variables = {}, derived = {} } = events[event] as EventLine;
    return (
      Object.entries(variables).every(([name, json]) => matchesJson(json, variable(graph, state, name))) &&
      Object.entries(derived).every(([name, json]) => matchesJson(json, operator(operators, name)(state)))
    );
  });
  const matchesLabel = memoize((event, label) => {
    const { action, params = {} } = events[event] as EventLine;
    if (action === undefined) return true;
    const { action: taken, parameters } = graph.labels[label] as StateGraph['labels'][number];
    if (taken !== action) return false;
    const byPosition = Array.isArray(params)
      ? (params as readonly Json[]).map((json, position) => [position, json] as const)
      : Object.entries(params).map(([name, json]) => [formal(formals, action, name), json as Json] as const);
    return byPosition.every(([position, json]) => matchesJson(json, parameters[position] as TlaValue));
  });
  return {
    withHidden(states) {
      const closure = new Set(states);
      // Elements added during the iteration are visited too.
      for (const state of closure) {
        for (const { label, to } of stepsFrom(graph, state)) {
          if (hidden.has((graph.labels[label] as StateGraph['labels'][number]).action)) closure.add(to);
        }
      }
      return closure;
    },
    after(states, event) {
      const successors = new Set<number>();
      for (const state of states) {
        for (const { label, to } of stepsFrom(graph, state)) {
          if (matchesLabel(event, label) && matchesObservation(event, to)) successors.add(to);
        }
        // An event without an action may match by stuttering.
        if (events[event]?.action === undefined && matchesObservation(event, state)) successors.add(state);
      }
      return successors;
    },
  };
}

function operator(operators: OracleSpace['operators'], name: string): (state: number) => TlaValue {
  const evaluate = operators.get(name);
  if (evaluate === undefined) throw new Error(`unknown operator ${name}`);
  return evaluate;
}

function formal(formals: OracleSpace['formals'], action: string, name: string): number {
  const position = formals.get(action)?.indexOf(name) ?? -1;
  if (position < 0) throw new Error(`unknown parameter ${name} of ${action}`);
  return position;
}

function stepsFrom(graph: StateGraph, state: number): readonly { label: number; to: number }[] {
  const [start, end] = [graph.offsets[state] as number, graph.offsets[state + 1] as number];
  return Array.from({ length: end - start }, (_, i) => ({
    label: graph.stepLabels[start + i] as number,
    to: graph.targets[start + i] as number,
  }));
}

/** Memoizes a predicate, because the oracle compares values slowly. */
function memoize(
  predicate: (event: number, number: number) => boolean,
): (event: number, number: number) => boolean {
  const cache = new Map<string, boolean>();
  return (event, number) => {
    const cacheKey = `${event} ${number}`;
    const known = cache.get(cacheKey) ?? predicate(event, number);
    cache.set(cacheKey, known);
    return known;
  };
}
