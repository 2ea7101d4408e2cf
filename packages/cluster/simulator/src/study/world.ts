// Simulates the consensus algorithms in `specs/study`, hence the prefix `Study` in the names below.
import { stateKey } from './state-key.js';

/** The nodes of an algorithm and the values that clients may propose, each in a fixed order. */
export interface StudyCluster {
  readonly nodes: readonly string[];
  readonly values: readonly string[];
  /** Dedicated leaders, if the algorithm has any. They never crash. */
  readonly leaders?: readonly string[];
}

/** What a node can read during a step, apart from its own state. */
export interface StepContext<S> {
  /** The node's own name. */
  readonly me: string;
  readonly cluster: StudyCluster;
  /** The state of another node, or undefined if that node has crashed. */
  readonly up: (node: string) => S | undefined;
  /** A logical clock that increases with each move. */
  readonly time: number;
}

/**
 * An executable version of a consensus algorithm in `specs/study`, with one handler per event. A handler returns the
 * next state, or the same state to ignore the event. A node's state only accumulates information, so a
 * message is modelled as the sender's current state, and a delayed message as a state that has not been received yet.
 */
export interface StudyProgram<S> {
  start(self: string, cluster: StudyCluster): S;
  /** A client's proposal arrives. */
  propose?(state: S, value: string, context: StepContext<S>): S;
  /** The node receives another node's state. */
  hear?(state: S, remote: S, from: string, context: StepContext<S>): S;
  /** A timeout fires. `subject` is a node, a value, or undefined. */
  timeOut?(state: S, subject: string | undefined, context: StepContext<S>): S;
  /** The results that a client can get by querying the running nodes. */
  query(up: ReadonlyMap<string, S>, cluster: StudyCluster): readonly (string | undefined)[];
}

/** The value that more than half of all nodes voted for. */
export function majority(
  votes: readonly (string | undefined)[],
  { nodes }: StudyCluster,
): string | undefined {
  return votes.find(
    (vote) => vote !== undefined && 2 * votes.filter((other) => other === vote).length > nodes.length,
  );
}

/** A deterministic choice that all nodes share: the first candidate in the cluster's order of values. */
export function firstValue(
  { values }: StudyCluster,
  candidates: readonly (string | undefined)[],
): string | undefined {
  return values.find((value) => candidates.includes(value));
}

/** An event in a run, named after the action in the algorithm's specification. `Hear` is the receipt of a message. */
export interface StudyMove {
  readonly type: 'Propose' | 'Hear' | 'TimeOut' | 'Query' | 'Crash';
  /** The affected node. For a query, the result. */
  readonly to: string;
  /** The proposed value, the sending node, or the subject of the timeout. */
  readonly of?: string | undefined;
}

/** The global state of a run. */
export interface StudyWorld<S = unknown> {
  readonly states: ReadonlyMap<string, S>;
  readonly crashed: readonly string[];
  readonly proposed: readonly string[];
  /** The values that clients have received. */
  readonly answers: readonly string[];
  readonly time: number;
}

/** An algorithm and the cluster that it runs on. */
export interface StudySystem<S = unknown> {
  readonly program: StudyProgram<S>;
  readonly cluster: StudyCluster;
  /** The maximum number of crashes. */
  readonly faults: number;
}

/** The initial state: the clients have selected their proposals, and no node has received any. */
export function initialStudyState<S>(
  { program, cluster }: StudySystem<S>,
  proposed: readonly string[],
): StudyWorld<S> {
  const all = [...cluster.nodes, ...(cluster.leaders ?? [])];
  const states = new Map(all.map((node) => [node, program.start(node, cluster)]));
  return { states, crashed: [], proposed, answers: [], time: 0 };
}

/** The distinct results that a client can get in this state. */
export function queryResults<S>(
  { program, cluster }: StudySystem<S>,
  world: StudyWorld<S>,
): readonly string[] {
  const up = new Map(cluster.nodes.filter(isUp(world)).map((node) => [node, world.states.get(node) as S]));
  const results = program.query(up, cluster).filter((value): value is string => value !== undefined);
  return [...new Set(results)];
}

