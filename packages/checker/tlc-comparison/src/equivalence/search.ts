// Explores a program's own state graph breadth first, by sending every event in every state.
import { IntList } from '@synod/spec/internal';
import { type AssertionFailure, type NativeEvent, withEvents } from '@synod/state-space/internal';
import { eventLines, type Identity, ProgramStates } from '@synod/state-space/node/internal';
import { InputError } from '@synod/tla';
import type { ProjectedGraph } from '../compare-graphs.js';
import type { EquivalenceOptions } from './program.js';
import type { Reference } from './reference.js';
import { type Observed, ProgramError, type ProgramRunner } from './runner.js';
import { type Attempt, ViewIndex } from './view-index.js';

/** This many calls are made twice, to detect nondeterminism. After them, only those that find a new state are. */
const repeatedCalls = 20_000;

/** With hidden variables, a view does not determine its node, so a state is explored once for each node that it reaches. */
interface StateAtNode extends Identity {
  readonly observed: Observed;
  readonly node: number;
}

export class ProgramSearch {
  /** The program's states, in order of discovery. */
  readonly states: unknown[] = [];
  readonly found: ProgramStates<Observed | StateAtNode>;
  readonly index: ViewIndex;
  /** The error with which the program ended the search. An earlier difference may be its cause. */
  failure: AssertionFailure | undefined;

  readonly #reference: Reference;
  readonly #runner: ProgramRunner;
  #calls = 0;
  /** With hidden variables, the contents of the program's own states. */
  readonly #contents = new Set<number>();
  /** The steps of the graph that the program takes, but that may also cross a constraint in a hidden variable. */
  readonly #unfollowed = new Set<string>();
  readonly #initial: number[] = [];
  // By state.
  readonly #offsets = new IntList();
  // By transition.
  readonly #stepLabels = new IntList();
  readonly #targets = new IntList();

  constructor(
    reference: Reference,
    runner: ProgramRunner,
    { maxStates, variants }: Pick<EquivalenceOptions, 'maxStates' | 'variants'>,
  ) {
    this.#reference = reference;
    this.#runner = runner;
    this.index = new ViewIndex(reference, runner.interner);
    this.found = new ProgramStates({
      modelStates: reference.graph.size,
      events: reference.events.length,
      limit: maxStates,
      variants,
      viewOf: (state) => ('node' in state ? state.node : this.index.find(state)),
    });
  }

  /** The number of the program's states with different contents. */
  get distinct(): number {
    return this.#reference.graph.hidden.length > 0 ? this.#contents.size : this.found.distinct;
  }

  /** Whether the program takes this step of the model's graph in a state, and the search stopped there. */
  isUnfollowed(state: number, step: number): boolean {
    const { stepLabels, targets } = this.#reference.graph;
    return this.#unfollowed.size > 0 && this.#unfollowed.has([state, stepLabels[step], targets[step]].join());
  }

  /**
   * Explores until the end, the limit, the deadline, a `failure`, or the first state that the model lacks.
   *
   * @throws InputError if the program is not pure, or has a state that cannot be read
   */
  run(expired: (() => boolean) | undefined): ProjectedGraph {
    try {
      for (const observed of this.#runner.initialStates())
        if (
          !this.index.isExcluded(undefined, observed.view) ||
          this.index.targetOf(undefined, observed) !== undefined
        )
          this.#initial.push(this.#add(observed));
    } catch (error) {
      throw located(error, []);
    }
    let expanded = 0;
    while (!this.index.hasUnknown) {
      const next = this.found.dequeue();
      if (next === undefined || expired?.() === true) break;
      try {
        this.#expand(next.id, 'node' in next.state ? next.state.observed : next.state);
      } catch (error) {
        if (!(error instanceof InputError) || error.code !== 'program-failed') throw error;
        this.failure = error as InputError & AssertionFailure;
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
    const tracked = this.#trackedLabels(from);
    let event: NativeEvent | undefined;
    try {
      this.#runner.enter(current);
      for (let label = 0; label < events.length; label++) {
        event = events[label] as NativeEvent;
        const known = this.states.length;
        const successors = this.#runner.step(event);
        if (tracked?.has(label) === true)
          this.#addSteps(from, label, successors.length === 0 ? [current] : successors);
        // Most events are disabled, and a step that changes nothing need not be stored to be compared.
        else if (successors.length !== 1 || successors[0]?.exact !== current.exact)
          this.#addSteps(from, label, successors);
        if (this.#calls++ < repeatedCalls || this.states.length > known)
          this.#runner.assertRepeatable(event, successors);
      }
    } catch (error) {
      throw located(error, [...this.pathTo(from).events, ...(event === undefined ? [] : [event])]);
    }
  }

  /** The labels with which hidden variables may change although the program does not. */
  #trackedLabels(state: number): ReadonlySet<number> | undefined {
    const { hidden, offsets, stepLabels } = this.#reference.graph;
    const node = this.found.viewAt(state);
    return hidden.length === 0 ? undefined : new Set(stepLabels.subarray(offsets[node], offsets[node + 1]));
  }

  #addSteps(from: number, label: number, successors: readonly Observed[]): void {
    const step = { from: this.found.viewAt(from), label };
    for (const observed of successors) {
      if (this.index.isExcluded(step, observed.view)) {
        const node = this.index.targetOf(step, observed);
        if (node !== undefined) this.#unfollowed.add([from, label, node].join());
        continue;
      }
      this.#stepLabels.push(label);
      this.#targets.push(this.#add(observed, from, step));
    }
  }

  #add(observed: Observed, parent?: number, step?: Attempt): number {
    const state = this.#reference.graph.hidden.length === 0 ? observed : this.#atNode(observed, step);
    const id = this.found.add(state, parent, step?.label);
    if (id === this.states.length) this.states.push(observed.state);
    return id;
  }

  #atNode(observed: Observed, step: Attempt | undefined): StateAtNode {
    const { interner } = this.#runner;
    const { content, exact, root } = observed;
    const node = this.index.follow(step, observed);
    this.#contents.add(content);
    return { observed, node, root, content: interner.pair(content, node), exact: interner.pair(exact, node) };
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
  const options = error.cause === undefined ? {} : { cause: error.cause };
  return withEvents(new InputError(error.code, message, {}, options), events);
}
