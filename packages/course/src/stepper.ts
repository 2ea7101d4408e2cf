import { compileModel, type Engine, type Evaluator } from '@synod/compiler';
import { type EngineStates, engineStates, forEachSuccessor } from '@synod/compiler/internal';
import type { TlaValue } from '@synod/tla';
import type { ModelSource } from './exercise.js';
import { evaluatorOf, type LoadedModel, load, type State } from './model.js';

/** A step to the state with the number `to`. An initial state has an empty label. */
export interface Step {
  readonly label: string;
  readonly to: number;
  /** Whether a constraint of the cfg file leaves the successor out of the model. */
  readonly isExcluded: boolean;
}

/** A behaviour, as the steps that lead to each of its states. */
export type Run = readonly Step[];

/** Computes the steps of a model on demand. */
export class Stepper {
  readonly evaluator: Evaluator;
  readonly engine: Engine;
  readonly #states: EngineStates;

  private constructor(model: LoadedModel) {
    this.engine = compileModel({ ...model, labels: true }).engine;
    this.evaluator = evaluatorOf(model);
    this.#states = engineStates(this.engine);
  }

  static async open(source: ModelSource): Promise<Stepper> {
    return new Stepper(await load(source));
  }

  /** The steps from a state, or the initial states. */
  stepsFrom(from?: number): readonly Step[] {
    const steps: Step[] = [];
    const words = from === undefined ? undefined : this.#states.words(from).slice();
    forEachSuccessor(this.engine, words, (label, excludedBy) => {
      steps.push({
        label: from === undefined ? '' : this.engine.label(label).key,
        to: this.#states.add(),
        isExcluded: excludedBy !== undefined,
      });
    });
    return steps;
  }

  state(id: number): State {
    const values = this.engine.decode(this.#states.words(id).slice(), 0);
    return Object.fromEntries(this.engine.variables.map((name, index) => [name, values[index] as TlaValue]));
  }

  /** Extends each run by each step with this label. Spaces in labels do not matter. */
  extend(runs: readonly Run[], label: string): readonly Run[] {
    const wanted = label.replaceAll(/\s/g, '');
    const extended = new Map<number, Run>();
    for (const run of runs)
      for (const step of this.stepsFrom(lastOf(run)))
        if (step.label.replaceAll(/\s/g, '') === wanted) extended.set(step.to, [...run, step]);
    return [...extended.values()];
  }

  /** The runs with these labels. */
  follow(labels: readonly string[]): readonly Run[] {
    return labels.reduce<readonly Run[]>(
      (runs, label) => this.extend(runs, label),
      this.stepsFrom().map((step) => [step]),
    );
  }

  /** Visits the states that are reachable from the runs' last states, breadth-first, each with a shortest run. */
  *reachable(
    starts: readonly Run[] = this.follow([]),
  ): Iterable<{ readonly run: Run; readonly steps: readonly Step[] }> {
    const runs = new Map(starts.map((run) => [lastOf(run), run]));
    for (const [id, run] of runs) {
      const steps = this.stepsFrom(id);
      yield { run, steps };
      for (const step of steps) if (!step.isExcluded && !runs.has(step.to)) runs.set(step.to, [...run, step]);
    }
  }
}

/** The number of a run's last state. */
export const lastOf = (run: Run): number => run.at(-1)?.to ?? 0;
