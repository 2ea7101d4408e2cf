/** The machines of an algorithm, and the values that clients may propose, both in a fixed order. */
export interface StudyCluster {
  readonly nodes: readonly string[];
  readonly values: readonly string[];
  /** Those who only lead, where the algorithm has such: they do not crash. */
  readonly leaders?: readonly string[];
}

/** The things that a step of a node may look at besides the node's own state. */
export interface StepContext<S> {
  readonly me: string;
  readonly cluster: StudyCluster;
  /** The state of another node if that is up; undefined if it has crashed. */
  readonly up: (node: string) => S | undefined;
  /** Grows with each move. */
  readonly time: number;
}

/**
 * An algorithm of the study as a program: one function for each thing that can happen to a node. Each returns the next state, or
 * the same one if the node ignores it. What a node has said it does not take back, so its news is its state: a late message is
 * news that has not been heard yet.
 */
export interface StudyProgram<S> {
  start(me: string, cluster: StudyCluster): S;
  /** A client's proposal arrives. */
  propose?(state: S, value: string, around: StepContext<S>): S;
  /** News of another node arrives. */
  hear?(state: S, news: S, from: string, around: StepContext<S>): S;
  /** Nothing has happened for a long time. What it is about is a node or a value, or nothing. */
  timeOut?(state: S, about: string | undefined, around: StepContext<S>): S;
  /** The answers that a client can get who asks the nodes that are up. */
  query(up: ReadonlyMap<string, S>, cluster: StudyCluster): readonly (string | undefined)[];
}

/** The value with more than half of all nodes behind it. */
export function majority(
  votes: readonly (string | undefined)[],
  { nodes }: StudyCluster,
): string | undefined {
  return votes.find(
    (vote) => vote !== undefined && 2 * votes.filter((other) => other === vote).length > nodes.length,
  );
}

/** A fixed rule that all nodes know: the first of these values. */
export function first({ values }: StudyCluster, among: readonly (string | undefined)[]): string | undefined {
  return values.find((value) => among.includes(value));
}

/** The things that happen in a run of the study, named as the steps of its specifications. */
export interface StudyMove {
  readonly type: 'Propose' | 'Hear' | 'TimeOut' | 'Query' | 'Crash';
  /** The node that it happens to; of a query, the answer. */
  readonly to: string;
  /** The value that is proposed, the node that is heard, or what the time-out is about. */
  readonly of?: string | undefined;
}

/** The joint state of a run. */
export interface StudyWorld<S = unknown> {
  readonly states: ReadonlyMap<string, S>;
  readonly crashed: readonly string[];
  readonly proposed: readonly string[];
  /** The values that clients were told. */
  readonly answers: readonly string[];
  readonly time: number;
}

/** A program, with the machines that it runs on. */
export interface StudySystem<S = unknown> {
  readonly program: StudyProgram<S>;
  readonly cluster: StudyCluster;
  /** How many nodes may crash. */
  readonly faults: number;
}

/** The beginning: clients have made up their minds, and no node has heard of it. */
export function openStudy<S>(
  { program, cluster }: StudySystem<S>,
  proposed: readonly string[],
): StudyWorld<S> {
  const all = [...cluster.nodes, ...(cluster.leaders ?? [])];
  const states = new Map(all.map((node) => [node, program.start(node, cluster)]));
  return { states, crashed: [], proposed, answers: [], time: 0 };
}

/** The answers that a client can get now, each once. */
export function answersIn<S>({ program, cluster }: StudySystem<S>, world: StudyWorld<S>): readonly string[] {
  const up = new Map(cluster.nodes.filter(isUp(world)).map((node) => [node, world.states.get(node) as S]));
  const found = program.query(up, cluster).filter((value): value is string => value !== undefined);
  return [...new Set(found)];
}

/** The world after a move; undefined if the move is impossible, or changes nothing. */
export function moved<S>(
  system: StudySystem<S>,
  world: StudyWorld<S>,
  { type, to, of }: StudyMove,
): StudyWorld<S> | undefined {
  const time = world.time + 1;
  if (type === 'Query') {
    const isNew = !world.answers.includes(to) && answersIn(system, world).includes(to);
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
  if (JSON.stringify(next) === JSON.stringify(state)) return undefined;
  return { ...world, time, states: new Map(world.states).set(to, next) };
}

function stateAfter<S>(
  { program, cluster }: StudySystem<S>,
  world: StudyWorld<S>,
  state: S,
  { type, to, of }: StudyMove,
): S {
  const around = {
    me: to,
    cluster,
    time: world.time + 1,
    up: (node: string) => (isUp(world)(node) ? world.states.get(node) : undefined),
  };
  if (type === 'Propose' && of !== undefined && world.proposed.includes(of))
    return program.propose?.(state, of, around) ?? state;
  if (type === 'Hear' && of !== undefined && of !== to && world.states.has(of))
    return program.hear?.(state, world.states.get(of) as S, of, around) ?? state;
  if (type === 'TimeOut') return program.timeOut?.(state, of, around) ?? state;
  return state;
}

function isUp({ crashed }: Pick<StudyWorld, 'crashed'>): (node: string) => boolean {
  return (node) => !crashed.includes(node);
}

/** The moves that change something. */
export function movesFrom<S>(system: StudySystem<S>, world: StudyWorld<S>): readonly StudyMove[] {
  const { nodes, values, leaders = [] } = system.cluster;
  const all = [...nodes, ...leaders];
  const moves: readonly StudyMove[] = [
    ...all.flatMap((to): readonly StudyMove[] => [
      ...world.proposed.map((of) => ({ type: 'Propose' as const, to, of })),
      ...all.map((of) => ({ type: 'Hear' as const, to, of })),
      // A time-out is about nothing, a node, or a value; a program that does not care what it is about has it once.
      ...timeOuts(system, world, to),
      { type: 'Crash', to },
    ]),
    ...values.map((to) => ({ type: 'Query' as const, to })),
  ];
  return moves.filter((move) => moved(system, world, move) !== undefined);
}

function timeOuts<S>(system: StudySystem<S>, world: StudyWorld<S>, to: string): readonly StudyMove[] {
  const alone: StudyMove = { type: 'TimeOut', to };
  if (moved(system, world, alone) !== undefined) return [alone];
  return [...system.cluster.nodes, ...world.proposed].map((of) => ({ type: 'TimeOut', to, of }));
}

/**
 * The moves that a step of a specification stands for. Paxos has names of its own: with its first phase, a node hears a proposer,
 * and the proposer hears the node's answer.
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
