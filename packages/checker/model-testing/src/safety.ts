// Evaluates the invariants and safety properties of a cfg file along the steps that a test takes.
import type { Check, Checklist } from '@synod/checklist/internal';
import type { Label } from '@synod/spec';
import type { ExtendedSpace, SpaceProperty } from '@synod/state-space/internal';
import { EvaluationError, formatError, InputError } from '@synod/tla';
import {
  type MonitoredSpace,
  SafetyEvaluator,
  type SafetyFailure,
  withMonitors,
} from '@synod/trace-validation/internal';
import { stepLookup } from './behaviour/by-labels.js';

/** Where a run may be after a step. */
export interface Visit {
  /** These states also hold what the properties remember of the past, so they need not have the model's IDs. */
  readonly states: readonly number[];
  /** Says what the step violates, if anything. */
  readonly violation?: string | undefined;
}

export type Steps = readonly (readonly [from: number, to: number])[];

export class Safety {
  readonly #model: ExtendedSpace;
  readonly #space: MonitoredSpace;
  readonly #properties: readonly SpaceProperty[] = [];
  readonly #evaluator: SafetyEvaluator;
  readonly #violated = new Set<string>();
  /** Why each check could not be evaluated. */
  readonly #errors = new Map<string, string>();
  readonly #visited = new Set<number>();
  readonly #evaluatorsBeyond = new Map<ExtendedSpace, SafetyEvaluator>();

  constructor(model: ExtendedSpace) {
    const names = model.checks?.config?.properties ?? [];
    try {
      if (names.length > 0) this.#properties = model.properties?.() ?? [];
    } catch (error) {
      if (!(error instanceof InputError || error instanceof EvaluationError)) throw error;
      for (const name of names) this.#errors.set(name, formatError(error));
    }
    const isMonitored = this.#properties.some(({ monitor }) => monitor !== undefined);
    this.#model = model;
    this.#space = isMonitored ? withMonitors(model, this.#properties) : model;
    const properties = isMonitored ? (this.#space.properties?.() ?? []) : this.#properties;
    this.#evaluator = new SafetyEvaluator(this.#space.invariants ?? [], properties);
  }

  start(initial: readonly number[]): Visit {
    if (this.#evaluator.isEmpty) return { states: [] };
    const { originalOf } = this.#space;
    const states = originalOf ? this.#space.initial.filter((s) => initial.includes(originalOf(s))) : initial;
    return this.#visit(
      states,
      states.flatMap((state) => this.#evaluator.failuresAtStart(state)),
    );
  }

  /** Follows the steps with a label into the given states of the model. */
  after({ states }: Visit, label: Label, targets: readonly number[]): Visit {
    const stepsOf = stepLookup(this.#space);
    const wanted = new Set(targets);
    const steps = states.flatMap((from) =>
      stepsOf(from, label).flatMap(({ to }) => (wanted.has(this.#originalOf(to)) ? { from, to } : [])),
    );
    return this.#visit(
      [...new Set(steps.map(({ to }) => to))],
      steps.flatMap(({ from, to }) => this.#evaluator.failuresOn(from, to)),
    );
  }

  /** Says what the steps across a constraint violate. TLC checks them too, although it does not continue from them. */
  beyond(space: ExtendedSpace, steps: Steps): string | undefined {
    return this.#visit([], this.failuresBeyond(space, steps)).violation;
  }

  /** Like `beyond`, for steps that the program has not taken, so the verdict is not affected. */
  failuresBeyond(space: ExtendedSpace, steps: Steps): readonly SafetyFailure[] {
    const evaluator = this.#evaluatorsBeyond.getOrInsertComputed(space, this.#evaluator.detached());
    return steps.flatMap(([from, to]) => evaluator.failuresOn(from, to));
  }

  /** Decides the invariants and properties, from the states so far. */
  decide(checklist: Checklist): void {
    const { invariants, properties, checks, namesWithoutModule = [] } = this.#model;
    const listed = [
      ...(checks?.config?.invariants ?? namesWithoutModule).map(
        (name): Check => ({ kind: 'invariant', name }),
      ),
      ...(checks?.config?.properties ?? []).map((name): Check => ({ kind: 'property', name })),
    ];
    for (const entry of listed) {
      const error = this.#errors.get(entry.name);
      const property = entry.kind === 'property' ? this.#properties.find(named(entry)) : undefined;
      const remainder = property && this.#remainderOf(property);
      checklist.add(entry);
      if (this.#violated.has(entry.name)) checklist.fail(entry);
      else if (error !== undefined) checklist.leaveUndecided(entry, error);
      else if (remainder !== undefined) checklist.remark(entry, remainder.waiver, remainder.reason);
      else if (property !== undefined || invariants?.some(named(entry)) === true)
        checklist.pass(entry, { unit: 'states', count: this.#visited.size });
      else if (entry.kind === 'property' && properties === undefined) checklist.remark(entry, 'no-module');
      else checklist.leaveUndecided(entry, 'a state graph does not contain it. Pass its module');
    }
  }

  #remainderOf({ remainder, initial }: SpaceProperty): SpaceProperty['remainder'] {
    if (remainder?.waiver !== 'initial-states-only' || initial === undefined) return remainder;
    const evaluator = new SafetyEvaluator([{ name: '', holds: initial }], []);
    return this.#visited.values().some((state) => evaluator.failuresIn(state).length > 0)
      ? remainder
      : undefined;
  }

  #originalOf(state: number): number {
    return this.#space.originalOf?.(state) ?? state;
  }

  #visit(states: readonly number[], failures: readonly SafetyFailure[]): Visit {
    for (const state of states) this.#visited.add(this.#originalOf(state));
    for (const { name, error } of failures)
      if (error === undefined) this.#violated.add(name);
      else this.#errors.getOrInsert(name, error);
    const name = failures.find(({ error }) => error === undefined)?.name;
    if (name === undefined) return { states };
    const kind = this.#evaluator.propertyNames.includes(name) ? 'property' : 'invariant';
    return { states, violation: `${kind} ${name} is violated` };
  }
}

function named({ name }: Check): (other: { readonly name: string }) => boolean {
  return (other) => other.name === name;
}
