import type { Unchecked } from '@synod/checklist/internal';
import { type HistoryEvent, type Operation, operationsOf } from './history.js';
import { type Deadline, minimizeCounterexample } from './minimize.js';
import type { Model } from './model.js';
import { isQueue } from './models/collections.js';
import { findQueueViolation } from './models/queue-violations.js';
import { type Partition, projectOntoParts, splitIntoObjects } from './partition.js';
import { unusedFieldsOf } from './read/unused-fields.js';
import { countResults, type ResultCounts } from './result-counts.js';
import { findOversubscribed, type RevisionWindow, revisionWindows } from './revisions/free-revisions.js';
import { assignIntervals } from './revisions/intervals.js';
import { findLinearizationPoints } from './revisions/linearization-points.js';
import { mergeObjects, withTotalOrder } from './revisions/total-order.js';
import {
  type Budget,
  linearize,
  type PlacedOperation,
  type SearchOptions,
  type SearchResult,
  type StuckResult,
} from './search/linearize.js';
import type { OperationSpan } from './search/schedule.js';
import { StateKeys } from './search/state-keys.js';
import { exactKey } from './values.js';

/** Resource limits of a check. If one is reached, the verdict is `unknown`, unless a search among presumed-equal states finds one. */
export interface Limits {
  /**
   * The time limit in seconds (default 60). If a violation is found near the limit, up to two more seconds are spent on
   * minimizing the counterexample. A search among presumed-equal states may double the limit.
   */
  readonly seconds?: number | undefined;
  /** The maximum number of search configurations in memory (default one million, which takes 100 to 500 MB). */
  readonly configurations?: number | undefined;
}

export type Verdict = Linearizable | NotLinearizable | Unknown;

export interface Linearizable {
  readonly type: 'linearizable';
  /** The number of operations checked, excluding failed ones. */
  readonly operations: number;
  /** The number of checked operations with an unknown outcome. */
  readonly unknown: number;
  /** The number of objects, such as keys, that were checked independently. */
  readonly objects: number;
  /** How many results the model compared. */
  readonly results?: ResultCounts;
  /** The fields of events that were not read, if any. A result under such a name was not checked. */
  readonly unusedFields?: readonly string[];
  /** The warnings and the allowed doubts, if any. */
  readonly unchecked?: readonly Unchecked[];
}

export interface NotLinearizable {
  readonly type: 'not-linearizable';
  /** The key of the object with the violation, if the history has several objects. */
  readonly key?: unknown;
  /** The first operation whose result is impossible in every linearization. */
  readonly operation: Operation;
  /** The results that `operation` could have returned. Omitted if the model cannot list them, or that takes too long. */
  readonly possible?: readonly unknown[];
  /** The counterexample: operations that cannot be linearized, whatever the outcome of all other operations. */
  readonly part: readonly Operation[];
  /**
   * Whether the counterexample is minimal, so that no operation can be removed. False if minimization ran out of steps
   * or time.
   */
  readonly isShortest: boolean;
  /** `revisions` if the revisions in the results contradict each other or the real-time order; `answer` if a result is impossible. */
  readonly cause: 'answer' | 'revisions';
  /** Set if the exact search reached a limit. It says which states this verdict presumes to be equal. */
  readonly presumed?: string;
}

export interface Unknown {
  readonly type: 'unknown';
  /** The limit that was reached, or `doubt` if the search cannot be relied on. */
  readonly reason: 'time' | 'memory' | 'doubt';
  /** For a doubt: what it is, and what to do. */
  readonly message?: string;
  readonly unchecked?: readonly Unchecked[];
  /** The key of the object that exceeded the limit, if the history has several objects. */
  readonly key?: unknown;
}

/** The history of one object, or of a set of keys that multi-key operations connect. */
interface Subhistory {
  readonly key?: unknown;
  /** The operations, each with the interval in which it took effect. */
  readonly spans: readonly OperationSpan[];
  /** The object's history, partitioned by state component (such as by key). The subhistories of its parts share this `Partition`. */
  readonly partition: Partition | undefined;
}

