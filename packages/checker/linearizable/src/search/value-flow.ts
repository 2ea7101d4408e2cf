// What a built-in model knows about the values that operations write and observe.
import { HistoryError, type Operation } from '../history.js';
import type { Model } from '../model.js';

/** Values are named by strings. Equal values must have one name; different values may share one. */
export interface ValueFlow {
  /** The values whose presence can enable the operation, or show in the state after it. */
  readonly needs: readonly string[] | 'any';
  /**
   * The value that it writes, if that is its only effect. A linearization must stay valid without this operation if no
   * later one needs the value. Unless the order is observable, it must also stay valid if the operation is delayed
   * until just before the first that does.
   */
  readonly gives?: string | undefined;
  /** Whether repeating it gives ever new states. */
  readonly accumulates?: boolean;
}

export interface FlowRules {
  /** @returns undefined if the operation rules out all shortcuts in its history */
  readonly flowOf: (operation: Operation) => ValueFlow | undefined;
  /** Whether a result shows when a value was written, so that a write cannot be delayed. */
  readonly isOrderObservable?: boolean;
}

export interface Flows {
  readonly byOperation: ReadonlyMap<Operation, ValueFlow>;
  readonly isOrderObservable: boolean;
}

type RulesFor = (operations: readonly Operation[]) => FlowRules;

const declared = new WeakMap<Model, { readonly original: Model; readonly rulesFor: RulesFor }>();

/** The rules hold for this very model. A copy or a modified model may mean something else, and gets the plain search. */
export function withValueFlow<State>(rulesFor: RulesFor, model: Model<State>): Model<State> {
  declared.set(model, { original: { ...model }, rulesFor });
  return model;
}

/** @returns undefined if the model justifies no shortcut for these operations */
export function flowsOf(operations: readonly Operation[], model: Model): Flows | undefined {
  const { original, rulesFor } = declared.get(model) ?? {};
  if (original === undefined || rulesFor === undefined) return undefined;
  const isIntact = (name: string): boolean => Reflect.get(model, name) === Reflect.get(original, name);
  if (!Object.keys({ ...model, ...original }).every(isIntact)) return undefined;
  const { flowOf, isOrderObservable = false } = rulesFor(operations);
  const byOperation = new Map<Operation, ValueFlow>();
  try {
    for (const operation of operations) {
      const flow = flowOf(operation);
      if (flow === undefined) return undefined;
      byOperation.set(operation, flow);
    }
  } catch (error) {
    // The search reports an invalid operation, if it gets that far.
    if (error instanceof HistoryError) return undefined;
    throw error;
  }
  return { byOperation, isOrderObservable };
}
