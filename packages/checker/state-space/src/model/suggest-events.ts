// After a failure, finds out whether the program knows the model's steps by other names or with more parameters.
import { withSearchEngine } from '@synod/compiler';
import {
  type Call,
  type CallPath,
  compileLowered,
  eventsOption,
  type Naming,
  withCallPathLabels,
} from '@synod/compiler/internal';
import { type Label, labelKey, type StateGraph, shortestPaths } from '@synod/spec';
import { SynodError, type TlaValue } from '@synod/tla';
import { stepGraphOf } from '../engine/state-graph.js';
import { getOrCreate } from '../memoize.js';
import type { SpaceChecks } from '../space/state-space.js';
import { type StateValues, stateValues } from '../state-values.js';
import { type NativeEvent, nativeEvents } from '../value-layout.js';

/** A step as a program would receive it, and the state that it leads to. */
export interface TrialStep extends Label {
  readonly formals: readonly string[];
  readonly after: StateValues;
}

export function trialEvent(step: TrialStep): NativeEvent {
  return nativeEvents([step], () => step.formals)[0] as NativeEvent;
}

/** Whether a program that starts in a state takes these steps. It must not throw for the program's errors. */
export type Trial = (initial: StateValues, steps: readonly TrialStep[]) => Promise<boolean> | boolean;

/** A shortest behaviour that ends with a step of one call path, as indices into the graph's steps. */
interface Witness {
  readonly initial: number;
  readonly steps: readonly number[];
}

type Event = CallPath['event'];

type EventSource = Pick<SpaceChecks, 'modules' | 'config' | 'events'>;

const [maxStates, maxWitnessesPerPath] = [20_000, 8];

/** A suggestion must not hold up the report of a real bug. */
const maxTrialTimeMs = 10_000;

/**
 * Sends a few steps of each call path to the program, under each name on that path, and keeps the names that it follows.
 *
 * @param failed the action at which the check failed
 * @returns the option `events`; undefined unless the program follows other events than it was given
 */
export async function suggestEvents(
  checks: EventSource | undefined,
  naming: Exclude<Naming, readonly string[]>,
  failed: string,
  trial: Trial,
): Promise<readonly string[] | undefined> {
  const model = callPathModel(checks, naming);
  const hasAlternative = ({ calls, event }: CallPath): boolean =>
    event.action === failed && (calls.length > 2 || calls.some(({ choices }) => choices.length > 0));
  const graph = model?.paths.some(hasAlternative) === true ? model.explore() : undefined;
  if (model === undefined || graph === undefined) return undefined;
  const { paths } = model;
  const search = new EventSearch(graph, paths, trial);
  await search.findNames();
  await search.dropNeedlessChoices();
  const found = eventsOption(
    paths.map((path) => ({ ...path, event: search.events.get(path) ?? path.event })),
  );
  return search.isExpired || found.join() === eventsOption(paths).join() ? undefined : found;
}

/** Introduces the result of `suggestEvents`. */
export const otherEventsText =
  'The program takes steps under other names, or with other parameters, than it was sent. Pass';

function callPathModel(
  checks: EventSource | undefined,
  naming: Exclude<Naming, readonly string[]>,
): { readonly paths: readonly CallPath[]; readonly explore: () => StateGraph | undefined } | undefined {
  const plain = checks?.events?.lowered();
  if (checks?.config === undefined || plain === undefined) return undefined;
  const { modules, config } = checks;
  const unreduced = { ...plain, symmetry: undefined, view: undefined };
  const { lowered, paths } = withCallPathLabels(unreduced, config.events ?? naming);
  const explore = (): StateGraph | undefined => {
    try {
      const { engine } = compileLowered(lowered, { modules, root: plain.name, config, labels: true });
      return withSearchEngine(engine, (own) => stepGraphOf(own, { limit: maxStates })).graph;
    } catch (error) {
      // These labels evaluate arguments that the specification itself may never use.
      if (error instanceof SynodError) return undefined;
      throw error;
    }
  };
  return { paths, explore };
}

class EventSearch {
  /** The event that the program follows on each path, where there is one. */
  readonly events = new Map<CallPath, Event>();
  readonly #graph: StateGraph;
  readonly #paths: readonly CallPath[];
  readonly #trial: Trial;
  /** In breadth-first order, so that a path's first witness uses only earlier paths. */
  readonly #witnesses = new Map<CallPath, Witness[]>();
  readonly #deadline = performance.now() + maxTrialTimeMs;

