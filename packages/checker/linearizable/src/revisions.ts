import type { Operation } from './client-history.js';
import type { Model, Revision, Seen, Sighting, TellingModel } from './history-model.js';
import { isSame } from './models/model-values.js';
import { withFreeRevisions } from './own-revisions.js';
import type { Span } from './search/schedule.js';

/** When each operation takes effect, and a model for operations at these times. */
export interface Timed {
  readonly spans: readonly Span[];
  readonly model: Model;
  /** If revisions say when: those that operations of known outcome have made. */
  readonly taken: ReadonlySet<number> | undefined;
}

interface Numbered {
  readonly operation: Operation;
  readonly revision: Revision | undefined;
}

/**
 * Says when each operation takes effect: between its call and its return. If all answers have revisions, these say it more
 * exactly. Then operations on one object can be judged without those on others, and few of them happen at once.
 *
 * @returns the first two whose revisions cannot be, if there are any
 */
export function timed(operations: readonly Operation[], model: Model): Timed | Conflict {
  const numbered = operations.map((operation): Numbered => {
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
    return { spans, model, taken: undefined };
  }
  const conflict = twins(known, model) ?? disagreement(known, model);
  if (conflict !== undefined) return conflict;
  const spans = byRevision(numbered);
  if ('earlier' in spans) return spans;
  const made = known.flatMap(({ revision }) => (revision?.isNew === true ? [revision.number] : []));
  return { spans, model: withFreeRevisions(model, made), taken: new Set(made) };
}

/** Finds two changes with one revision, or an answer that says that a revision has changed what its maker did not touch. */
function twins(known: readonly Numbered[], model: Model & Partial<TellingModel>): Conflict | undefined {
  const changes = new Map<number, Operation>();
  for (const { operation, revision } of known) {
    if (revision?.isNew !== true) continue;
    const earlier = changes.get(revision.number);
    if (earlier !== undefined) return { earlier, later: operation };
    changes.set(revision.number, operation);
  }
  for (const { operation } of known) {
    for (const { part, revision } of model.told?.(operation.f, operation.arguments, operation.answer) ?? []) {
      const maker = changes.get(revision);
      const touched = maker && model.parts?.(maker.f, maker.arguments);
      if (maker !== undefined && touched?.includes(part) === false)
        return { earlier: maker, later: operation };
    }
  }
  return undefined;
}

/** Finds two answers that tell different things of one state. */
function disagreement(known: readonly Numbered[], model: Partial<TellingModel>): Conflict | undefined {
  const sightings = known.flatMap(({ operation }) =>
    (model.seen?.(operation.f, operation.arguments, operation.answer) ?? []).map((one) => ({
      ...one,
      operation,
    })),
  );
  return contradiction(sightings);
}

/** A revision is made at twice its number, and lasts until the next one. */
function byRevision(numbered: readonly Numbered[]): readonly Span[] | Conflict {
  const returns = numbered
    .filter(({ operation }) => operation.answer !== undefined)
    .sort((one, other) => one.operation.returned - other.operation.returned);
  const spans: Span[] = [];
  let latest: Span | undefined;
  let next = 0;
  for (const { operation, revision } of numbered) {
    for (let end = returns[next]; end !== undefined; end = returns[++next]) {
      if (end.operation.returned > operation.called) break;
      const span = spanOf(end.operation, end.revision);
      if (latest === undefined || span.from > latest.from) latest = span;
    }
    // It comes after all that had returned before it was called.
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
  const at = (revision?.number ?? 0) * 2;
  return {
    operation,
    from: revision?.isNew === false ? at + 1 : at,
    to: revision?.isNew === true ? at : at + 1,
  };
}

/** Two operations whose revisions contradict each other. */
export interface Conflict {
  readonly earlier: Operation;
  readonly later: Operation;
}

/** A sighting, and the operation whose answer it is from. */
export interface Witnessed extends Sighting {
  readonly operation: Operation;
}

/**
 * A revision has one state, so all answers must agree on it, whoever made it and whether that is known. Whoever tells when a part
 * was created and changed last tells what it was in between.
 *
 * @returns the first two answers that contradict each other, or twice the same one that contradicts itself
 */
function contradiction(all: readonly Witnessed[]): Conflict | undefined {
  const latest = new Map<string, Witnessed>();
  for (const next of all.toSorted((one, other) => one.revision - other.revision)) {
    if (!isPossible(next)) return { earlier: next.operation, later: next.operation };
    const before = latest.get(next.part);
    latest.set(next.part, next);
    if (before === undefined) continue;
    const isUnchanged =
      next.revision === before.revision ||
      (next.seen?.changed !== undefined && next.seen.changed <= before.revision);
    if (isUnchanged) {
      const seen = merged(before.seen, next.seen);
      if (seen === 'contradiction') return inOrder(before.operation, next.operation);
      latest.set(next.part, { ...next, seen });
    } else if (!canBecome(before, next.seen)) return inOrder(before.operation, next.operation);
  }
  return undefined;
}

function inOrder(one: Operation, other: Operation): Conflict {
  return one.returned < other.returned ? { earlier: one, later: other } : { earlier: other, later: one };
}

/** Each change has a revision of its own, and counts. */
function isPossible({ revision, seen }: Sighting): boolean {
  if (seen === undefined) return true;
  const { created = 1, changed = revision, version } = seen;
  if (created > changed || changed > revision) return false;
  if (version === undefined || seen.created === undefined || seen.changed === undefined) return true;
  return version === 1 ? created === changed : version > 1 && version <= changed - created + 1;
}

/** All that two answers tell of the same state. */
function merged(one: Seen | undefined, other: Seen | undefined): Seen | undefined | 'contradiction' {
  if (one === undefined || other === undefined) return one === other ? undefined : 'contradiction';
  const all: Record<string, unknown> = { ...one };
  for (const [name, told] of Object.entries(other)) {
    if (told === undefined) continue;
    if (all[name] !== undefined && !isSame(all[name], told)) return 'contradiction';
    all[name] = told;
  }
  return all;
}

/** Whether a part can be so after at least one change. */
function canBecome({ seen: before, revision }: Sighting, after: Seen | undefined): boolean {
  // It was created anew, or nobody can tell.
  if (after?.created === undefined || after.created > revision) return true;
  if (before === undefined) return false;
  const isSameKey = before.created === undefined || before.created === after.created;
  const isLater =
    before.version === undefined || after.version === undefined || before.version < after.version;
  return isSameKey && (isLater || after.changed === undefined);
}
