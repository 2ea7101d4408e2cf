import { type Valence, valenceOf } from '@synod/liveness';
import type { Label, StateGraph } from '@synod/spec';
import { type OpenedEngine, operatorColumn, type StepGraph, stepGraphOf } from '@synod/state-space/internal';
import { openEngine } from '@synod/state-space/node/internal';
import { InputError, key, TlaSet } from '@synod/tla';
import { encodeDecisions } from './decisions.js';
import { transitionsFrom } from './paths.js';

/** Identifies the decisions, processes and crashes of a specification. */
export interface ValenceOptions {
  readonly constant?: readonly string[] | undefined;
  readonly cfg?: string | undefined;
  /** The variable or definition that holds the set of decisions made so far. */
  readonly decided?: string | undefined;
  /** Constants that are sets of processes, or action parameters that name a process. */
  readonly processes?: readonly string[] | undefined;
  /** The actions that are crashes. */
  readonly crashes?: readonly string[] | undefined;
  readonly maxStates?: number | undefined;
  readonly onProgress?: ((states: number) => void) | undefined;
}

/** A state graph in which each state is annotated with its valence: the decisions that are still reachable from it. */
export interface ValenceGraph {
  readonly model: OpenedEngine;
  readonly graph: StateGraph;
  /** Whether a constraint excluded any of a state's outgoing transitions. */
  readonly isConstrained: StepGraph['isCut'];
  readonly valence: Valence;
  /** The possible decisions. Decision i is bit i of a bit mask. */
  readonly decisions: readonly string[];
  /** The name of the variable or definition that holds the decisions. */
  readonly decided: string;
  /** The mask of the decisions already made in a state. */
  readonly decidedIn: (state: number) => number;
  readonly isCrash: (label: Label) => boolean;
  /** Whether any action is a crash. */
  readonly hasCrashes: boolean;
  /** The process that takes a step. Undefined if the step belongs to no process, such as a client's query. */
  readonly processOf: (label: Label) => string | undefined;
}

const defaults = {
  maxStates: 3_000_000,
  decided: ['Answers', 'chosen', 'V!chosen'],
  processes: ['Acceptor', 'Ballot', 'Node', 'Process', 'Proposer', 'Server'],
  crashes: ['Crash'],
} as const;

/**
 * Explores a specification and computes the valence of each state.
 *
 * @throws InputError if a name in the options does not match the specification, or there are too many states
 */
export async function findValence(file: string, options: ValenceOptions = {}): Promise<ValenceGraph> {
  const { maxStates = defaults.maxStates, onProgress } = options;
  const model = await openEngine({ spec: file, cfg: options.cfg, constant: options.constant });
  const { engine } = model;
  const decided = decisionsName(model, options.decided, file);
  const isCrash = crashPredicate(model, options.crashes);
  const { graph, states, expanded, isCut } = stepGraphOf(engine, { limit: maxStates, onProgress });
  if (expanded < graph.size) {
    const message = `${engine.name} has more than ${maxStates} states: use a cfg file with smaller constants, or raise --limit`;
    throw new InputError('limit', message);
  }
  if (graph.initial.length === 0) throw new InputError('no-states', `${engine.name} has no initial state`);
  const { texts: distinctValues, numbers: valueIndexByState } = operatorColumn(model, states, decided);
  const { decisions, masks } = encodeDecisions(decided, distinctValues);
  const decidedIn = (state: number): number => masks[valueIndexByState[state] as number] as number;
  requireIrrevocable(graph, decidedIn, decided);
  const processOf = processFinder(model, options.processes, decisions);
  const valence = valenceOf({ graph, decided: decidedIn, decisions: decisions.length, isCrash });
  const hasCrashes = engine.actions.some(({ name }) => isCrash({ action: name, parameters: [], key: name }));
  return {
    model,
    graph,
    isConstrained: isCut,
    valence,
    decisions,
    decided,
    decidedIn,
    isCrash,
    hasCrashes,
    processOf,
  };
}

function decisionsName({ engine }: OpenedEngine, requestedName: string | undefined, file: string): string {
  const name = (requestedName === undefined ? defaults.decided : [requestedName]).find(
    (candidate) => engine.variables.includes(candidate) || engine.operator(candidate)?.formals.length === 0,
  );
  if (name !== undefined) return name;
  const message =
    requestedName === undefined
      ? `cannot determine the decisions of ${engine.name}: use --decided to name a variable or definition whose value is the set of decisions made so far`
      : `${engine.name} has no variable or parameterless definition named ${requestedName}`;
  throw new InputError('decided', message, { file });
}

/** @throws InputError `crash` for a name that is not an action */
function crashPredicate(
  { engine }: OpenedEngine,
  names: readonly string[] | undefined,
): ValenceGraph['isCrash'] {
  const actions = engine.actions.map(({ name }) => name);
  const unknown = names?.find((name) => !actions.includes(name));
  if (unknown !== undefined)
    throw new InputError('crash', `unknown action ${unknown}; the actions are ${actions.join(', ')}`);
  const crashes: readonly string[] = names ?? defaults.crashes;
  return ({ action }) => crashes.includes(action);
}

/** @throws InputError `decided` if a step revokes a decision */
function requireIrrevocable(graph: StateGraph, decidedIn: ValenceGraph['decidedIn'], decided: string): void {
  for (let state = 0; state < graph.size; state++) {
    const before = decidedIn(state);
    if (before === 0) continue;
    const revoking = transitionsFrom(graph, state).find(({ to }) => (before & ~decidedIn(to)) !== 0);
    if (revoking === undefined) continue;
    const message = `${decided} must be the set of all decisions made so far, but the step ${revoking.label.key} removes a decision from it`;
    throw new InputError('decided', message);
  }
}

/**
 * Returns a function that finds the process of a step: the value of the action parameter that is listed in `names`, or
 * else the first argument that belongs to a constant set listed in `names`.
 *
 * @throws InputError `process` for a name that is neither a parameter nor a set
 */
function processFinder(
  { spec, engine }: OpenedEngine,
  names: readonly string[] | undefined,
  decisions: readonly string[],
): ValenceGraph['processOf'] {
  const { constants = {} } = spec;
  const formals = new Map(engine.actions.map((action) => [action.name, action.formals]));
  const isFormal = (name: string): boolean => [...formals.values()].some((list) => list.includes(name));
  const unknown = names?.find((name) => !(constants[name] instanceof TlaSet || isFormal(name)));
  if (unknown !== undefined) {
    const message = `${unknown} is neither a set-valued constant of ${spec.root} nor an action parameter: --process takes the sets of processes, or the action parameters that identify them`;
    throw new InputError('process', message);
  }
  const sets: readonly string[] = names ?? defaults.processes;
  const processes = new Set(
    sets.flatMap((name) => (constants[name] instanceof TlaSet ? constants[name].keys : [])),
  );
  const ambiguous = decisions.find((decision) => processes.has(decision));
  if (ambiguous !== undefined) {
    const message = `${ambiguous} is both a process and a decision: specify the action parameter that identifies the process, such as --process n`;
    throw new InputError('process', message);
  }
  return ({ action, parameters }) => {
    const index =
      names === undefined ? -1 : (formals.get(action) ?? []).findIndex((name) => names.includes(name));
    const values = parameters.map(key);
    return index >= 0 ? values[index] : values.find((value) => processes.has(value));
  };
}