/**
 * Searches for a linearization, however little that shows.
 *
 * @throws HistoryError if the history is malformed, or has operations that the model does not support
 */
export function searchHistory(events: readonly HistoryEvent[], model: Model, limits: Limits = {}): Verdict {
  const operations = operationsOf(events).map((operation) => withKeyInArguments(operation, model));
  const verdict = checkOperations(operations, model, limits);
  if (verdict.type !== 'linearizable') return verdict;
  const unusedFields = unusedFieldsOf(events);
  return {
    ...verdict,
    results: countResults(operations, model),
    ...(unusedFields.length > 0 && { unusedFields }),
  };
}

function checkOperations(operations: readonly Operation[], model: Model, limits: Limits): Verdict {
  const timing = assignIntervals(operations, model);
  if ('earlier' in timing) {
    const { earlier, later } = timing;
    const counterexample = [...new Set([earlier, later])];
    return {
      type: 'not-linearizable',
      operation: later,
      part: counterexample,
      isShortest: true,
      cause: 'revisions',
    };
  }
  const spanOf = new Map(timing.spans.map((span) => [span.operation, span]));
  const subhistories = splitIntoObjects(operations, model).map(
    ({ operations: objectOperations, ...keyField }): Subhistory => {
      const spans = objectOperations.map((operation) => spanOf.get(operation) as OperationSpan);
      return { ...keyField, spans, partition: projectOntoParts(spans, timing.model) };
    },
  );
  const budget = createBudget(limits);
  const context: CheckContext = { model: timing.model, budget, placedBySubhistory: new Map() };
  // First check each part of the state (such as a key) separately, which finds a violation within one part faster.
  const partHistories = subhistories.flatMap(
    (object) =>
      object.partition?.subhistories.map((part) => ({ ...part, partition: object.partition })) ?? [object],
  );
  const verdict =
    (isQueue(model) ? checkQueues(partHistories, context) : undefined) ??
    checkAll(partHistories, context) ??
    checkWholeObjects(
      subhistories,
      context,
      timing.usedRevisions && {
        usedRevisions: timing.usedRevisions,
        model: withTotalOrder(model, timing.usedRevisions),
      },
    );
  if (verdict !== undefined) return verdict;
  const unknown = operations.filter(({ answer: result }) => result === undefined).length;
  return { type: 'linearizable', operations: operations.length, unknown, objects: subhistories.length };
}

type TimedBudget = Omit<Budget, 'maxSteps'> & {
  /** The deadline, in milliseconds since the epoch. */
  readonly deadline: number;
  /** How much longer a search among presumed-equal states may take. */
  readonly graceMs: number;
};

/**
 * The context of a check. `placedBySubhistory` maps each linearizable subhistory (identified by its `spans`) to the
 * operations of unknown outcome that take effect in its linearization.
 */
interface CheckContext {
  readonly model: Model;
  readonly budget: TimedBudget;
  readonly placedBySubhistory: Map<readonly OperationSpan[], readonly PlacedOperation[]>;
}

/** The revisions in use, and a model in which no two writes share a revision. */
interface Revisions {
  readonly usedRevisions: ReadonlySet<number>;
  readonly model: Model;
}

/** Objects that are linearizable together, and the range of possible revisions for each write of unknown outcome. */
interface Group {
  readonly subhistories: readonly Subhistory[];
  readonly windows: readonly RevisionWindow[];
}

/** Checks objects whose parts are linearizable: each object as a whole, and then all of them together. */
function checkWholeObjects(
  subhistories: readonly Subhistory[],
  context: CheckContext,
  revisions: Revisions | undefined,
): NotLinearizable | Unknown | undefined {
  const { model, budget, placedBySubhistory } = context;
  const undecided = subhistories.filter(({ spans, partition }) => {
    if (partition === undefined) return false;
    const placed = partition.isExact
      ? partition.subhistories.flatMap((part) => placedBySubhistory.get(part.spans) ?? [])
      : revisions && findLinearizationPoints(partition, model, { ...budget, maxSteps: 2 ** 17 });
    if (placed === undefined) return true;
    placedBySubhistory.set(
      spans,
      placed.toSorted((a, b) => a.before - b.before),
    );
    return false;
  });
  return checkAll(undecided, context) ?? (revisions && checkRevisions(subhistories, context, revisions));
}

