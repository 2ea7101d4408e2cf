// Finds the state of the model that a program's view denotes.
import { GraphBuilder, type Label } from '@synod/spec';
import { stateValues, ValueLayout } from '@synod/state-space/internal';
import type { Part, StateInterner } from '@synod/state-space/node/internal';
import { key, type TlaValue } from '@synod/tla';
import { targetsOf } from '../compare-graphs.js';
import { assertUnambiguous, excludedSteps, type Reference } from './reference.js';
import type { Observed } from './runner.js';

/** An event in a node of the graph. */
export interface Attempt {
  readonly from: number;
  readonly label: number;
}

export class ViewIndex {
  /** The layout of a state, as a record of its variables. */
  readonly layout: ValueLayout = new ValueLayout();
  readonly #reference: Reference;
  readonly #interner: StateInterner;
  /** The model's views. Unlike the engine, it can look up values of any type. */
  readonly #states: GraphBuilder;
  /** By ID in `#states`, the first node with that view. */
  readonly #nodes: number[] = [];
  /** For each variable, the model's ID of a value by the interner's. States share most of their values. */
  readonly #valueIds: readonly Map<number, number>[];
  /** The views that the model lacks. Their IDs follow those of the model. */
  readonly #unknown: TlaValue[] = [];
  /** The steps that constraints exclude from the last state asked about: the targets' keys, by label. */
  #excluded: { readonly from: number | undefined; readonly targets: Map<string, Set<string>> } | undefined;

  constructor(reference: Reference, interner: StateInterner) {
    const { graph } = reference;
    this.#reference = reference;
    this.#interner = interner;
    this.#states = new GraphBuilder(graph.name, graph.variables);
    this.#valueIds = graph.variables.map(() => new Map<number, number>());
    const layouts = graph.variables.map((name) => this.layout.at(name));
    for (const name of graph.variables) this.layout.arguments.add(name);
    for (let state = 0; state < graph.size; state++) {
      if (graph.viewOf(state) !== state) continue;
      const id = this.#nodes.push(state) - 1;
      if (this.#states.state(graph.values(state)) !== id) throw new Error('two states have the same values');
      for (const [i, value] of this.#states.values(id).entries()) layouts[i]?.add(value);
    }
    assertUnambiguous(this.layout);
    // A wrong state may have a model value that no state of the model has.
    this.layout.at('$constants').add(reference.spec.config.constants);
  }

  get hasUnknown(): boolean {
    return this.#unknown.length > 0;
  }

  /** The first node with a view, or a new, larger ID. */
  find(observed: Observed): number {
    const { size } = this.#reference.graph;
    return this.#lookUp(observed) ?? size + this.#unknown.push(this.layout.fromNative(observed.view)) - 1;
  }

  /**
   * The node with a view that a step of the graph leads to.
   *
   * @param step undefined for an initial state
   */
  targetOf(step: Attempt | undefined, observed: Observed): number | undefined {
    const { graph, labels } = this.#reference;
    const view = this.#lookUp(observed);
    const targets = step ? targetsOf(graph, step.from, (labels[step.label] as Label).key) : graph.initial;
    return targets.find((node) => graph.viewOf(node) === view);
  }

  /** Like `targetOf`. An ignored event stays at its node, and a wrong step gets any node with its view. */
  follow(step: Attempt | undefined, observed: Observed): number {
    const node = this.targetOf(step, observed);
    if (node !== undefined) return node;
    const view = this.find(observed);
    return step !== undefined && this.#reference.graph.viewOf(step.from) === view ? step.from : view;
  }

  /** The view with an ID. It is a record of the variables, unless the program got even that wrong. */
  value(id: number): TlaValue {
    const { graph } = this.#reference;
    return id < graph.size ? stateValues(graph, id) : (this.#unknown[id - graph.size] as TlaValue);
  }

  /**
   * Whether the specification has this step, and only a constraint keeps it out of the graph. The constraint is not
   * evaluated on the program's state, because that would excuse any wrong step that happens to violate it.
   *
   * @param step undefined for an initial state
   */
  isExcluded(step: Attempt | undefined, view: unknown): boolean {
    const { engine, labels } = this.#reference;
    if (engine.constraints.length + engine.actionConstraints.length === 0) return false;
    if (this.#excluded === undefined || this.#excluded.from !== step?.from)
      this.#excluded = { from: step?.from, targets: this.#excludedTargets(step?.from) };
    const label = step && labels[step.label];
    return this.#excluded.targets.get(label?.key ?? '')?.has(key(this.layout.fromNative(view))) === true;
  }

  #excludedTargets(from: number | undefined): Map<string, Set<string>> {
    const { graph } = this.#reference;
    const targets = new Map<string, Set<string>>();
    for (const state of from === undefined ? [undefined] : graph.members(from)) {
      for (const { label, target } of excludedSteps(this.#reference, state)) {
        const view = Object.fromEntries(graph.variables.map((name) => [name, target[name] as TlaValue]));
        this.layout.add(view);
        targets.getOrInsertComputed(label, () => new Set<string>()).add(key(view));
      }
    }
    return targets;
  }

  #lookUp({ viewRoot }: Observed): number | undefined {
    const { variables } = this.#reference.graph;
    if (viewRoot?.kind.identity !== 'object' || Object.keys(viewRoot.value).length !== variables.length)
      return undefined;
    return this.#nodes[this.#states.find(variables.map((name, i) => this.#valueId(viewRoot, name, i)))];
  }

  #valueId(view: Part, name: string, variable: number): number {
    const content = this.#interner.contentOfField(view, name);
    if (content === undefined) return -1;
    return (this.#valueIds[variable] as Map<number, number>).getOrInsertComputed(content, () =>
      this.#states.component(variable, this.layout.at(name).fromNative(Reflect.get(view.value, name))),
    );
  }
}
