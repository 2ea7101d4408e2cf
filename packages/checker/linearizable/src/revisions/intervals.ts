import type { Operation } from '../history.js';
import type { Model, Revision, RevisionedModel } from '../model.js';
import type { OperationSpan } from '../search/schedule.js';
import { withFreeRevisions } from './free-revisions.js';
import { type Conflict, findContradiction } from './observations.js';

/** The interval in which each operation takes effect, and the model to check the operations against. */
export interface Timing {
  readonly spans: readonly OperationSpan[];
  readonly model: Model;
  /** The revisions created by operations of known outcome. Undefined if the intervals are based on real time. */
  readonly usedRevisions: ReadonlySet<number> | undefined;
}

interface RevisionedOperation {
  readonly operation: Operation;
  readonly revision: Revision | undefined;
}

/**
 * Determines when each operation takes effect: at its revision if all results report one, and otherwise between its
 * invocation and completion. With revisions, objects can be checked independently, and few operations are concurrent.
 *
 * @returns the first two operations whose revisions conflict, if there are any
 */
export function assignIntervals(operations: readonly Operation[], model: Model): Timing | Conflict {
  const revisioned = operations.map((operation): RevisionedOperation => {
    const { f, arguments: args, answer: result } = operation;
    return { operation, revision: result === undefined ? undefined : model.revision?.(f, args, result) };
  });
  const completed = revisioned.filter(({ operation }) => operation.answer !== undefined);
  if (completed.length === 0 || completed.some(({ revision }) => revision === undefined)) {
    const spans = operations.map((operation) => ({
      operation,
      from: operation.called,
      to: operation.returned,
    }));
    return { spans, model, usedRevisions: undefined };
  }
  const conflict = findRevisionConflict(completed, model) ?? findDisagreement(completed, model);
  if (conflict !== undefined) return conflict;
  const spans = spansByRevision(revisioned);
  if ('earlier' in spans) return spans;
  const usedRevisions = completed.flatMap(({ revision }) =>
    revision?.isNew === true ? [revision.number] : [],
  );
  return { spans, model: withFreeRevisions(model, usedRevisions), usedRevisions: new Set(usedRevisions) };
}

/**
 * Finds two writes with the same revision, or a result that reports a change to a key at a revision whose write did not
 * access that key.
 */
function findRevisionConflict(
  completed: readonly RevisionedOperation[],
  model: Model & Partial<RevisionedModel>,
): Conflict | undefined {
  const changes = new Map<number, Operation>();
  for (const { operation, revision } of completed) {
    if (revision?.isNew !== true) continue;
    const earlier = changes.get(revision.number);
    if (earlier !== undefined) return { earlier, later: operation };
    changes.set(revision.number, operation);
  }
  for (const { operation } of completed) {
    for (const { part, revision } of model.reportedChanges?.(
      operation.f,
      operation.arguments,
      operation.answer,
    ) ?? []) {
      const creator = changes.get(revision);
      const touched = creator && model.parts?.(creator.f, creator.arguments);
      if (creator !== undefined && touched?.includes(part) === false)
        return { earlier: creator, later: operation };
    }
  }
  return undefined;
}

/** Finds two results that report contradictory contents for the same revision. */
function findDisagreement(
  completed: readonly RevisionedOperation[],
  model: Partial<RevisionedModel>,
): Conflict | undefined {
  const observations = completed.flatMap(({ operation }) =>
    (model.observations?.(operation.f, operation.arguments, operation.answer) ?? []).map((observation) => ({
      ...observation,
      operation,
    })),
  );
  return findContradiction(observations);
}

/** Computes intervals in logical time: revision n is created at time 2n, and read at time 2n + 1. */
function spansByRevision(revisioned: readonly RevisionedOperation[]): readonly OperationSpan[] | Conflict {
  const completions = revisioned
    .filter(({ operation }) => operation.answer !== undefined)
    .sort((a, b) => a.operation.returned - b.operation.returned);
  const spans: OperationSpan[] = [];
  let latest: OperationSpan | undefined;
  let next = 0;
  for (const { operation, revision } of revisioned) {
    for (let end = completions[next]; end !== undefined; end = completions[++next]) {
      if (end.operation.returned > operation.called) break;
      const span = spanOf(end.operation, end.revision);
      if (latest === undefined || span.from > latest.from) latest = span;
    }
    // An operation comes after all operations that completed before it was invoked.
    const span =
      operation.answer === undefined
        ? { operation, from: latest === undefined ? -Infinity : latest.from + 0.5, to: Infinity }
        : spanOf(operation, revision);
    if (latest !== undefined && span.to < latest.from) return { earlier: latest.operation, later: operation };
    spans.push(span);
  }
  return spans;
}

function spanOf(operation: Operation, revision: Revision | undefined): OperationSpan {
  const time = (revision?.number ?? 0) * 2;
  return {
    operation,
    from: revision?.isNew === false ? time + 1 : time,
    to: revision?.isNew === true ? time : time + 1,
  };
}