/**
 * Merges and rechecks objects whose writes of unknown outcome need the same revision, until every write has a distinct
 * revision.
 */
function checkRevisions(
  all: readonly Subhistory[],
  { model, budget, placedBySubhistory }: CheckContext,
  revisions: Revisions,
): NotLinearizable | Unknown | undefined {
  const groupOf = (subhistories: readonly Subhistory[], placed: readonly PlacedOperation[]): Group => {
    const spans = subhistories.flatMap((object) => object.spans);
    return { subhistories, windows: revisionWindows(spans, placed, model) };
  };
  for (let groups = all.map((object) => groupOf([object], placedBySubhistory.get(object.spans) ?? [])); ;) {
    const windows = groups.flatMap((group) => group.windows.map((window) => ({ ...window, group })));
    const conflicting = new Set(
      findOversubscribed(windows, revisions.usedRevisions).map(({ group }) => group),
    );
    if (conflicting.size === 0) return undefined;
    const subhistories = [...conflicting].flatMap((group) => group.subhistories);
    const { spans, originals } = mergeObjects(subhistories.map((object) => object.spans));
    const key = subhistories.length === 1 ? subhistories[0]?.key : undefined;
    const object: Subhistory = {
      spans,
      partition: { subhistories: [], isExact: false, originals },
      ...(key !== undefined && { key }),
    };
    const context: CheckContext = { model: revisions.model, budget, placedBySubhistory: new Map() };
    const verdict = checkAll([object], context);
    if (verdict !== undefined) return verdict;
    const placed = (context.placedBySubhistory.get(spans) ?? []).map(({ span, before }): PlacedOperation => {
      const operation = originals.get(span.operation) as Operation;
      return { span: { ...span, operation }, before };
    });
    groups = [...groups.filter((group) => !conflicting.has(group)), groupOf(subhistories, placed)];
  }
}

/** Prepends the operation's key to its arguments, which is where a multi-key model expects it. */
function withKeyInArguments(operation: Operation, model: Model): Operation {
  if (model.parts === undefined || operation.key === undefined) return operation;
  return { ...operation, arguments: [operation.key, operation.arguments] };
}

function createBudget({ seconds = 60, configurations = 1_000_000 }: Limits): TimedBudget {
  // Under `assertSchedules`, reading the clock would be listed as a doubt about the program.
  const deadline = seconds === Infinity ? Infinity : Date.now() + seconds * 1000;
  const graceMs = seconds * 1000;
  return { maxConfigurations: configurations, deadline, graceMs, isExpired: expiresAt(deadline) };
}

function expiresAt(deadline: number): Deadline {
  return () => deadline !== Infinity && Date.now() > deadline;
}

/** Splits the remaining time between the two strategies of `minimizeCounterexample`. Each gets at least one second. */
function minimizationDeadlines({ deadline }: TimedBudget): () => Deadline {
  const durationMs = Math.max(1000, (deadline - Date.now()) / 2);
  return () => expiresAt(Date.now() + durationMs);
}

/** Finds queue violations directly, because the general search would try every order of the values before failing. */
function checkQueues(
  subhistories: readonly Subhistory[],
  { model, budget }: Pick<CheckContext, 'model' | 'budget'>,
): NotLinearizable | undefined {
  for (const { spans, key } of subhistories) {
    const violation = findQueueViolation(spans.map(({ operation }) => operation));
    if (violation === undefined) continue;
    // A short search may still find the possible results, for the report.
    const short = { ...budget, maxConfigurations: 1000, maxSteps: 2 ** 11 };
    return {
      type: 'not-linearizable',
      ...(key === undefined ? {} : { key }),
      ...violation,
      ...findPossibleResults(violation.operation, spans, model, short),
      isShortest: true,
      cause: 'answer',
    };
  }
  return undefined;
}