  constructor(graph: StateGraph, paths: readonly CallPath[], trial: Trial) {
    this.#graph = graph;
    this.#paths = paths;
    this.#trial = trial;
    const shortest = shortestPaths(graph);
    // A program that ignores an event also follows its stuttering steps, so those are the last resort.
    for (const isStuttering of [false, true]) {
      for (const from of shortest.order) {
        for (let step = graph.offsets[from] as number; step < (graph.offsets[from + 1] as number); step++) {
          if ((graph.targets[step] === from) !== isStuttering) continue;
          const witnesses = getOrCreate(this.#witnesses, this.#pathOf(step), () => []);
          if (witnesses.length >= (isStuttering ? 1 : maxWitnessesPerPath)) continue;
          const steps = [...shortest.to(from), step];
          const first = steps[0] as number;
          const initial = graph.initial.find(
            (state) =>
              (graph.offsets[state] as number) <= first && first < (graph.offsets[state + 1] as number),
          );
          witnesses.push({ initial: initial as number, steps });
        }
      }
    }
  }

  get isExpired(): boolean {
    return performance.now() > this.#deadline;
  }

  /** Tries the current event first, then the definitions around it, and then those inside it. */
  async findNames(): Promise<void> {
    for (const [path, all] of this.#witnesses) {
      const isUsable = (step: number): boolean =>
        this.#pathOf(step) === path || this.events.has(this.#pathOf(step));
      const witnesses = all.filter(({ steps }) => steps.every(isUsable));
      let best: { readonly event?: Event; readonly count: number } = { count: 0 };
      for (const event of candidatesOf(path)) {
        if (best.count === witnesses.length) break;
        const count = await this.#countFollowed(witnesses, new Map([...this.events, [path, event]]));
        if (count > best.count) best = { event, count };
      }
      if (best.event !== undefined) this.events.set(path, best.event);
    }
  }

  async dropNeedlessChoices(): Promise<void> {
    for (const [path, { action, added }] of this.events) {
      if (added === path.event.added || added.length === 0) continue;
      const witnesses = (this.#witnesses.get(path) ?? []).filter(({ steps }) =>
        steps.every((step) => this.events.has(this.#pathOf(step))),
      );
      const count = await this.#countFollowed(witnesses, this.events);
      for (const name of added.toReversed()) {
        const event = { action, added: this.events.get(path)?.added.filter((other) => other !== name) ?? [] };
        if ((await this.#countFollowed(witnesses, new Map([...this.events, [path, event]]))) >= count)
          this.events.set(path, event);
      }
    }
  }

  async #countFollowed(witnesses: readonly Witness[], events: ReadonlyMap<CallPath, Event>): Promise<number> {
    let count = 0;
    for (const { initial, steps } of witnesses) {
      const trialSteps = steps.map((step) => this.#trialStep(step, events.get(this.#pathOf(step)) as Event));
      if (!this.isExpired && (await this.#trial(stateValues(this.#graph, initial), trialSteps))) count++;
    }
    return count;
  }

  #trialStep(step: number, { action, added }: Event): TrialStep {
    const { calls } = this.#pathOf(step);
    const index = calls.findIndex((call) => call.action === action);
    const call = calls[index] as Call;
    const values = this.#labelOf(step).parameters[index] as readonly TlaValue[];
    const formals = [...call.formals, ...added];
    const parameters = formals.map(
      (name) => values[[...call.formals, ...call.choices].indexOf(name)] as TlaValue,
    );
    const after = stateValues(this.#graph, this.#graph.targets[step] as number);
    return { action, formals, parameters, key: labelKey(action, parameters), after };
  }

  #labelOf(step: number): Label {
    return this.#graph.labels[this.#graph.stepLabels[step] as number] as Label;
  }

  #pathOf(step: number): CallPath {
    return this.#paths[Number(this.#labelOf(step).action)] as CallPath;
  }
}

function candidatesOf({ calls, event }: CallPath): readonly Event[] {
  const position = calls.findIndex(({ action }) => action === event.action);
  // The last call is Next, which is an event only if the step has no other name.
  const ordered = [...calls.slice(0, position + 1).toReversed(), ...calls.slice(position + 1, -1)];
  return ordered.flatMap(({ action, choices }) => [
    action === event.action ? event : { action, added: [] },
    ...(choices.length === 0 ? [] : [{ action, added: choices }]),
  ]);
}
