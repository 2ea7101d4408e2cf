import {
  type OpenedEngine,
  openEngine,
  operatorColumn,
  type StepGraph,
  stepGraphOf,
} from '@synod/conformance/internal';
import { mostDecisions, type Valence, valenceOf } from '@synod/liveness';
import type { Label, StateGraph } from '@synod/spec';
import { InputError, key, parseValue, TlaSet } from '@synod/tla';

/** The words of a specification that say what was decided, and who takes a step. */
export interface ValenceNames {
  readonly decided?: string | undefined;
  readonly processes?: readonly string[] | undefined;
  readonly crashes?: readonly string[] | undefined;
  readonly limit?: number | undefined;
}

/** The valence of a model, with what its numbers stand for. */
export interface FoundValence {
  readonly opened: OpenedEngine;
  readonly explored: StepGraph;
  readonly valence: Valence;
  /** The decisions, by the places of their bits. */
  readonly decisions: readonly string[];
  /** The definition that they come from. */
  readonly decided: string;
  /** The decisions made in a state, as bits. */
  readonly made: (state: number) => number;
  readonly isCrash: (label: Label) => boolean;
  /** Whether any action is a crash. */
  readonly hasCrashes: boolean;
  /** The process that a step is of; undefined if it is nobody's, such as a client's question. */
  readonly processOf: (label: Label) => string | undefined;
}

/** More states than this are refused, unless `--limit` allows them. */
const mostStates = 3_000_000;

/** The names that specifications usually have for these things: they are taken where no option says others. */
const usual = {
  decided: ['Answers', 'chosen', 'V!chosen'],
  processes: ['Acceptor', 'Ballot', 'Node', 'Process', 'Proposer', 'Server'],
  crashes: ['Crash'],
} as const;

/**
 * Explores a specification, and marks each state with the decisions that are possible from it.
 *
 * @throws InputError if it does not say what is decided
 */
export async function findValence(
  file: string,
  config: string | undefined,
  names: ValenceNames,
  onProgress?: (states: number) => void,
): Promise<FoundValence> {
  const wanted = names.decided === undefined ? usual.decided : [names.decided];
  const opened = await openEngine({ spec: file, config });
  const { engine } = opened;
  const isThere = (name: string): boolean =>
    engine.variables.includes(name) || engine.operator(name)?.formals.length === 0;
  const decided = wanted.find(isThere);
  if (decided === undefined) throw noDecisions(engine.name, names.decided, file);
  const isCrash = crashesOf(opened, names.crashes);
  const { limit = mostStates } = names;
  const explored = stepGraphOf(engine, { limit, onProgress });
  const { graph, expanded } = explored;
  if (expanded < graph.size) {
    const message = `${engine.name} has more than ${limit} states: use a cfg file with smaller constants, or --limit`;
    throw new InputError('limit', message);
  }
  if (graph.initial.length === 0) throw new InputError('no-states', `${engine.name} has no initial state`);
  const { texts, numbers } = operatorColumn(opened, explored.states, decided);
  const { decisions, masks } = bitsOfDecisions(decided, texts);
  const made = (state: number): number => masks[numbers[state] as number] as number;
  refuseTakenBack(graph, made, decided);
  const processOf = processesOf(opened, names.processes, decisions);
  const valence = valenceOf({ graph, decided: made, decisions: decisions.length, isCrash });
  const hasCrashes = engine.actions.some(({ name }) => isCrash({ action: name, parameters: [], key: name }));
  return { opened, explored, valence, decisions, decided, made, isCrash, hasCrashes, processOf };
}

function noDecisions(model: string, name: string | undefined, file: string): InputError {
  const message =
    name === undefined
      ? `${model} does not say what is decided: name a variable or a definition with --decided, whose value is the set of the decisions made so far`
      : `${model} has no variable and no definition without parameters that is called ${name}`;
  return new InputError('decided', message, { file });
}

/** @throws InputError for a name that no action has */
function crashesOf({ engine }: OpenedEngine, names: readonly string[] | undefined): FoundValence['isCrash'] {
  const actions = engine.actions.map(({ name }) => name);
  const unknown = names?.find((name) => !actions.includes(name));
  if (unknown !== undefined)
    throw new InputError('crash', `there is no action ${unknown}: there are ${actions.join(', ')}`);
  const crashes: readonly string[] = names ?? usual.crashes;
  return ({ action }) => crashes.includes(action);
}

/** @throws InputError if a step takes a decision back: then it was none */
function refuseTakenBack(graph: StateGraph, made: FoundValence['made'], decided: string): void {
  for (let state = 0; state < graph.size; state++) {
    const before = made(state);
    if (before === 0) continue;
    for (let step = graph.offsets[state] as number; step < (graph.offsets[state + 1] as number); step++) {
      if ((before & ~made(graph.targets[step] as number)) === 0) continue;
      const label = graph.labels[graph.stepLabels[step] as number]?.key;
      const message = `${decided} must be the set of all decisions made so far, and the step ${label} takes one out of it`;
      throw new InputError('decided', message);
    }
  }
}

