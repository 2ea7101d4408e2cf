import {
  type CompiledModel,
  compileModel,
  type Evaluator,
  evaluator,
  loadModules,
  type Modules,
} from '@synod/compiler';
import { shownConjuncts } from '@synod/conformance/browser';
import type { Label } from '@synod/spec';
import { type Config, key, SynodError, TlaSet, type TlaValue } from '@synod/tla';
import { actionSentence } from '../describe/action.js';
import type {
  EnabledStep,
  FalseFormula,
  ModelSource,
  OpenedModel,
  SearchResult,
  StateInfo,
  StateText,
  ValenceNode,
} from '../types.js';
import { withConfig } from './config.js';

/**
 * State limits for two searches: one that collects the action labels of the model, and one that computes valence (the
 * values that can still be decided) and looks for counterexamples.
 */
const [maxLabelSearchStates, maxSearchStates] = [2000, 20_000];

/** The maximum numbers of disabled and enabled steps that are listed for a state. */
const [maxDisabledSteps, maxEnabledSteps] = [60, 200];

/** The maximum number of states per level of the valence graph. */
const maxStatesPerLevel = 30;

/** The states that a breadth-first search has found, in discovery order. */
interface StateGraph {
  /** The incoming transitions of each state. Unless the state is initial, the first lies on a shortest path to it. */
  readonly incoming: ReadonlyMap<number, readonly { readonly from: number; readonly label: Label }[]>;
  readonly isComplete: boolean;
}

/** A compiled model whose states are computed on demand as the user steps through it. */
export class ModelSession {
  readonly #modules: Modules;
  readonly #model: CompiledModel;
  readonly #evaluator: Evaluator;
  readonly #states: Int32Array[] = [];
  readonly #ids = new Map<string, number>();
  readonly #graphs = new Map<number, StateGraph>();
  #valence: ReadonlyMap<number, ReadonlySet<string>> | undefined;

  private constructor(modules: Modules, root: string, config: Config) {
    this.#modules = modules;
    this.#model = compileModel({ modules, root, config, labels: true });
    this.#evaluator = evaluator(modules, root, config.constants, config);
  }

  /** @throws InputError if the model does not compile */
  static async open({ root, files, cfg }: ModelSource): Promise<ModelSession> {
    const modules = await loadModules(root, (name) => {
      const file = `${name}.tla`;
      const text = files[file];
      return Promise.resolve(text === undefined ? undefined : { text, file });
    });
    return withConfig(root, cfg, (config) => new ModelSession(modules, root, config));
  }

