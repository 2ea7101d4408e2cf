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
import { type Config, key, parseConfig, SynodError, TlaSet, type TlaValue } from '@synod/tla';
import { actionSentence } from './action-words.js';
import type {
  Choice,
  FoundRun,
  ModelSource,
  Moment,
  OpenedModel,
  ReachNode,
  Refusal,
  StateText,
} from './page-types.js';

/** So many states are looked at to learn which steps the model takes at all, and so many for what can be decided and how it fails. */
const [fewStates, manyStates] = [2000, 20_000];

/** So many steps that are not allowed are explained, and so many that are allowed are listed. */
const [mostRefused, mostChoices] = [60, 200];

/** So many states stand below each other in the picture of what can be decided. */
const mostInColumn = 30;

/** The states that a search has found, in its order. */
interface Found {
  /** Every step to a state: from where, and its label. The first one is on a shortest way there. */
  readonly steps: ReadonlyMap<number, readonly { readonly from: number; readonly label: Label }[]>;
  readonly isWhole: boolean;
}

/** A compiled model, whose states are found as somebody steps through them. */
export class ModelSession {
  readonly #modules: Modules;
  readonly #model: CompiledModel;
  readonly #text: Evaluator;
  readonly #states: Int32Array[] = [];
  readonly #numbers = new Map<string, number>();
  readonly #found = new Map<number, Found>();
  #decided: ReadonlyMap<number, ReadonlySet<string>> | undefined;

  private constructor(modules: Modules, root: string, config: Config) {
    this.#modules = modules;
    this.#model = compileModel({ modules, root, config, labels: true });
    this.#text = evaluator(modules, root, config.constants, config);
  }

  /** @throws InputError for what the compiler does not take */
  static async open({ root, files, cfg }: ModelSource): Promise<ModelSession> {
    const modules = await loadModules(root, (name) => {
      const file = `${name}.tla`;
      const text = files[file];
      return Promise.resolve(text === undefined ? undefined : { text, file });
    });
    return new ModelSession(modules, root, parseConfig(cfg, `${root}.cfg`));
  }

