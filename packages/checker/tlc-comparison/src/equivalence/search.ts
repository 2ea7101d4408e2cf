// Explores a program's own state graph breadth first, by sending every event in every state.
import { IntList } from '@synod/spec';
import type { NativeEvent } from '@synod/state-space/internal';
import { eventLines, ProgramStates } from '@synod/state-space/node/internal';
import { InputError } from '@synod/tla';
import type { ProjectedGraph } from '../compare-graphs.js';
import type { EquivalenceOptions } from './program.js';
import type { Reference } from './reference.js';
import { type Observed, ProgramError, type ProgramRunner } from './runner.js';
import { ViewIndex } from './view-index.js';

/** This many calls are made twice, to detect nondeterminism. After them, only those that find a new state are. */
const repeatedCalls = 20_000;

export class ProgramSearch {
  /** The program's states, in order of discovery. */
  readonly states: unknown[] = [];
  readonly found: ProgramStates<Observed>;
  readonly index: ViewIndex;
  /** The error with which the program ended the search. An earlier difference may be its cause. */
  failure: InputError | undefined;

  readonly #reference: Reference;
  readonly #runner: ProgramRunner;
  #calls = 0;
  readonly #initial: number[] = [];
  // By state.
  readonly #offsets = new IntList();
  // By transition.
  readonly #stepLabels = new IntList();
  readonly #targets = new IntList();

  constructor(reference: Reference, runner: ProgramRunner, { limit, variants }: EquivalenceOptions) {
    this.#reference = reference;
    this.#runner = runner;
    this.index = new ViewIndex(reference, runner.interner);
    this.found = new ProgramStates({
      modelStates: reference.graph.size,
      events: reference.events.length,
      limit,
      variants,
      viewOf: (observed) => this.index.find(observed),
    });
  }

  /**
   * Explores until the end, the limit, a `failure`, or the first state that the model lacks.
   *
   * @throws InputError if the program is not pure, or has a state that cannot be read
   */
  run(): ProjectedGraph {
    try {
      for (const observed of this.#runner.initialStates())
        if (!this.index.isExcluded(undefined, observed.view)) this.#initial.push(this.#add(observed));
    } catch (error) {
      throw located(error, []);
    }
    let expanded = 0;
    while (!this.index.hasUnknown) {
      const next = this.found.dequeue();
      if (next === undefined) break;
      try {
        this.#expand(next.id, next.state);
      } catch (error) {
        if (!(error instanceof InputError) || error.code !== 'program-failed') throw error;
        this.failure = error;
        break;
      }
      expanded++;
    }
    return this.#projection(expanded);
  }

  /** The initial state and the events of a shortest path to a state. */
  pathTo(state: number): { readonly initial: number; readonly events: readonly NativeEvent[] } {
    const { initial, labels } = this.found.pathTo(state);
    return { initial, events: labels.map((label) => this.#reference.events[label] as NativeEvent) };
  }

  /** Repeats a step that is about to be reported, because a random result would not be reproducible. */
  assertRepeatable(state: number, event: NativeEvent): void {
    try {
      this.#runner.enter(this.#runner.observe(this.states[state]));
      const successors = this.#runner.step(event);
      for (let i = 0; i < 50; i++) this.#runner.assertRepeatable(event, successors);
    } catch (error) {
      throw located(error, [...this.pathTo(state).events, event]);
    }
  }

  #expand(from: number, current: Observed): void {
    const { events } = this.#reference;
    this.#offsets.push(this.#targets.length);
    let event: NativeEvent | undefined;
    try {
      this.#runner.enter(current);
      for (let label = 0; label < events.length; label++) {
        event = events[label] as NativeEvent;
        const known = this.states.length;
        const successors = this.#runner.step(event);
        // Most events are disabled, and a step that changes nothing need not be stored to be compared.
        if (successors.length !== 1 || successors[0]?.exact !== current.exact)
          this.#addSteps(from, label, successors);
        if (this.#calls++ < repeatedCalls || this.states.length > known)
          this.#runner.assertRepeatable(event, successors);
      }
    } catch (error) {
      throw located(error, [...this.pathTo(from).events, ...(event === undefined ? [] : [event])]);
    }
  }

  #addSteps(from: number, label: number, successors: readonly Observed[]): void {
    for (const observed of successors) {
      if (this.index.isExcluded({ from: this.found.viewAt(from), label }, observed.view)) continue;
      this.#stepLabels.push(label);
      this.#targets.push(this.#add(observed, from, label));
    }
  }

  #add(observed: Observed, parent?: number, label?: number): number {
    const id = this.found.add(observed, parent, label);
    if (id === this.states.length) this.states.push(observed.state);
    return id;
  }

  #projection(expanded: number): ProjectedGraph {
    const { labels } = this.#reference;
    const size = this.states.length;
    const views = this.found.views();
    const offsets = new Int32Array(size + 1).fill(this.#targets.length);
    offsets.set(this.#offsets.toArray());
    const graph = {
      size,
      initial: this.#initial,
      labels,
      offsets,
      stepLabels: this.#stepLabels.toArray(),
      targets: this.#targets.toArray(),
    };
    return { graph, expanded, views };
  }
}

function located(error: unknown, events: readonly NativeEvent[]): unknown {
  if (!(error instanceof ProgramError)) return error;
  const message = [error.message, ...eventLines(events)].join('\n');
  return new InputError(error.code, message, {}, error.cause === undefined ? {} : { cause: error.cause });
}
