import { type CompiledModel, compileModel, type Evaluator, evaluator, type Modules } from '@synod/compiler';
import {
  checkAssumptions,
  type EngineStates,
  engineStates,
  forEachSuccessor,
  traverseStateSpace,
} from '@synod/compiler/internal';
import { shownConjuncts } from '@synod/conformance/browser/internal';
import type { Label } from '@synod/spec';
import { key, SynodError, type TlaValue } from '@synod/tla';
import { actionSentence, nextStateFormula } from '../describe/action.js';
import { falseAssumptionText } from '../describe/check-result.js';
import { maxDisabledSteps, maxEnabledSteps } from '../limits.js';
import { parseState } from '../state/values.js';
import type {
  EnabledStep,
  FalseFormula,
  ModelSource,
  OpenedModel,
  Path,
  Problem,
  StateInfo,
  StateText,
  ValenceLevels,
  ValenceNode,
} from '../types.js';
import { ballotMarks } from './ballot-marks.js';
import { type LoadedModel, withModel } from './load.js';
import { toProblem } from './problem.js';
import { computeValence, type Valence } from './valence.js';

/** The state limit of the traversal that collects the action labels of the model. */
const maxLabelSearchStates = 2000;

/** The initial states are counted up to this number. */
const maxCountedInitialStates = 100_000;

/** The maximum number of states per level of the valence graph. */
const maxStatesPerLevel = 60;

/** A step, or an initial state if it has no label. */
interface Step {
  readonly label: Label | undefined;
  readonly to: number;
  /** The index of this step among those from the same state with the same label. */
  readonly occurrence: number;
  readonly excludedBy?: string | undefined;
}

/** Ends the generation of successors early. */
const enough = new Error('enough successors');

/** A compiled model whose states are computed on demand as the user steps through it. It gives no verdict. */
export class ModelSession {
  readonly info: OpenedModel;
  readonly #modules: Modules;
  readonly #model: CompiledModel;
  readonly #evaluator: Evaluator;
  readonly #states: EngineStates;
  readonly #values: TlaValue | undefined;
  #labels: readonly Label[] | undefined;
  #valence: Valence | 'none' | 'too-large' | undefined;

  private constructor({ modules, root, config }: LoadedModel) {
    this.#modules = modules;
    this.#model = compileModel({ modules, root, config, labels: true });
    this.#evaluator = evaluator(modules, root, config.constants, config);
    this.#states = engineStates(this.#model.engine);
    this.#values = config.constants['Value'];
    this.info = this.#describe();
  }

  /** @throws InputError if the model does not compile */
  static open(source: ModelSource): Promise<ModelSession> {
    return withModel(source, (model) => new ModelSession(model));
  }

  /** The id of any state, whether or not a step of this session has led to it. */
  idOf(text: StateText): number {
    const { engine } = this.#model;
    const state = parseState(text);
    const isComplete = engine.variables.every((name) => Object.hasOwn(state, name));
    if (!isComplete || !engine.encode(engine.variables.map((name) => state[name] as TlaValue)))
      throw new Error(`This is not a state of ${engine.name}.`);
    return this.#states.add();
  }

