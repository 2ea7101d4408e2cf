import type { Operation } from '../history.js';
import type { Model } from '../model.js';
import type { OperationSpan } from '../search/schedule.js';
import { exactKey } from '../values.js';

/** A state, and the revision that created it. */
interface RevisionedState {
  readonly state: unknown;
  readonly revision: number;
}

/** The operations on several objects (such as keys) that are checked together, with a map to the original operations. */
export interface MergedObjects {
  readonly spans: readonly OperationSpan[];
  readonly originals: ReadonlyMap<Operation, Operation>;
}

/** Prepares the operations of several objects for a model from `withTotalOrder`. */
export function mergeObjects(objects: readonly (readonly OperationSpan[])[]): MergedObjects {
  const originals = new Map<Operation, Operation>();
  const spans = objects.flat().map((span): OperationSpan => {
    const { operation, from } = span;
    // Record a lower bound on this operation's revision, because its predecessors may be on other objects.
    // Spans use logical time, with two units per revision.
    const revisionLowerBound = operation.answer === undefined ? Math.max(0, Math.floor(from / 2)) : 0;
    const wrapped = { ...operation, arguments: [revisionLowerBound, operation.arguments] };
    originals.set(wrapped, operation);
    return { ...span, operation: wrapped };
  });
  return { spans, originals };
}

/**
 * A model in which the changes to all keys are totally ordered, each with a distinct revision. It is exact, but much
 * slower than checking each key independently.
 *
 * @param usedRevisions the revisions created by operations of known outcome
 */
export function withTotalOrder(model: Model, usedRevisions: ReadonlySet<number>): Model<RevisionedState> {
  const keyOf = (state: unknown): string => model.key?.(state) ?? exactKey(state);
  const nextFreeRevision = (after: number): number => {
    let revision = after + 1;
    while (usedRevisions.has(revision)) revision++;
    return revision;
  };
  const outcomes = (before: RevisionedState, f: string, wrappedArgs: unknown): readonly RevisionedState[] => {
    const [revisionLowerBound, args] = wrappedArgs as [number, unknown];
    const all = model.outcomes?.(before.state, f, args) ?? [model.step(before.state, f, args, undefined)];
    const beforeKey = keyOf(before.state);
    return all
      .filter((state) => state !== undefined)
      .map((state) =>
        keyOf(state) === beforeKey
          ? before
          : { state, revision: nextFreeRevision(Math.max(revisionLowerBound, before.revision)) },
      );
  };
  return {
    name: model.name,
    init: { state: model.init, revision: 0 },
    key: ({ state, revision }) => `${revision} ${keyOf(state)}`,
    reads: (f, wrappedArgs, result) =>
      result === undefined && model.reads?.(f, (wrappedArgs as unknown[])[1], result) === true,
    step(before, f, wrappedArgs, result) {
      if (result === undefined) return outcomes(before, f, wrappedArgs)[0];
      const args = (wrappedArgs as unknown[])[1];
      const { number = 0, isNew } = model.revision?.(f, args, result) ?? {};
      if (isNew === true ? number <= before.revision : number < before.revision) return undefined;
      const state = model.step(before.state, f, args, result);
      return state === undefined ? undefined : { state, revision: number };
    },
    outcomes,
    answer: ({ state }, f, wrappedArgs) => model.answer?.(state, f, (wrappedArgs as unknown[])[1]),
  };
}