/** Presumes states to be equal only for the objects that the exact search has left undecided at its limit. */
function checkAll(
  subhistories: readonly Subhistory[],
  context: CheckContext,
): NotLinearizable | Unknown | undefined {
  const keys = new StateKeys();
  const exact = searchAll(subhistories, context, { keys, presumes: false });
  if (exact?.type !== 'unknown' || !keys.canPresume) return exact;
  const { budget, placedBySubhistory } = context;
  const isUndecided = ({ spans }: Subhistory): boolean => !placedBySubhistory.has(spans);
  const extended = { ...budget, isExpired: expiresAt(budget.deadline + budget.graceMs) };
  const verdict = searchAll(
    subhistories.filter(isUndecided),
    { ...context, budget: extended },
    { keys, presumes: true },
  );
  if (verdict?.type !== 'not-linearizable') return subhistories.some(isUndecided) ? exact : undefined;
  if (keys.presumedClasses.size === 0) return verdict;
  const classes = [...keys.presumedClasses].join(' or ');
  const presumed = `the exact search ran out of ${exact.reason}, so instances of ${classes} with equal fields were presumed equal; give the model a key(state) method for an exact verdict`;
  return { ...verdict, presumed };
}

function searchAll(
  subhistories: readonly Subhistory[],
  context: CheckContext,
  options: SearchOptions,
): NotLinearizable | Unknown | undefined {
  const { model, budget, placedBySubhistory } = context;
  let unknown: Unknown | undefined;
  // One violation is enough, and it may be in an easy object. So give all objects a small step budget first, and then
  // raise it.
  for (let remaining = subhistories, steps = 2 ** 17; remaining.length > 0; steps *= 4) {
    const undecided: Subhistory[] = [];
    for (const object of remaining) {
      // Even an easy history takes a few steps for each operation.
      const maxSteps = steps + 16 * object.spans.length;
      const result = linearize(object.spans, model, { ...budget, maxSteps }, options);
      if (result.type === 'refuted') continue;
      const keyField = object.key === undefined ? {} : { key: object.key };
      if (result.type === 'stuck') return { ...toViolation(result, object, context, options), ...keyField };
      if (result.type === 'linearizable') {
        placedBySubhistory.set(object.spans, result.placed);
        continue;
      }
      if (result.reason === 'steps') undecided.push(object);
      else unknown ??= { type: 'unknown', reason: result.reason, ...keyField };
      if (result.reason === 'time') return unknown;
    }
    remaining = undecided;
  }
  return unknown;
}

/** Searches again, without the shortcuts that rest on the result which the operation had. */
function findPossibleResults(
  explained: Operation,
  spans: readonly OperationSpan[],
  model: Model,
  budget: Budget,
): Pick<NotLinearizable, 'possible'> {
  const result = linearize(spans, model, budget, { explained });
  return result.type === 'stuck' && result.operation === explained ? possibleResults(result, model) : {};
}

function possibleResults(
  { operation, states, hasAllStates }: StuckResult,
  model: Model,
): Pick<NotLinearizable, 'possible'> {
  if (!hasAllStates) return {};
  const results = states.map((state) => model.answer?.(state, operation.f, operation.arguments));
  if (results.includes(undefined)) return {};
  const byKey = new Map(results.map((result) => [exactKey(result), result]));
  return {
    possible: [...byKey].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, result]) => result),
  };
}

function toViolation(
  stuck: StuckResult & SearchResult,
  { spans, partition }: Subhistory,
  { model, budget }: CheckContext,
  options: SearchOptions,
): NotLinearizable {
  const possible = stuck.hasAllStates
    ? possibleResults(stuck, model)
    : findPossibleResults(stuck.operation, spans, model, { ...budget, maxSteps: 2 * stuck.steps + 2 ** 18 });
  const { operations: counterexample, isShortest } = minimizeCounterexample(
    spans,
    stuck,
    model,
    minimizationDeadlines(budget),
    options,
  );
  // Map projected operations back to those of the history.
  const original = (operation: Operation): Operation => partition?.originals.get(operation) ?? operation;
  return {
    type: 'not-linearizable',
    operation: original(stuck.operation),
    ...possible,
    part: [...new Set(counterexample.map(original))],
    isShortest,
    cause: 'answer',
  };
}
