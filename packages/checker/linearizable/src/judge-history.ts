import { type HistoryEvent, type Operation, operationsOf, refuseUnknown } from './client-history.js';
import { findMoments } from './find-moments.js';
import { canonical, type Model } from './history-model.js';
import { isQueue } from './models/queue-model.js';
import { impossibleInQueue } from './models/queue-values.js';
import { eachPart, objectsOf, type Parts } from './objects.js';
import { inOneOrder, together } from './one-order.js';
import { type Need, needsOf, tooMany } from './own-revisions.js';
import { timed } from './revisions.js';
import type { Span } from './search/schedule.js';
import { type Budget, type Chosen, type Stuck, sweep } from './search/search-order.js';
import { type Clock, shortestPart } from './shortest-part.js';

/** How much judging may take. Beyond it the verdict is `unknown`. */
export interface Limits {
  /**
   * The time in seconds: 60 if it is not given. If a history is found wrong when it is nearly over, there are two more seconds to find
   * the shortest part that shows it.
   */
  readonly seconds?: number | undefined;
  /** The most configurations that are kept in memory at once: a million if it is not given. They need 100 to 500 MB. */
  readonly configurations?: number | undefined;
}

const names: Record<keyof Limits, true> = { seconds: true, configurations: true };

export type Verdict = Linearizable | NotLinearizable | Unknown;

export interface Linearizable {
  readonly type: 'linearizable';
  /** The operations that were judged. Those that failed are none of them. */
  readonly operations: number;
  /** How many of them have no known outcome. If that is all, nothing contradicts anything. */
  readonly unknown: number;
  /** The objects, such as keys, that were judged on their own. */
  readonly objects: number;
}

export interface NotLinearizable {
  readonly type: 'not-linearizable';
  /** The key of the object that answered wrongly, where there are many. */
  readonly key?: unknown;
  /** The first operation whose answer no order explains. */
  readonly operation: Operation;
  /** The answers that it could have given. They are left out if the model cannot tell. */
  readonly possible?: readonly unknown[];
  /**
   * Operations that cannot be explained together, whatever happened to all others, and alone neither.
   */
  readonly part: readonly Operation[];
  /** Whether none of them can be left out. Else there was too much to try, or no time. */
  readonly isShortest: boolean;
  /** `revisions` if the operations happened in another order than the revisions in their answers say. */
  readonly cause: 'answer' | 'revisions';
}

export interface Unknown {
  readonly type: 'unknown';
  /** The limit that was reached. */
  readonly reason: 'time' | 'memory';
  /** The key of the object that takes so much, where there are many. */
  readonly key?: unknown;
}

/** An object, or the keys that some operation joins, and when each of its operations took effect. */
interface Case {
  readonly key?: unknown;
  readonly spans: readonly Span[];
  /** The parts that it was taken apart into, or belongs to. */
  readonly parts: Parts | undefined;
}

/**
 * Tells whether an object that does one thing at a time can have given all answers of a history.
 *
 * @throws HistoryError if the history has no meaning, or has operations that the model does not know
 */
export function judge(history: Iterable<HistoryEvent>, model: Model, limits: Limits = {}): Verdict {
  refuseUnknown(limits, names, 'judge');
  const operations = operationsOf(history).map((operation) => keyed(operation, model));
  const times = timed(operations, model);
  if ('earlier' in times) {
    const { earlier, later } = times;
    const part = [...new Set([earlier, later])];
    return { type: 'not-linearizable', operation: later, part, isShortest: true, cause: 'revisions' };
  }
  const spanOf = new Map(times.spans.map((span) => [span.operation, span]));
  const cases = objectsOf(operations, model).map(({ operations: own, ...named }): Case => {
    const spans = own.map((operation) => spanOf.get(operation) as Span);
    return { ...named, spans, parts: eachPart(spans, times.model) };
  });
  const budget = budgetOf(limits);
  const judging: Judging = { model: times.model, budget, lost: new Map() };
  // Whatever is wrong with one part is found without the others, which takes less time.
  const alone = cases.flatMap(
    (one) => one.parts?.cases.map((part) => ({ ...part, parts: one.parts })) ?? [one],
  );
  const verdict =
    (isQueue(model) ? judgeQueues(alone, judging) : undefined) ??
    judgeAll(alone, judging) ??
    judgeWhole(cases, judging, times.taken && { taken: times.taken, model: inOneOrder(model, times.taken) });
  if (verdict !== undefined) return verdict;
  const unknown = operations.filter(({ answer }) => answer === undefined).length;
  return { type: 'linearizable', operations: operations.length, unknown, objects: cases.length };
}

type TimedBudget = Omit<Budget, 'steps'> & {
  /** When the time is over, in milliseconds. */
  readonly end: number;
};

/** How objects are judged, and the operations of unknown outcome that the explanation of each has needed. */
interface Judging {
  readonly model: Model;
  readonly budget: TimedBudget;
  readonly lost: Map<readonly Span[], readonly Chosen[]>;
}

/** The revisions that are not free, and a model in which no two changes have the same one. */
interface Revisions {
  readonly taken: ReadonlySet<number>;
  readonly model: Model;
}

/** Objects that are right on their own, and the revisions that this needs. */
interface Group {
  readonly cases: readonly Case[];
  readonly needs: readonly Need[];
}