  get info(): OpenedModel {
    const { engine, warnings } = this.#model;
    const initial = new Set<number>();
    engine.init(() => {
      if (this.#satisfiesConstraints() && initial.size < maxEnabledSteps)
        initial.add(this.#internSuccessor());
    });
    const choices = Array.from(initial, (to): EnabledStep => ({ label: '', to, state: this.stateText(to) }));
    return { name: engine.name, variables: engine.variables, initial: choices, warnings };
  }

  /** Returns the enabled steps of a state and the invariants that it violates. */
  inspect(stateId: number): StateInfo {
    const steps = this.#stepsFrom(stateId).slice(0, maxEnabledSteps);
    const next = steps.map(({ label, to }, index): EnabledStep => {
      const occurrence = steps.slice(0, index).filter((step) => step.label.key === label.key).length;
      const description = actionSentence(this.#modules, label);
      const described = description === undefined ? {} : { description };
      return {
        label: label.key,
        to,
        state: this.stateText(to),
        ...described,
        ...(occurrence === 0 ? {} : { occurrence }),
      };
    });
    const words = this.#words(stateId);
    const violated = this.#model.engine.invariants.filter(({ holds }) => !holds(words, 0));
    return {
      next,
      violated: violated.map(({ name }) => {
        const { conjuncts } = this.#evaluator.explainValue(name, this.#valuesOf(stateId));
        return { label: name, conditions: shownConjuncts(conjuncts) };
      }),
    };
  }

  /**
   * Returns up to `maxDisabledSteps` steps that are disabled in this state, each with its false guards. The candidates
   * are the steps found by a search of up to `maxLabelSearchStates` states.
   */
  disabledSteps(from: number): readonly FalseFormula[] {
    const enabled = new Set(this.#stepsFrom(from).map(({ label }) => label.key));
    const labels = new Map<string, Label>();
    for (const steps of this.#explore(maxLabelSearchStates).incoming.values())
      for (const { label } of steps) labels.set(label.key, label);
    const disabledSteps = [...labels.values()].filter((label) => !enabled.has(label.key));
    return disabledSteps
      .toSorted((a, b) => a.key.localeCompare(b.key, 'en', { numeric: true }))
      .slice(0, maxDisabledSteps)
      .map((label): FalseFormula => {
        const description = actionSentence(this.#modules, label);
        const conditions = this.#falseGuards(label, from);
        return { label: label.key, conditions, ...(description === undefined ? {} : { description }) };
      });
  }

  /**
   * Returns the valence of each state: the values that are decided in the states reachable from it. Returns
   * undefined if the specification has too many states or no set of decided values (`answers` or `chosen`).
   */
  valences(states: readonly number[]): readonly (readonly string[])[] | undefined {
    const { isComplete, incoming } = this.#explore();
    const decided =
      this.#decidedIn(0) === undefined || !isComplete
        ? undefined
        : (this.#valence ??= this.#propagateValence(incoming));
    return decided && states.map((state) => [...(decided.get(state) ?? [])].toSorted());
  }

  /**
   * Returns a state and its successors up to three steps ahead, by level, each with its valence. Returns undefined in
   * the same cases as `valences`.
   */
  valenceLevels(start: number): readonly (readonly ValenceNode[])[] | undefined {
    const valence = (state: number): readonly string[] => this.valences([state])?.[0] ?? [];
    if (this.valences([start]) === undefined) return undefined;
    const levels: ValenceNode[][] = [[{ id: start, predecessors: [], labels: [], valence: valence(start) }]];
    const seen = new Set([start]);
    for (let depth = 0; depth < 3; depth++) {
      const level = new Map<number, { predecessors: number[]; labels: readonly string[] }>();
      for (const node of levels.at(-1) ?? []) {
        for (const { label, to } of this.#stepsFrom(node.id)) {
          const existing = level.get(to);
          if (existing !== undefined) existing.predecessors.push(node.id);
          else if (!seen.has(to) && level.size < maxStatesPerLevel)
            level.set(to, {
              predecessors: [node.id],
              labels: [...node.labels, this.#pathSegment(node.id, label, to)],
            });
        }
      }
      if (level.size === 0) break;
      for (const to of level.keys()) seen.add(to);
      levels.push(Array.from(level, ([id, node]) => ({ id, ...node, valence: valence(id) })));
    }
    return levels;
  }

  /** Searches for a shortest path to a state that violates an invariant, or from which no value can be decided. */
  findCounterexample(): SearchResult {
    const { incoming, isComplete } = this.#explore();
    const { invariants } = this.#model.engine;
    const searchStats = { states: incoming.size, isComplete };
    for (const state of incoming.keys()) {
      const violated = invariants.find(({ holds }) => !holds(this.#words(state), 0));
      if (violated !== undefined)
        return { ...searchStats, outcome: `${violated.name} is violated`, labels: this.#labelsTo(state) };
    }
    const stuck = [...incoming.keys()].find((state) => this.valences([state])?.[0]?.length === 0);
    const outcome = 'No value can ever be decided';
    return stuck === undefined ? searchStats : { ...searchStats, outcome, labels: this.#labelsTo(stuck) };
  }

  /** Formats the values of a state as TLA+. */
  stateText(stateId: number): StateText {
    return Object.fromEntries(
      Object.entries(this.#valuesOf(stateId)).map(([name, value]) => [name, key(value)]),
    );
  }

  #falseGuards({ action, parameters }: Label, from: number): FalseFormula['conditions'] {
    try {
      const { holds, conjuncts } = this.#evaluator.explainGuards(action, parameters, this.#valuesOf(from));
      return holds ? [] : shownConjuncts(conjuncts);
    } catch (error) {
      if (error instanceof SynodError) return [];
      throw error;
    }
  }

  /** Explores the state space breadth-first, up to `maxStates` states. */
  #explore(maxStates: number = maxSearchStates): StateGraph {
    const existing = this.#graphs.get(maxStates);
    if (existing !== undefined) return existing;
    const steps = new Map<number, { from: number; label: Label }[]>(
      this.info.initial.map(({ to }) => [to, []]),
    );
    for (const state of steps.keys()) {
      for (const { label, to } of this.#stepsFrom(state)) {
        const edges = steps.get(to);
        if (edges !== undefined) edges.push({ from: state, label });
        else if (steps.size < maxStates) steps.set(to, [{ from: state, label }]);
      }
    }
    const graph = { incoming: steps, isComplete: steps.size < maxStates };
    this.#graphs.set(maxStates, graph);
    return graph;
  }

  /** A shortest path to a state: the id of an initial state, followed by the label of each step. */
  #labelsTo(state: number): readonly string[] {
    const initial = new Set(this.info.initial.map(({ to }) => to));
    const labels: string[] = [];
    for (let current = state; ; ) {
      const [first] = this.#explore().incoming.get(current) ?? [];
      if (first === undefined || initial.has(current)) return [String(current), ...labels];
      labels.unshift(this.#pathSegment(first.from, first.label, current));
      current = first.from;
    }
  }

  /** A step's label, with a `~n` suffix if it is not the first step from that state with that label. */
  #pathSegment(from: number, { key: name }: Label, to: number): string {
    const occurrence = this.#stepsFrom(from)
      .filter(({ label }) => label.key === name)
      .findIndex((step) => step.to === to);
    return occurrence === 0 ? name : `${name}~${occurrence}`;
  }

  /** The values that are decided in a state, or undefined if the specification has no set `answers` or `chosen`. */
  #decidedIn(state: number): readonly string[] | undefined {
    const { engine } = this.#model;
    const values = this.#valuesOf(state);
    const operator = engine.operator('chosen') ?? engine.operator('V!chosen');
    const value = values['answers'] ?? values['chosen'] ?? operator?.value(this.#words(state), 0, []);
    return value instanceof TlaSet ? value.elements.map((element) => key(element)) : undefined;
  }

  /** Computes the valence of every state by propagating decided values backwards to a fixed point. */
  #propagateValence(steps: StateGraph['incoming']): ReadonlyMap<number, ReadonlySet<string>> {
    const valences = new Map(Array.from(steps.keys(), (state) => [state, new Set(this.#decidedIn(state))]));
    const worklist = new Set([...valences.keys()].toReversed());
    for (const state of worklist) {
      worklist.delete(state);
      const values = valences.get(state) as ReadonlySet<string>;
      for (const { from } of steps.get(state) ?? []) {
        const before = valences.get(from) as Set<string>;
        const { size } = before;
        for (const value of values) before.add(value);
        if (before.size > size) worklist.add(from);
      }
    }
    return valences;
  }

  /** The distinct transitions from a state, with stuttering steps last. */
  #stepsFrom(from: number): readonly { readonly label: Label; readonly to: number }[] {
    const { engine } = this.#model;
    const steps = new Map<string, { readonly label: Label; readonly to: number }>();
    const words = this.#words(from);
    engine.next(words, 0, (labelId) => {
      const { successor, actionConstraints } = engine;
      if (
        !actionConstraints.every(({ holds }) => holds(words, 0, successor, 0)) ||
        !this.#satisfiesConstraints()
      )
        return;
      const [label, to] = [engine.label(labelId), this.#internSuccessor()];
      steps.set(`${label.key} ${to}`, { label, to });
    });
    return [...steps.values()].toSorted((a, b) => Number(a.to === from) - Number(b.to === from));
  }

  #satisfiesConstraints(): boolean {
    const { constraints, successor } = this.#model.engine;
    return constraints.every(({ holds }) => holds(successor, 0));
  }

  /** Interns the successor that the engine has just computed, and returns its id. */
  #internSuccessor(): number {
    const { successor, width } = this.#model.engine;
    const words = successor.slice(0, width);
    const name = words.join();
    const existing = this.#ids.get(name) ?? this.#states.push(words) - 1;
    this.#ids.set(name, existing);
    return existing;
  }

  /** The encoded form of a state. */
  #words(stateId: number): Int32Array {
    const words = this.#states[stateId];
    if (words === undefined) throw new RangeError(`unknown state ${stateId}`);
    return words;
  }

  #valuesOf(stateId: number): { readonly [variable: string]: TlaValue } {
    const { engine } = this.#model;
    const values = engine.decode(this.#words(stateId), 0);
    return Object.fromEntries(engine.variables.map((name, index) => [name, values[index] as TlaValue]));
  }
}
