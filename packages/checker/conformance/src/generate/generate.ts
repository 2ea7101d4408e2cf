import { type Label, type StateGraph, shortestPaths } from '@synod/spec';
import { InputError } from '@synod/tla';
import type { SpaceBehaviour } from '../behaviour/reached.js';
import type { SpaceStep } from '../trace/space.js';
import { coverActions, coverSteps, type Plan } from './cover-actions.js';
import { cheapestFlow } from './flow.js';
import { stateNetwork } from './flow-network.js';
import { type Cover, count, countSteps, type Goal, goalOf, timesCovered, type Uncovered } from './goal.js';
import { eventsOf, type Ground, groundOf, type Route, routesOfFlow, searcher } from './routes-of-flow.js';

/**
 * Behaviours of a graph that together take each of its actions or steps, or visit each of its states: those with the
 * fewest events that there are, or with few where that is not known. The same graph gives the same behaviours.
 *
 * @throws InputError if no step can be taken, or the greatest length is not a whole number above 0
 */
export function generateBehaviours(graph: StateGraph, options: GenerateOptions): Generated {
  const { cover, maxLength = Infinity } = options;
  if (!(maxLength >= 1) || (maxLength !== Infinity && !Number.isSafeInteger(maxLength))) {
    throw new InputError(
      'max-length',
      `the greatest length is a whole number from 1 up, and not ${maxLength}`,
    );
  }
  refuseWithoutSteps(graph);
  const ground = groundOf(graph, shortestPaths(graph), maxLength);
  const goal = goalOf(cover, ground);
  const { routes, least } = planFor(cover, ground, goal);
  const short = neededOf(maxLength === Infinity ? routes : withinLength(routes, goal, ground), goal);
  const events = eventsOf(short);
  const uncovered = Array.from(timesCovered(goal, short), (times, thing) => ({ times, thing }))
    .filter(({ times }) => times === 0)
    .map(({ thing }) => goal.missing(thing));
  return {
    behaviours: behavioursOf(mostNewFirst(short, goal), graph),
    events,
    total: goal.size,
    covered: goal.size - uncovered.length,
    bound: { ...least, exact: events === least.events },
    uncovered,
  };
}

function refuseWithoutSteps({ initial, offsets, targets }: StateGraph): void {
  if (targets.length === 0) refuse('the graph has no steps');
  if (initial.length === 0) refuse('the graph has no initial states');
  if (initial.every((state) => offsets[state] === offsets[state + 1])) {
    refuse('no step begins in an initial state of the graph');
  }
}

function refuse(what: string): never {
  throw new InputError('no-steps', `nothing can be generated: ${what}`);
}

function planFor(cover: Cover, ground: Ground, goal: Goal): Plan {
  switch (cover) {
    case 'actions':
      return coverActions(ground, goal.ofStep, goal.size);
    case 'states':
      return coverStates(ground);
    case 'steps':
      return coverSteps(ground);
  }
}

/** Behaviours, of which those that take one step share it. */
function behavioursOf(routes: readonly Route[], graph: StateGraph): readonly SpaceBehaviour[] {
  const known: SpaceStep[] = [];
  const stepOf = (step: number): SpaceStep => {
    known[step] ??= {
      label: graph.labels[graph.stepLabels[step] as number] as Label,
      to: graph.targets[step] as number,
    };
    return known[step];
  };
  return routes.map(({ start, steps }) => ({ start, steps: steps.map(stepOf) }));
}

/**
 * Few events that visit every state that can be visited. The cheapest flow is a lower bound: it may go round cycles that
 * no behaviour comes by, and then the way to them is added.
 */
function coverStates(ground: Ground): Plan {
  const network = stateNetwork(ground);
  const { amounts, bought } = cheapestFlow(network);
  const times = new Int32Array(ground.usable.length);
  let [cost, begun] = [0, 0];
  network.steps.forEach((step, arc) => {
    if (step < 0) return;
    times[step] = amounts[arc] as number;
    cost += amounts[arc] as number;
  });
  const starts = new Int32Array(ground.graph.size);
  for (const state of ground.graph.initial) begun += starts[state] = bought[2 * state] as number;
  const routes = routesOfFlow(ground, times, starts);
  return { routes, least: { events: cost, ...(routes.length === begun ? { behaviours: begun } : {}) } };
}

/**
 * Routes that cover the same and are no longer than is allowed. Longer ones are cut, and what is cut off is covered by
 * new ones: a shortest way to a step of it, and from there on to whatever is next and not covered, as far as it goes.
 */
