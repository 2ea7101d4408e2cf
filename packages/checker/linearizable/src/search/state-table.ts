import { HistoryError } from '../history.js';
import type { Model } from '../model.js';
import { exactKey } from '../values.js';
import type { StateKeys } from './state-keys.js';

/** The name, arguments and result of an operation. Operations that are equal in all three share one id. */
export interface OperationKind {
  readonly f: string;
  readonly args: unknown;
  /** Undefined if the outcome is unknown. */
  readonly result: unknown;
  /** Whether the operation is read-only. */
  readonly reads: boolean;
}

/** Interns the states of a model, and memoizes the transitions between them. */
export class StateTable {
  readonly presumes: boolean;
  readonly #model: Model;
  readonly #keys: StateKeys;
  readonly #states: unknown[] = [];
  readonly #ids = new Map<string, number>();
  readonly #presumedIds = new Map<string, number>();
  readonly #representatives: number[] = [];
  readonly #kinds: OperationKind[] = [];
  readonly #kindIds = new Map<string, number>();
  readonly #steps: Map<number, number>[] = [];
  #characters = 0;
  readonly #outcomes: Map<number, readonly number[]>[] = [];

  constructor(model: Model, keys: StateKeys, presumes: boolean) {
    this.presumes = presumes;
    this.#model = model;
    this.#keys = keys;
  }

  /** All states reached so far, by id. */
  get all(): readonly unknown[] {
    return this.#states;
  }

  /** The first state that is presumed equal to this one. In an exact search, that is the state itself. */
  representative(state: number): number {
    return this.#representatives[state] ?? state;
  }

  /** Interns an operation, and returns its id. */
  kind(f: string, args: unknown, result: unknown): number {
    const text = `${f} ${exactKey(args)} ${result === undefined ? '' : exactKey(result)}`;
    const known = this.#kindIds.get(text);
    if (known !== undefined) return known;
    const id = this.#kinds.length;
    this.#kinds.push({ f, args, result, reads: this.#model.reads?.(f, args, result) ?? false });
    this.#kindIds.set(text, id);
    return id;
  }

  reads(kind: number): boolean {
    return (this.#kinds[kind] as OperationKind).reads;
  }

  /** The state after an operation; -1 if its result is impossible. */
  step(state: number, kind: number): number {
    const steps = this.#steps[state] as Map<number, number>;
    const known = steps.get(kind);
    if (known !== undefined) return known;
    const { f, args, result } = this.#kinds[kind] as OperationKind;
    const next = this.#call(() => this.#model.step(this.#states[state], f, args, result));
    // A Promise is never undefined, so every result would be accepted.
    if (typeof (next as Partial<PromiseLike<unknown>> | null | undefined)?.then === 'function')
      throw new HistoryError(
        'model',
        `the ${this.#model.name} model returned a Promise; "step" must not be async`,
      );
    const id = next === undefined ? -1 : this.intern(next);
    steps.set(kind, id);
    return id;
  }

  /** An object that two calls both return was not created by either. */
  #call<Next>(step: () => Next): Next {
    if (this.presumes) this.#keys.pin(step());
    return step();
  }

  /** The successors of `state` under an operation, excluding `state`. There can be several if the result is unknown. */
  outcomes(state: number, kind: number): readonly number[] {
    const byState: Map<number, readonly number[]> = (this.#outcomes[kind] ??= new Map());
    let successors = byState.get(state);
    if (successors === undefined) {
      const { f, args, result } = this.#kinds[kind] as OperationKind;
      const next =
        result === undefined
          ? this.#call(() => this.#model.outcomes?.(this.#states[state], f, args))
          : undefined;
      successors = (next?.map((successor) => this.intern(successor)) ?? [this.step(state, kind)]).filter(
        (successor) => successor >= 0 && successor !== state,
      );
      byState.set(state, successors);
    }
    return successors;
  }

  /**
   * The memory used by states, in the unit of `Limits.configurations`. One search configuration takes about as much
   * memory as 100 characters of serialized state.
   */
  get memoryUsage(): number {
    return this.#characters / 100;
  }

  /** Interns a state, and returns its id. */
  intern(state: unknown): number {
    const text = this.#model.key?.(state) ?? this.#keys.exact(state);
    const known = this.#ids.get(text);
    if (known !== undefined) return known;
    const id = this.#states.length;
    this.#states.push(state);
    this.#steps.push(new Map());
    this.#ids.set(text, id);
    this.#characters += text.length;
    if (this.presumes) {
      const presumed = this.#keys.presumed(state);
      const representative = this.#presumedIds.get(presumed) ?? id;
      this.#presumedIds.set(presumed, representative);
      this.#representatives.push(representative);
      if (representative === id) this.#characters += presumed.length;
    }
    return id;
  }
}
