import type { Operation } from '../history.js';
import type { Model, Revision, RevisionedModel } from '../model.js';
import type { Span } from '../search/schedule.js';
import { withFreeRevisions } from './free-revisions.js';
import { type Conflict, findContradiction } from './observations.js';

/** The interval in which each operation takes effect, and the model to check them with. */
export interface Timing {
  readonly spans: readonly Span[];
  readonly model: Model;
  /** If revisions determine the intervals: the revisions created by operations of known outcome. */
  readonly usedRevisions: ReadonlySet<number> | undefined;
}

interface WithRevision {
  readonly operation: Operation;
  readonly revision: Revision | undefined;
}

/**
 * Determines when each operation takes effect: between its invocation and completion or, more precisely, at its
 * revision if all results have one. With revisions, objects can be checked independently, and few operations are
 * concurrent.
 *
 * @returns the first two operations whose revisions conflict, if there are any
 */
export function assignIntervals(operations: readonly Operation[], model: Model): Timing | Conflict {
  const numbered = operations.map((operation): WithRevision => {
    const { f, arguments: args, answer } = operation;
    return { operation, revision: answer === undefined ? undefined : model.revision?.(f, args, answer) };
  });
  const known = numbered.filter(({ operation }) => operation.answer !== undefined);
  if (known.length === 0 || known.some(({ revision }) => revision === undefined)) {
    const spans = operations.map((operation) => ({
      operation,
      from: operation.called,
      to: operation.returned,
    }));
    return { spans, model, usedRevisions: undefined };
  }
  const conflict = findRevisionConflict(known, model) ?? findDisagreement(known, model);
  if (conflict !== undefined) return conflict;
  const spans = spansByRevision(numbered);
  if ('earlier' in spans) return spans;
  const usedRevisions = known.flatMap(({ revision }) => (revision?.isNew === true ? [revision.number] : []));
  return { spans, model: withFreeRevisions(model, usedRevisions), usedRevisions: new Set(usedRevisions) };
}

/**
 * Finds two changes with the same revision, or a result that attributes a change to a revision that did not touch that
 * part.
 */
function findRevisionConflict(
  known: readonly WithRevision[],
  model: Model & Partial<RevisionedModel>,
): Conflict | undefined {
  const changes = new Map<number, Operation>();
  for (const { operation, revision } of known) {
    if (revision?.isNew !== true) continue;
    const earlier = changes.get(revision.number);
    if (earlier !== undefined) return { earlier, later: operation };
    changes.set(revision.number, operation);
  }
  for (const { operation } of known) {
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

/** Finds two results that report different things about the same state. */
function findDisagreement(
  known: readonly WithRevision[],
  model: Partial<RevisionedModel>,
): Conflict | undefined {
  const observations = known.flatMap(({ operation }) =>
    (model.observations?.(operation.f, operation.arguments, operation.answer) ?? []).map((observation) => ({
      ...observation,
      operation,
    })),
  );
  return findContradiction(observations);
}

/** Revision n is created at time 2n, and lasts until the next one. */
function spansByRevision(numbered: readonly WithRevision[]): readonly Span[] | Conflict {
  const returns = numbered
    .filter(({ operation }) => operation.answer !== undefined)
    .sort((a, b) => a.operation.returned - b.operation.returned);
  const spans: Span[] = [];
  let latest: Span | undefined;
  let next = 0;
  for (const { operation, revision } of numbered) {
    for (let end = returns[next]; end !== undefined; end = returns[++next]) {
      if (end.operation.returned > operation.called) break;
      const span = spanOf(end.operation, end.revision);
      if (latest === undefined || span.from > latest.from) latest = span;
    }
    // An operation comes after all that completed before it was invoked.
    const span =
      operation.answer === undefined
        ? { operation, from: latest === undefined ? -Infinity : latest.from + 0.5, to: Infinity }
        : spanOf(operation, revision);
    if (latest !== undefined && span.to < latest.from) return { earlier: latest.operation, later: operation };
    spans.push(span);
  }
  return spans;
}

function spanOf(operation: Operation, revision: Revision | undefined): Span {
  const time = (revision?.number ?? 0) * 2;
  return {
    operation,
    from: revision?.isNew === false ? time + 1 : time,
    to: revision?.isNew === true ? time : time + 1,
  };
}
