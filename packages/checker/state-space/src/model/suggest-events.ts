// After a failure, finds out whether the program knows the model's steps by other names or with more parameters.
import type { CompileOptions, Lowered } from '@synod/compiler';
import {
  type Call,
  type CallPath,
  compileLowered,
  droppedGuards,
  eventsOption,
  type Naming,
  withCallPathLabels,
  withSearchEngine,
} from '@synod/compiler/internal';
import type { Label, StateGraph } from '@synod/spec';
import { labelKey } from '@synod/spec/internal';
import { SynodError, type TlaValue } from '@synod/tla';
import { stepGraphOf } from '../engine/state-graph.js';
import type { SpaceChecks } from '../space/state-space.js';
import { type StateValues, stateValues } from '../state-values.js';
import { type NativeEvent, nativeEvents } from '../value-layout.js';
import { type Witness, witnessesOf } from './witnesses.js';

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

type Event = CallPath['event'];

type EventSource = Pick<SpaceChecks, 'modules' | 'config' | 'events'>;

const maxStates = 20_000;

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
  const plain = checks?.events?.lowered();
  if (checks?.config === undefined || plain === undefined) return undefined;
  const unreduced = { ...plain, symmetry: undefined, view: undefined };
  const { lowered, paths } = withCallPathLabels(unreduced, checks.config.events ?? naming);
  const graph = explore(lowered, { modules: checks.modules, root: plain.name, config: checks.config });
  const search = graph && new EventSearch(graph, paths, trial);
  const isDoubtful = (path: CallPath): boolean =>
    path.calls.length > 2 ||
    path.calls.some(({ choices }) => choices.length > 0) ||
    search?.isStuttering(path) === true;
  if (search === undefined || !paths.some((path) => path.event.action === failed && isDoubtful(path)))
    return undefined;
  const found = eventsOption(await search.run());
  if (search.isExpired || found.length === 0 || found.join() === eventsOption(paths).join()) return undefined;
  // The program may need a parameter for a guard, although it follows every trial without it.
  return droppedGuards(plain, found).remedy ?? found;
}

/** Introduces the result of `suggestEvents`. */
export const otherEventsText = 'The program seems to know other events than it was sent. Name them with';

function explore(lowered: Lowered, options: CompileOptions): StateGraph | undefined {
  try {
    const { engine } = compileLowered(lowered, { ...options, labels: true });
    return withSearchEngine(engine, (own) => stepGraphOf(own, { limit: maxStates })).graph;
  } catch (error) {
    // These labels evaluate arguments that the specification itself may never use.
    if (error instanceof SynodError) return undefined;
    throw error;
  }
}

class EventSearch {
  /** The event that the program follows on each path, where there is one. */
  readonly #events = new Map<CallPath, Event>();
  readonly #graph: StateGraph;
  readonly #paths: readonly CallPath[];
  readonly #trial: Trial;
  readonly #witnesses: ReadonlyMap<CallPath, readonly Witness[]>;
  readonly #deadline = performance.now() + maxTrialTimeMs;

  constructor(graph: StateGraph, paths: readonly CallPath[], trial: Trial) {
    this.#graph = graph;
    this.#paths = paths;
    this.#trial = trial;
    this.#witnesses = new Map(
      Array.from(witnessesOf(graph), ([index, witnesses]) => [paths[Number(index)] as CallPath, witnesses]),
    );
  }

  get isExpired(): boolean {
    return performance.now() > this.#deadline;
  }

  isStuttering(path: CallPath): boolean {
    return this.#witnesses.get(path)?.[0]?.isStuttering === true;
  }

  /** Returns the paths with their events. It omits one that only stutters, such as `Done`, if the program lacks it. */
  async run(): Promise<readonly CallPath[]> {
    await this.#findNames();
    // The longer witnesses pass through paths that had no event in the first round.
    await this.#findNames();
    await this.#dropNeedlessChoices();
    return this.#paths
      .filter(
        (path) =>
          this.#events.has(path) || !this.isStuttering(path) || this.#usableWitnesses(path).length === 0,
      )
      .map((path) => ({ ...path, event: this.#events.get(path) ?? path.event }));
  }

  #usableWitnesses(path: CallPath): readonly Witness[] {
    const isNamed = (step: number): boolean =>
      this.#pathOf(step) === path || this.#events.has(this.#pathOf(step));
    return this.#witnesses.get(path)?.filter(({ steps }) => steps.every(isNamed)) ?? [];
  }

  /** Tries the current event first, then the definitions around it, and then those inside it. */
  async #findNames(): Promise<void> {
    for (const path of this.#witnesses.keys()) {
      const witnesses = this.#usableWitnesses(path);
      let best: { readonly event?: Event; readonly count: number } = { count: 0 };
      for (const event of candidatesOf(path)) {
        if (best.count === witnesses.length) break;
        const count = await this.#countFollowed(witnesses, new Map([...this.#events, [path, event]]));
        if (count > best.count) best = { event, count };
      }
      if (best.event !== undefined) this.#events.set(path, best.event);
    }
  }

  async #dropNeedlessChoices(): Promise<void> {
    for (const [path, { action, added }] of this.#events) {
      if (added === path.event.added || added.length === 0) continue;
      const witnesses = this.#usableWitnesses(path);
      const count = await this.#countFollowed(witnesses, this.#events);
      for (const name of added.toReversed()) {
        const event = {
          action,
          added: this.#events.get(path)?.added.filter((other) => other !== name) ?? [],
        };
        if ((await this.#countFollowed(witnesses, new Map([...this.#events, [path, event]]))) >= count)
          this.#events.set(path, event);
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
