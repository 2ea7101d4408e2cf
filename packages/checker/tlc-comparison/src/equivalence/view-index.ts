// Finds the state of the model that a program's view denotes.
import { forEachSuccessor } from '@synod/compiler/internal';
import { GraphBuilder } from '@synod/spec';
import { getOrCreate, namedValues, stateValues, ValueLayout } from '@synod/state-space/internal';
import type { Part, StateInterner } from '@synod/state-space/node/internal';
import { key, type TlaValue } from '@synod/tla';
import { assertUnambiguous, type Reference } from './reference.js';
import type { Observed } from './runner.js';

export class ViewIndex {
  /** The layout of a state, as a record of its variables. */
  readonly layout: ValueLayout = new ValueLayout();
  readonly #reference: Reference;
  readonly #interner: StateInterner;
  /** The model's states with their IDs. Unlike the engine, it can look up values of any type. */
  readonly #states: GraphBuilder;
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
      if (this.#states.state(graph.values(state)) !== state)
        throw new Error('two states have the same values');
      for (const [i, value] of this.#states.values(state).entries()) layouts[i]?.add(value);
    }
    assertUnambiguous(this.layout);
    // A wrong state may have a model value that no state of the model has.
    this.layout.at('$constants').add(reference.spec.config.constants);
  }

  get hasUnknown(): boolean {
    return this.#unknown.length > 0;
  }

  /** The ID of a view in the model's graph, or a new, larger ID. */
  find({ view, viewRoot }: Observed): number {
    const { variables, size } = this.#reference.graph;
    const isRecord =
      viewRoot?.kind.identity === 'object' && Object.keys(viewRoot.value).length === variables.length;
    const id = isRecord
      ? this.#states.find(variables.map((name, i) => this.#valueId(viewRoot, name, i)))
      : -1;
    return id >= 0 ? id : size + this.#unknown.push(this.layout.fromNative(view)) - 1;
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
  isExcluded(step: { readonly from: number; readonly label: number } | undefined, view: unknown): boolean {
    const { engine, labels } = this.#reference;
    if (engine.constraints.length + engine.actionConstraints.length === 0) return false;
    if (this.#excluded === undefined || this.#excluded.from !== step?.from)
      this.#excluded = { from: step?.from, targets: this.#excludedTargets(step?.from) };
    const label = step && labels[step.label];
    return this.#excluded.targets.get(label?.key ?? '')?.has(key(this.layout.fromNative(view))) === true;
  }

  #excludedTargets(from: number | undefined): Map<string, Set<string>> {
    const { engine, graph } = this.#reference;
    if (from !== undefined) engine.encode(graph.values(from));
    const words = from === undefined ? undefined : engine.successor.slice(0, engine.width);
    const targets = new Map<string, Set<string>>();
    forEachSuccessor(engine, words, (label, excludedBy) => {
      if (excludedBy === undefined) return;
      const target = namedValues(graph.variables, engine.decode(engine.successor, 0));
      this.layout.add(target);
      const name = from === undefined ? '' : engine.label(label).key;
      getOrCreate(targets, name, () => new Set<string>()).add(key(target));
    });
    return targets;
  }

  #valueId(view: Part, name: string, variable: number): number {
    const content = this.#interner.contentOfField(view, name);
    if (content === undefined) return -1;
    return getOrCreate(this.#valueIds[variable] as Map<number, number>, content, () =>
      this.#states.component(variable, this.layout.at(name).fromNative(Reflect.get(view.value, name))),
    );
  }
}
