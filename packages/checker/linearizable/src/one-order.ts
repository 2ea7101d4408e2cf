import type { Operation } from './client-history.js';
import { canonical, type Model } from './history-model.js';
import type { Span } from './search/schedule.js';

/** A state, and the revision that made it. */
interface Ordered {
  readonly state: unknown;
  readonly revision: number;
}

/** Objects that are judged together, with what their operations were called before. */
export interface Together {
  readonly spans: readonly Span[];
  readonly whole: ReadonlyMap<Operation, Operation>;
}

/** The operations of some objects, for a model `inOneOrder`. */
export function together(objects: readonly (readonly Span[])[]): Together {
  const whole = new Map<Operation, Operation>();
  const spans = objects.flat().map((span): Span => {
    const { operation, from } = span;
    // The operations that came before it may be on other objects.
    const after = operation.answer === undefined ? Math.max(0, Math.floor(from / 2)) : 0;
    const own = { ...operation, arguments: [after, operation.arguments] };
    whole.set(own, operation);
    return { ...span, operation: own };
  });
  return { spans, whole };
}

/**
 * A model in which all changes of all keys stand in one order, and each has a revision of its own. It is exact, and takes much
 * longer than one in which each key is on its own.
 *
 * @param taken the revisions that operations of known outcome have made
 */
export function inOneOrder(model: Model, taken: ReadonlySet<number>): Model<Ordered> {
  const textOf = (state: unknown): string => model.key?.(state) ?? canonical(state);
  const free = (after: number): number => {
    let revision = after + 1;
    while (taken.has(revision)) revision++;
    return revision;
  };
  const outcomes = (before: Ordered, f: string, given: unknown): readonly Ordered[] => {
    const [after, args] = given as [number, unknown];
    const all = model.outcomes?.(before.state, f, args) ?? [model.step(before.state, f, args, undefined)];
    const text = textOf(before.state);
    return all
      .filter((state) => state !== undefined)
      .map((state) =>
        textOf(state) === text ? before : { state, revision: free(Math.max(after, before.revision)) },
      );
  };
  return {
    name: model.name,
    init: { state: model.init, revision: 0 },
    key: ({ state, revision }) => `${revision} ${textOf(state)}`,
    reads: (f, given, answer) =>
      answer === undefined && model.reads?.(f, (given as unknown[])[1], answer) === true,
    step(before, f, given, answer) {
      if (answer === undefined) return outcomes(before, f, given)[0];
      const args = (given as unknown[])[1];
      const { number = 0, isNew } = model.revision?.(f, args, answer) ?? {};
      if (isNew === true ? number <= before.revision : number < before.revision) return undefined;
      const state = model.step(before.state, f, args, answer);
      return state === undefined ? undefined : { state, revision: number };
    },
    outcomes,
    answer: ({ state }, f, given) => model.answer?.(state, f, (given as unknown[])[1]),
  };
}