  get opened(): OpenedModel {
    const { engine, warnings } = this.#model;
    const initial = new Set<number>();
    engine.init(() => {
      if (this.#isWithin() && initial.size < mostChoices) initial.add(this.#add());
    });
    const choices = Array.from(initial, (to): Choice => ({ label: '', to, state: this.textOf(to) }));
    return { name: engine.name, variables: engine.variables, initial: choices, warnings };
  }

  /** The steps that may come after a state, and the invariants that are false in it. */
  moment(at: number): Moment {
    const steps = this.#stepsFrom(at).slice(0, mostChoices);
    const next = steps.map(({ label, to }, index): Choice => {
      const place = steps.slice(0, index).filter((one) => one.label.key === label.key).length;
      const says = actionSentence(this.#modules, label);
      const words = says === undefined ? {} : { says };
      return { label: label.key, to, state: this.textOf(to), ...words, ...(place === 0 ? {} : { place }) };
    });
    const words = this.#words(at);
    const broken = this.#model.engine.invariants.filter(({ holds }) => !holds(words, 0));
    return {
      next,
      broken: broken.map(({ name }) => {
        const { conjuncts } = this.#text.explainValue(name, this.#valuesOf(at));
        return { label: name, conditions: shownConjuncts(conjuncts) };
      }),
    };
  }

  /** Why steps that the model takes elsewhere are none from this state. */
  refused(from: number): readonly Refusal[] {
    const possible = new Set(this.#stepsFrom(from).map(({ label }) => label.key));
    const labels = new Map<string, Label>();
    for (const steps of this.#all(fewStates).steps.values())
      for (const { label } of steps) labels.set(label.key, label);
    const refused = [...labels.values()].filter((label) => !possible.has(label.key));
    return refused
      .toSorted((one, other) => (one.key < other.key ? -1 : 1))
      .slice(0, mostRefused)
      .map((label): Refusal => {
        const says = actionSentence(this.#modules, label);
        const conditions = this.#why(label, from);
        return { label: label.key, conditions, ...(says === undefined ? {} : { says }) };
      });
  }

  /**
   * The values that can still be decided after each of these states: those of `answers`, or of `chosen`. Undefined where the specification has
   * neither, or too many states.
   */
  decidable(states: readonly number[]): readonly (readonly string[])[] | undefined {
    const { isWhole, steps } = this.#all();
    const decided =
      this.#decidedIn(0) === undefined || !isWhole ? undefined : (this.#decided ??= this.#spread(steps));
    return decided && states.map((state) => [...(decided.get(state) ?? [])].toSorted());
  }

  /** A state, the states that come next, and those after them, each with what can still be decided; undefined as for `decidable`. */
  reach(start: number): readonly (readonly ReachNode[])[] | undefined {
    const may = (state: number): readonly string[] => this.decidable([state])?.[0] ?? [];
    if (this.decidable([start]) === undefined) return undefined;
    const levels: ReachNode[][] = [[{ to: start, from: [], labels: [], may: may(start) }]];
    const seen = new Set([start]);
    for (let ahead = 0; ahead < 3; ahead++) {
      const level = new Map<number, { from: number[]; labels: readonly string[] }>();
      for (const node of levels.at(-1) ?? []) {
        for (const { label, to } of this.#stepsFrom(node.to)) {
          const known = level.get(to);
          if (known !== undefined) known.from.push(node.to);
          else if (!seen.has(to) && level.size < mostInColumn)
            level.set(to, { from: [node.to], labels: [...node.labels, this.#nameOf(node.to, label, to)] });
        }
      }
      if (level.size === 0) break;
      for (const to of level.keys()) seen.add(to);
      levels.push(Array.from(level, ([to, found]) => ({ to, ...found, may: may(to) })));
    }
    return levels;
  }

  /** Looks for a shortest run to a state where an invariant is false, or from which nothing can be decided any more. */
  failure(): FoundRun {
    const { steps, isWhole } = this.#all();
    const { invariants } = this.#model.engine;
    const searched = { states: steps.size, isWhole };
    for (const state of steps.keys()) {
      const broken = invariants.find(({ holds }) => !holds(this.#words(state), 0));
      if (broken !== undefined)
        return { ...searched, ends: `${broken.name} is false`, labels: this.#labelsTo(state) };
    }
    const stuck = [...steps.keys()].find((state) => this.decidable([state])?.[0]?.length === 0);
    const ends = 'Nothing can be decided any more, whatever happens next,';
    return stuck === undefined ? searched : { ...searched, ends, labels: this.#labelsTo(stuck) };
  }

  /** The values of a state as text. */
  textOf(number: number): StateText {
    return Object.fromEntries(
      Object.entries(this.#valuesOf(number)).map(([name, value]) => [name, key(value)]),
    );
  }

  #why({ action, parameters }: Label, from: number): Refusal['conditions'] {
    try {
      const { holds, conjuncts } = this.#text.explainGuards(action, parameters, this.#valuesOf(from));
      return holds ? [] : shownConjuncts(conjuncts);
    } catch (error) {
      if (error instanceof SynodError) return [];
      throw error;
    }
  }

  /** All states, breadth first, as far as there are not too many. */
  #all(most: number = manyStates): Found {
    const known = this.#found.get(most);
    if (known !== undefined) return known;
    const steps = new Map<number, { from: number; label: Label }[]>(
      this.opened.initial.map(({ to }) => [to, []]),
    );
    for (const state of steps.keys()) {
      for (const { label, to } of this.#stepsFrom(state)) {
        const ways = steps.get(to);
        if (ways !== undefined) ways.push({ from: state, label });
        else if (steps.size < most) steps.set(to, [{ from: state, label }]);
      }
    }
    const found = { steps, isWhole: steps.size < most };
    this.#found.set(most, found);
    return found;
  }

  #labelsTo(state: number): readonly string[] {
    const labels: string[] = [];
    for (let at = state; ; ) {
      const [first] = this.#all().steps.get(at) ?? [];
      if (first === undefined || first.from === at) return [String(at), ...labels];
      labels.unshift(this.#nameOf(first.from, first.label, at));
      at = first.from;
    }
  }

  /** The label of a step; where several steps have it, with its place among them. */
  #nameOf(from: number, { key: name }: Label, to: number): string {
    const place = this.#stepsFrom(from)
      .filter(({ label }) => label.key === name)
      .findIndex((one) => one.to === to);
    return place === 0 ? name : `${name}~${place}`;
  }

  /** The values that are decided in a state, as the specification says it; undefined if it does not. */
  #decidedIn(state: number): readonly string[] | undefined {
    const { engine } = this.#model;
    const values = this.#valuesOf(state);
    const operator = engine.operator('chosen') ?? engine.operator('V!chosen');
    const value = values['answers'] ?? values['chosen'] ?? operator?.value(this.#words(state), 0, []);
    return value instanceof TlaSet ? value.elements.map((one) => key(one)) : undefined;
  }

  /** For every state the values that are decided in states that can be reached: from the ends back to the beginning. */
  #spread(steps: Found['steps']): ReadonlyMap<number, ReadonlySet<string>> {
    const all = new Map(Array.from(steps.keys(), (state) => [state, new Set(this.#decidedIn(state))]));
    const changed = new Set([...all.keys()].toReversed());
    for (const state of changed) {
      changed.delete(state);
      const own = all.get(state) as ReadonlySet<string>;
      for (const { from } of steps.get(state) ?? []) {
        const before = all.get(from) as Set<string>;
        const { size } = before;
        for (const value of own) before.add(value);
        if (before.size > size) changed.add(from);
      }
    }
    return all;
  }

  /** The steps from a state, each once; steps that change nothing stand last. */
  #stepsFrom(from: number): readonly { readonly label: Label; readonly to: number }[] {
    const { engine } = this.#model;
    const found = new Map<string, { readonly label: Label; readonly to: number }>();
    const words = this.#words(from);
    engine.next(words, 0, (number) => {
      const { successor, actionConstraints } = engine;
      if (!actionConstraints.every(({ holds }) => holds(words, 0, successor, 0)) || !this.#isWithin()) return;
      const [label, to] = [engine.label(number), this.#add()];
      found.set(`${label.key} ${to}`, { label, to });
    });
    return [...found.values()].toSorted((one, other) => Number(one.to === from) - Number(other.to === from));
  }

  #isWithin(): boolean {
    const { constraints, successor } = this.#model.engine;
    return constraints.every(({ holds }) => holds(successor, 0));
  }

  /** The number of the state that the engine has just found. */
  #add(): number {
    const { successor, width } = this.#model.engine;
    const words = successor.slice(0, width);
    const name = words.join();
    const known = this.#numbers.get(name) ?? this.#states.push(words) - 1;
    this.#numbers.set(name, known);
    return known;
  }

  #words(number: number): Int32Array {
    const words = this.#states[number];
    if (words === undefined) throw new RangeError(`there is no state ${number}`);
    return words;
  }

  #valuesOf(number: number): { readonly [variable: string]: TlaValue } {
    const { engine } = this.#model;
    const values = engine.decode(this.#words(number), 0);
    return Object.fromEntries(engine.variables.map((name, index) => [name, values[index] as TlaValue]));
  }
}