/** The state after a move, or undefined if the move is not enabled or changes nothing. */
export function successor<S>(
  system: StudySystem<S>,
  world: StudyWorld<S>,
  { type, to, of }: StudyMove,
): StudyWorld<S> | undefined {
  const time = world.time + 1;
  if (type === 'Query') {
    const isNew = !world.answers.includes(to) && queryResults(system, world).includes(to);
    return isNew ? { ...world, time, answers: [...world.answers, to] } : undefined;
  }
  const state = world.states.get(to);
  if (state === undefined && !world.states.has(to)) return undefined;
  if (!isUp(world)(to)) return undefined;
  if (type === 'Crash') {
    const mayCrash = world.crashed.length < system.faults && system.cluster.nodes.includes(to);
    return mayCrash ? { ...world, time, crashed: [...world.crashed, to] } : undefined;
  }
  const next = stateAfter(system, world, state as S, { type, to, of });
  if (next === state || stateKey(next) === stateKey(state)) return undefined;
  return { ...world, time, states: new Map(world.states).set(to, next) };
}

function stateAfter<S>(
  { program, cluster }: StudySystem<S>,
  world: StudyWorld<S>,
  state: S,
  { type, to, of }: StudyMove,
): S {
  const context = {
    me: to,
    cluster,
    time: world.time + 1,
    up: (node: string) => (isUp(world)(node) ? world.states.get(node) : undefined),
  };
  if (type === 'Propose' && of !== undefined && world.proposed.includes(of))
    return program.propose?.(state, of, context) ?? state;
  if (type === 'Hear' && of !== undefined && of !== to && world.states.has(of))
    return program.hear?.(state, world.states.get(of) as S, of, context) ?? state;
  if (type === 'TimeOut') return program.timeOut?.(state, of, context) ?? state;
  return state;
}

function isUp({ crashed }: Pick<StudyWorld, 'crashed'>): (node: string) => boolean {
  return (node) => !crashed.includes(node);
}

/** The enabled moves that change the state. */
export function enabledMoves<S>(system: StudySystem<S>, world: StudyWorld<S>): readonly StudyMove[] {
  const { nodes, values, leaders = [] } = system.cluster;
  const all = [...nodes, ...leaders];
  const moves: readonly StudyMove[] = [
    ...all.flatMap((to): readonly StudyMove[] => [
      ...world.proposed.map((of) => ({ type: 'Propose' as const, to, of })),
      ...all.map((of) => ({ type: 'Hear' as const, to, of })),
      // If the program ignores the timeout's subject, list the timeout only once.
      ...timeoutMoves(system, world, to),
      { type: 'Crash', to },
    ]),
    ...values.map((to) => ({ type: 'Query' as const, to })),
  ];
  return moves.filter((move) => successor(system, world, move) !== undefined);
}

function timeoutMoves<S>(system: StudySystem<S>, world: StudyWorld<S>, to: string): readonly StudyMove[] {
  const withoutSubject: StudyMove = { type: 'TimeOut', to };
  if (successor(system, world, withoutSubject) !== undefined) return [withoutSubject];
  return [...system.cluster.nodes, ...world.proposed].map((of) => ({ type: 'TimeOut', to, of }));
}

/**
 * The moves that correspond to a specification's action. Paxos has its own action names; its Phase1b is two moves, the
 * request and the response.
 */
export function studyMovesOf(action: string, [to = '', of]: readonly string[]): readonly StudyMove[] {
  switch (action) {
    case 'Phase1a':
      return [{ type: 'TimeOut', to }];
    case 'Phase1b':
      return [
        { type: 'Hear', to, of },
        { type: 'Hear', to: of ?? '', of: to },
      ];
    case 'Phase2b':
      return [{ type: 'Hear', to, of }];
    default:
      return [{ type: action as StudyMove['type'], to, of }];
  }
}