  /** Returns the enabled steps of a state and the invariants that it violates. */
  inspect(stateId: number): StateInfo {
    const steps: Step[] = [];
    // A violation is still shown if the successors cannot be computed.
    const error = attempt(() => this.#stepsFrom(stateId, (step) => void steps.push(step)));
    const allowed = steps.filter(({ excludedBy }) => excludedBy === undefined);
    const changing = allowed.filter(({ to }) => to !== stateId);
    const violated: FalseFormula[] = [];
    const invariantError = attempt(() => {
      for (const { name, holds } of this.#model.engine.invariants)
        if (!holds(this.#words(stateId), 0))
          violated.push({ label: name, conditions: this.#falseConjuncts(name, stateId) });
    });
    return {
      id: stateId,
      next: changing.slice(0, maxEnabledSteps).map((step) => this.#toEnabledStep(step)),
      total: changing.length,
      stuttering: allowed.length - changing.length,
      excludedBy: [...new Set(steps.flatMap(({ excludedBy }) => excludedBy ?? []))],
      violated,
      marks: ballotMarks(this.#evaluator, this.#stateText(stateId), this.#values),
      problem: invariantError ?? error,
    };
  }

  /**
   * Follows a path for as long as the specification allows its steps, whether or not they are listed or within the
   * constraints. By default it starts from the first initial state.
   *
   * @param start the state in which the path begins, which then has only labels
   */
  replay({ path, states }: Path, start?: StateText): readonly EnabledStep[] {
    const run: Step[] = start ? [{ label: undefined, to: this.idOf(start), occurrence: 0 }] : [];
    for (const [index, segment] of (path.length === 0 && !start ? [''] : path).entries()) {
      const [name = '', occurrence = '0'] = segment.split(/~(?=-?\d+$)/);
      const [from, state] = [run.at(-1)?.to, states?.[index]];
      const isWanted = (step: Step): boolean => {
        const label = unquoted(step.label?.key ?? '');
        if (state !== undefined)
          return (
            (from === undefined || name === '' || label === unquoted(name)) && this.#hasValues(step.to, state)
          );
        if (from === undefined) return String(step.to) === segment;
        return label === unquoted(name) && step.occurrence === Number(occurrence);
      };
      const found =
        from === undefined && state === undefined && !/^\d+$/.test(segment)
          ? undefined
          : this.#findStep(from, isWanted);
      if (found !== undefined) run.push(found);
      else if (from !== undefined || state !== undefined || this.info.initial[0] === undefined) break;
      else run.push({ label: undefined, to: this.info.initial[0].to, occurrence: 0 });
    }
    return run.map((step) => this.#toEnabledStep(step));
  }

  /**
   * Returns up to `maxDisabledSteps` steps that are disabled in this state, each with its false guards. The candidates
   * are the steps found by a traversal of up to `maxLabelSearchStates` states.
   */
  disabledSteps(from: number): readonly FalseFormula[] {
    const enabled = new Set<string | undefined>();
    if (attempt(() => this.#stepsFrom(from, ({ label }) => void enabled.add(label?.key))) !== undefined)
      return [];
    this.#labels ??= this.#collectLabels();
    return this.#labels
      .filter((label) => !enabled.has(label.key))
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
  valences(states: readonly number[]): { name: string; values: readonly (readonly string[])[] } | undefined {
    if (this.#valence === undefined) {
      this.#valence = 'none';
      attempt(() => {
        this.#valence = computeValence(this.#model.engine) ?? 'none';
      });
    }
    const valence = this.#valence;
    if (valence === 'none' || valence === 'too-large') return undefined;
    const values = states.map((state) => valence.of(this.#words(state)));
    return values.every((value) => value !== undefined) ? { name: valence.name, values } : undefined;
  }

  /**
   * Returns a state and its successors up to three steps ahead, by level, each with its valence. Returns undefined if
   * the specification has no set of decided values.
   */
  valenceLevels(start: number): ValenceLevels | undefined {
    const valence = (state: number): readonly string[] => this.valences([state])?.values[0] ?? [];
    if (this.valences([start]) === undefined)
      return this.#valence === 'too-large' ? { levels: [], isPartial: true } : undefined;
    let isPartial = false;
    const levels: ValenceNode[][] = [[{ id: start, predecessors: [], labels: [], valence: valence(start) }]];
    const seen = new Set([start]);
    for (let depth = 0; depth < 3; depth++) {
      const level = new Map<number, { predecessors: number[]; labels: readonly string[] }>();
      for (const node of levels.at(-1) ?? []) {
        this.#stepsFrom(node.id, ({ label, to, occurrence, excludedBy }) => {
          if (excludedBy !== undefined) return;
          const existing = level.get(to);
          const segment = `${label?.key}${occurrence === 0 ? '' : `~${occurrence}`}`;
          if (existing !== undefined) existing.predecessors.push(node.id);
          else if (seen.has(to)) return;
          else if (level.size === maxStatesPerLevel) isPartial = true;
          else level.set(to, { predecessors: [node.id], labels: [...node.labels, segment] });
        });
      }
      if (level.size === 0) break;
      for (const to of level.keys()) seen.add(to);
      levels.push(Array.from(level, ([id, node]) => ({ id, ...node, valence: valence(id) })));
    }
    return { levels, isPartial };
  }

  #describe(): OpenedModel {
    const { engine, warnings } = this.#model;
    const assumptionProblem = this.#assumptionProblem();
    const initial: Step[] = [];
    const initProblem = attempt(() =>
      this.#stepsFrom(undefined, (step) => {
        if (step.excludedBy === undefined && initial.push(step) > maxCountedInitialStates) throw enough;
      }),
    );
    return {
      name: engine.name,
      variables: engine.variables,
      initial: initial.slice(0, maxEnabledSteps).map((step) => this.#toEnabledStep(step)),
      initialCount: Math.min(initial.length, maxCountedInitialStates),
      hasMoreInitial: initial.length > maxCountedInitialStates,
      warnings,
      problem: assumptionProblem ?? initProblem,
    };
  }

  #assumptionProblem(): Problem | undefined {
    const ending = checkAssumptions(this.#model.engine);
    if (ending?.type === 'error') return toProblem(ending.error);
    if (ending?.type !== 'assumption') return ending && { message: 'The assumptions cannot be evaluated.' };
    const span = this.#model.lowered.assumptions.find(({ name }) => name === ending.name)?.span;
    return { message: falseAssumptionText(ending.name), ...(span && { file: span.file, line: span.line }) };
  }

  /** Visits the distinct steps from a state, or the initial states. The visitor can throw `enough`, but may not evaluate. */
  #stepsFrom(from: number | undefined, visit: (step: Step) => void): void {
    const { engine } = this.#model;
    const targets = new Map<string | undefined, Set<number>>();
    try {
      forEachSuccessor(engine, from === undefined ? undefined : this.#words(from), (labelId, excludedBy) => {
        const [label, to] = [from === undefined ? undefined : engine.label(labelId), this.#states.add()];
        const known = targets.get(label?.key) ?? new Set();
        if (known.has(to)) return;
        targets.set(label?.key, known.add(to));
        visit({ label, to, occurrence: from === undefined ? 0 : known.size - 1, excludedBy });
      });
    } catch (error) {
      if (error !== enough) throw error;
    }
  }

  #findStep(from: number | undefined, isWanted: (step: Step) => boolean): Step | undefined {
    let found: Step | undefined;
    // `inspect` reports the error, in the state in which the replay stops.
    attempt(() =>
      this.#stepsFrom(from, (step) => {
        if (!isWanted(step)) return;
        found = step;
        throw enough;
      }),
    );
    return found;
  }

  #toEnabledStep({ label, to, occurrence, excludedBy }: Step): EnabledStep {
    const state = this.#stateText(to);
    const description =
      label?.action === 'Next' ? nextStateFormula(state) : label && actionSentence(this.#modules, label);
    return {
      label: label?.key ?? '',
      to,
      state,
      ...(description === undefined ? {} : { description }),
      ...(occurrence === 0 ? {} : { occurrence }),
      ...(excludedBy === undefined ? {} : { excludedBy }),
    };
  }

  /** The labels of the model's steps, sorted. An evaluation error ends the traversal, and keeps those found so far. */
  #collectLabels(): readonly Label[] {
    const { engine } = this.#model;
    const ids = new Set<number>();
    const visitor = { from: (): void => {}, step: (_: number, id: number): void => void ids.add(id) };
    attempt(() => traverseStateSpace(engine, { limit: maxLabelSearchStates }, visitor));
    const labels = new Map(Array.from(ids, (id) => [engine.label(id).key, engine.label(id)]));
    return [...labels.values()].toSorted((a, b) => a.key.localeCompare(b.key, 'en', { numeric: true }));
  }

  #falseConjuncts(invariant: string, stateId: number): FalseFormula['conditions'] {
    let conditions: FalseFormula['conditions'] = [];
    attempt(() => {
      conditions = shownConjuncts(this.#evaluator.explainValue(invariant, this.#valuesOf(stateId)).conjuncts);
    });
    return conditions;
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

  #hasValues(stateId: number, expected: StateText): boolean {
    const state = this.#stateText(stateId);
    return Object.entries(expected).every(([name, value]) => state[name] === value);
  }

  /** A copy of the encoded form of a state. */
  #words(stateId: number): Int32Array {
    if (!(stateId < this.#states.size)) throw new RangeError(`unknown state ${stateId}`);
    return this.#states.words(stateId).slice();
  }

  #stateText(stateId: number): StateText {
    return Object.fromEntries(
      Object.entries(this.#valuesOf(stateId)).map(([name, value]) => [name, key(value)]),
    );
  }

  #valuesOf(stateId: number): { readonly [variable: string]: TlaValue } {
    const { engine } = this.#model;
    const values = engine.decode(this.#words(stateId), 0);
    return Object.fromEntries(engine.variables.map((name, index) => [name, values[index] as TlaValue]));
  }
}

/** Returns the error in the specification that stopped `work`, if any. A RangeError is a recursion that is too deep. */
function attempt(work: () => unknown): Problem | undefined {
  try {
    work();
    return undefined;
  } catch (error) {
    if (error instanceof SynodError || error instanceof RangeError) return toProblem(error);
    throw error;
  }
}

/** A trace does not distinguish strings from model values, so its labels have no quotes. */
const unquoted = (label: string): string => label.replaceAll('"', '');