/** Numbers the decisions, and for each value of the definition has their bits. */
export function bitsOfDecisions(
  name: string,
  texts: readonly string[],
): { readonly decisions: readonly string[]; readonly masks: readonly number[] } {
  const decisions: string[] = [];
  const masks = texts.map((text) => {
    const value = parseValue(text);
    if (!(value instanceof TlaSet))
      throw new InputError(
        'decided',
        `${name} must be the set of the decisions made so far. It can be ${text}`,
      );
    return value.keys.reduce((bits, decision) => {
      const known = decisions.indexOf(decision);
      return bits | (1 << (known < 0 ? decisions.push(decision) - 1 : known));
    }, 0);
  });
  if (decisions.length <= mostDecisions) return { decisions, masks };
  const message = `${name} has ${decisions.length} different decisions, and at most ${mostDecisions} can be told apart: use a cfg file with fewer values`;
  throw new InputError('decided', message);
}

/**
 * Finds the process of a step: the parameter with one of the names, or the first that is an element of one of the constants.
 *
 * @throws InputError for a name that is neither
 */
function processesOf(
  { spec, engine }: OpenedEngine,
  names: readonly string[] | undefined,
  decisions: readonly string[],
): FoundValence['processOf'] {
  const { constants = {} } = spec;
  const formals = new Map(engine.actions.map((action) => [action.name, action.formals]));
  const isFormal = (name: string): boolean => [...formals.values()].some((all) => all.includes(name));
  const unknown = names?.find((name) => !(constants[name] instanceof TlaSet || isFormal(name)));
  if (unknown !== undefined) {
    const message = `${unknown} is neither a constant of ${spec.root} that is a set, nor a parameter of an action: --process takes the sets of those who take steps, or the parameters that name them`;
    throw new InputError('process', message);
  }
  const wanted: readonly string[] = names ?? usual.processes;
  const processes = new Set(
    wanted.flatMap((name) => (constants[name] instanceof TlaSet ? constants[name].keys : [])),
  );
  const both = decisions.find((decision) => processes.has(decision));
  if (both !== undefined) {
    const message = `${both} is a process and a decision: name the parameter of the actions that is the process, such as --process n`;
    throw new InputError('process', message);
  }
  return ({ action, parameters }) => {
    const place =
      names === undefined ? -1 : (formals.get(action) ?? []).findIndex((one) => names.includes(one));
    const keys = parameters.map(key);
    return place >= 0 ? keys[place] : keys.find((one) => processes.has(one));
  };
}

/** The decisions that bits stand for. */
export function decisionsIn(decisions: readonly string[], bits: number): readonly string[] {
  return decisions.filter((_, i) => (bits & (1 << i)) !== 0);
}

/** A step from a state: its index, its label, and the state that it leads to. */
export interface Move {
  readonly step: number;
  readonly label: Label;
  readonly to: number;
}

/** The steps from a state that change it. */
export function movesOf(graph: StateGraph, state: number): readonly Move[] {
  const moves: Move[] = [];
  for (let step = graph.offsets[state] as number; step < (graph.offsets[state + 1] as number); step++) {
    const to = graph.targets[step] as number;
    if (to !== state)
      moves.push({ step, to, label: graph.labels[graph.stepLabels[step] as number] as Label });
  }
  return moves;
}

/** A way from an initial state. */
export interface Run {
  readonly start: number;
  readonly way: readonly Move[];
}

/** The shortest run with two answers. */
export function runWithTwo({ explored, made, isCrash }: FoundValence): Run | undefined {
  const { graph } = explored;
  const isSecond = (state: number): boolean => (made(state) & (made(state) - 1)) !== 0;
  return wayTo(graph, graph.initial, (label) => !isCrash(label), isSecond);
}

/** The shortest way from one of some states to one that is wanted, over steps that may be taken. */
export function wayTo(
  graph: StateGraph,
  from: readonly number[],
  mayTake: (label: Label) => boolean,
  isWanted: (state: number) => boolean,
): Run | undefined {
  const ways = new Map<number, { readonly before: number; readonly move: Move } | undefined>(
    from.map((state) => [state, undefined]),
  );
  for (const state of ways.keys()) {
    if (isWanted(state)) {
      const way: Move[] = [];
      let start = state;
      for (let at = ways.get(state); at !== undefined; at = ways.get(at.before)) {
        way.unshift(at.move);
        start = at.before;
      }
      return { start, way };
    }
    for (const move of movesOf(graph, state)) {
      if (mayTake(move.label) && !ways.has(move.to)) ways.set(move.to, { before: state, move });
    }
  }
  return undefined;
}