/** Judges objects whose parts are right: each as a whole, and then all of them. */
function judgeWhole(
  cases: readonly Case[],
  judging: Judging,
  revisions: Revisions | undefined,
): NotLinearizable | Unknown | undefined {
  const { model, budget, lost } = judging;
  const hard = cases.filter(({ spans, parts }) => {
    if (parts === undefined) return false;
    const chosen = parts.isEnough
      ? parts.cases.flatMap((part) => lost.get(part.spans) ?? [])
      : revisions && findMoments(parts, model, { ...budget, steps: 2 ** 17 });
    if (chosen === undefined) return true;
    lost.set(
      spans,
      chosen.toSorted((one, other) => one.before - other.before),
    );
    return false;
  });
  return judgeAll(hard, judging) ?? (revisions && judgeRevisions(cases, judging, revisions));
}

/** Objects that need the same revision are judged together, until each change can have one of its own. */
function judgeRevisions(
  all: readonly Case[],
  { model, budget, lost }: Judging,
  revisions: Revisions,
): NotLinearizable | Unknown | undefined {
  const groupOf = (cases: readonly Case[], chosen: readonly Chosen[]): Group => {
    const spans = cases.flatMap((one) => one.spans);
    return { cases, needs: needsOf(spans, chosen, model) };
  };
  for (let groups = all.map((one) => groupOf([one], lost.get(one.spans) ?? [])); ; ) {
    const needs = groups.flatMap((group) => group.needs.map((need) => ({ ...need, group })));
    const many = new Set(tooMany(needs, revisions.taken).map(({ group }) => group));
    if (many.size === 0) return undefined;
    const cases = [...many].flatMap((group) => group.cases);
    const { spans, whole } = together(cases.map((one) => one.spans));
    const key = cases.length === 1 ? cases[0]?.key : undefined;
    const one: Case = {
      spans,
      parts: { cases: [], isEnough: false, whole },
      ...(key !== undefined && { key }),
    };
    const judging: Judging = { model: revisions.model, budget, lost: new Map() };
    const verdict = judgeAll([one], judging);
    if (verdict !== undefined) return verdict;
    const chosen = (judging.lost.get(spans) ?? []).map(({ span, before }): Chosen => {
      const operation = whole.get(span.operation) as Operation;
      return { span: { ...span, operation }, before };
    });
    groups = [...groups.filter((group) => !many.has(group)), groupOf(cases, chosen)];
  }
}

/** A model of many keys has the key in the arguments. */
function keyed(operation: Operation, model: Model): Operation {
  if (model.parts === undefined || operation.key === undefined) return operation;
  return { ...operation, arguments: [operation.key, operation.arguments] };
}

function budgetOf({ seconds = 60, configurations = 1_000_000 }: Limits): TimedBudget {
  const end = Date.now() + seconds * 1000;
  return { configurations, end, isOver: () => Date.now() > end };
}

/** Divides the time that is left among the two ways to find a shortest part; each has a second at least. */
function clocksFor({ end }: TimedBudget): () => Clock {
  const each = Math.max(1000, (end - Date.now()) / 2);
  return () => {
    const over = Date.now() + each;
    return () => Date.now() > over;
  };
}

/** Finds what is wrong with a queue without a search, which would try all orders of the values before it gives up. */
function judgeQueues(
  cases: readonly Case[],
  { model, budget }: Pick<Judging, 'model' | 'budget'>,
): NotLinearizable | undefined {
  for (const { spans, key } of cases) {
    const impossible = impossibleInQueue(spans.map(({ operation }) => operation));
    if (impossible === undefined) continue;
    // A short search may say which answers were possible.
    const found = sweep(spans, model, { ...budget, configurations: 1000, steps: 2 ** 11 });
    const isSame = found.type === 'stuck' && found.operation === impossible.operation;
    return {
      type: 'not-linearizable',
      ...(key === undefined ? {} : { key }),
      ...impossible,
      ...(isSame ? possibleAnswers(found, model) : {}),
      isShortest: true,
      cause: 'answer',
    };
  }
  return undefined;
}

function judgeAll(
  cases: readonly Case[],
  { model, budget, lost }: Judging,
): NotLinearizable | Unknown | undefined {
  let unknown: Unknown | undefined;
  // One wrong object is enough, and it may be one that is easily judged: so none gets much before all have had a little.
  for (let left = cases, steps = 2 ** 17; left.length > 0; steps *= 4) {
    const hard: Case[] = [];
    for (const one of left) {
      const found = sweep(one.spans, model, { ...budget, steps });
      const named = one.key === undefined ? {} : { key: one.key };
      if (found.type === 'stuck') return { ...explained(found, one, model, budget), ...named };
      if (found.type === 'linearizable') {
        lost.set(one.spans, found.chosen);
        continue;
      }
      if (found.reason === 'steps') hard.push(one);
      else unknown ??= { type: 'unknown', reason: found.reason, ...named };
      if (found.reason === 'time') return unknown;
    }
    left = hard;
  }
  return unknown;
}

function possibleAnswers({ operation, states }: Stuck, model: Model): Pick<NotLinearizable, 'possible'> {
  const answers = states.map((state) => model.answer?.(state, operation.f, operation.arguments));
  if (answers.includes(undefined)) return {};
  const named = new Map(answers.map((answer) => [canonical(answer), answer]));
  return {
    possible: [...named].sort(([one], [other]) => (one < other ? -1 : 1)).map(([, answer]) => answer),
  };
}

function explained(stuck: Stuck, { spans, parts }: Case, model: Model, budget: TimedBudget): NotLinearizable {
  const { operations: part, isShortest } = shortestPart(spans, stuck, model, clocksFor(budget));
  // Of an operation on many parts, one was judged.
  const whole = (one: Operation): Operation => parts?.whole.get(one) ?? one;
  return {
    type: 'not-linearizable',
    operation: whole(stuck.operation),
    ...possibleAnswers(stuck, model),
    part: [...new Set(part.map(whole))],
    isShortest,
    cause: 'answer',
  };
}