function withinLength(routes: readonly Route[], goal: Goal, ground: Ground): readonly Route[] {
  const { graph, paths, sources, longest } = ground;
  const cut = routes.map(({ start, steps }) => ({ start, steps: steps.slice(0, longest) }));
  const times = timesCovered(goal, cut);
  const search = searcher(ground, (step) => times[goal.ofStep[step] as number] === 0);
  const more: Route[] = [];
  for (const { steps } of routes) {
    for (const step of steps.slice(longest)) {
      if (times[goal.ofStep[step] as number] !== 0) continue;
      const from = sources[step] as number;
      const way = [...paths.to(from), step];
      const route = { start: paths.start(from), steps: way };
      count(goal, route, times, 1);
      for (;;) {
        const onwards = search(graph.targets[way.at(-1) as number] as number, longest - way.length);
        if (onwards === undefined) break;
        way.push(...onwards);
        countSteps(goal, onwards, times, 1);
      }
      more.push(route);
    }
  }
  return [...cut, ...more];
}

/** The routes without ends that cover nothing that is not covered otherwise, and without those that cover nothing else. */
function neededOf(routes: readonly Route[], goal: Goal): readonly Route[] {
  const times = timesCovered(goal, routes);
  const spare = (thing: number): boolean => thing < 0 || (times[thing] as number) > 1;
  const kept: Route[] = [];
  for (const route of routes) {
    count(goal, route, times, -1);
    const isNeeded = isNew(route, goal, times);
    count(goal, route, times, 1);
    if (!isNeeded) {
      count(goal, route, times, -1);
      continue;
    }
    const steps = [...route.steps];
    for (let last = steps.at(-1); last !== undefined; last = steps.at(-1)) {
      const thing = goal.ofStep[last] as number;
      if (!spare(thing)) break;
      times[thing] = (times[thing] as number) - 1;
      steps.pop();
    }
    kept.push({ start: route.start, steps });
  }
  return kept;
}

/** Whether a route covers something that has not been counted. */
function isNew({ start, steps }: Route, { ofStart, ofStep }: Goal, times: Int32Array): boolean {
  const begun = ofStart(start);
  return (begun >= 0 && times[begun] === 0) || steps.some((step) => times[ofStep[step] as number] === 0);
}

/**
 * The routes in the order in which each covers most that none before it does. What one covers that is new only becomes
 * less while others are taken, so that it is counted again only when it would be next.
 */
function mostNewFirst(routes: readonly Route[], goal: Goal): readonly Route[] {
  const times = new Int32Array(goal.size);
  const stamps = new Int32Array(goal.size).fill(-1);
  let stamp = 0;
  const fresh = ({ start, steps }: Route): number => {
    stamp++;
    let found = 0;
    const see = (thing: number): void => {
      if (thing < 0 || times[thing] !== 0 || stamps[thing] === stamp) return;
      stamps[thing] = stamp;
      found++;
    };
    see(goal.ofStart(start));
    for (const step of steps) see(goal.ofStep[step] as number);
    return found;
  };
  /** Routes by what they may cover that is new: never less than they do. */
  const lists: Route[][] = [];
  for (const route of routes.toReversed()) (lists[fresh(route)] ??= []).push(route);
  const ordered: Route[] = [];
  for (let most = lists.length - 1; most >= 0; most--) {
    const list = lists[most] ?? [];
    const later: Route[][] = [];
    for (let route = list.pop(); route !== undefined; route = list.pop()) {
      const now = fresh(route);
      if (now === most) {
        ordered.push(route);
        count(goal, route, times, 1);
      } else (later[now] ??= []).push(route);
    }
    later.forEach((moved, now) => {
      lists[now] = [...moved.toReversed(), ...(lists[now] ?? [])];
    });
  }
  return ordered;
}

/** Options for generating behaviours. */
export interface GenerateOptions {
  readonly cover: Cover;
  /** No behaviour has more steps than this. */
  readonly maxLength?: number | undefined;
}

/** Behaviours that together cover a graph, those that reach most that is new first. */
export interface Generated {
  readonly behaviours: readonly SpaceBehaviour[];
  /** How many steps they have, all together. */
  readonly events: number;
  /** How many actions, states or steps there are, and how many of them are reached. */
  readonly total: number;
  readonly covered: number;
  readonly bound: GeneratedBound;
  /** The goals that no behaviour reaches, or none that is short enough. */
  readonly uncovered: readonly Uncovered[];
}

/** A lower bound for covering the graph. */
export interface GeneratedBound {
  /** No behaviours, of whatever length, that reach what these reach have fewer steps in all. */
  readonly events: number;
  /** Nor are there fewer behaviours that have no more steps in all than `events`, where this is known. */
  readonly behaviours?: number;
  /** Whether these have no more: then nothing shorter exists. */
  readonly exact: boolean;
}
