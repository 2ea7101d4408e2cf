import type { Constants } from '@synod/spec';
import { matches, memoize, traceKey } from '@synod/state-space/core/internal';
import type { StateSpace } from '@synod/state-space/internal';
import { key, type Place, TlaSet, type TlaValue } from '@synod/tla';
import { nextEvents } from '../order.js';
import { earlierLoss, lossText } from '../report/losses.js';
import type { DivergenceReport } from '../report/report.js';
import { type Validation } from '../run/validate.js';
import type { EventKind } from '../search/bind.js';
import type { Trace } from '../trace.js';
import { type TraceEvent } from '../trace.js';
import { conversionHint, namingHint, parameterOrderHint } from './encoding-hint.js';
import {
  compareScalars,
  entriesOf,
  firstOf,
  literalType,
  mistypedInit,
  mistypedParameter,
  mistypedState,
  rangeOf,
  typeMismatch,
} from './type-mismatch.js';

/** A value in an event that lies outside the model's bounds. */
interface OutOfBoundsValue {
  readonly constant: string;
  /** The value that is outside the bound set by `constant`. */
  readonly value: TlaValue;
  readonly text: string;
}

/**
 * Explains why a divergence is inconclusive, if the trace matches up to the point where it leaves the model's bounds.
 * An event is out of bounds if it has a parameter value that is missing from the constant set that the parameter ranges
 * over. Returns undefined if the trace also diverges within the bounds.
 *
 * @param constants the model's constants
 * @param advice formats the advice for a logged value that is outside the bound set by a constant
 * @returns the message
 */
export function outOfBoundsReason(
  validation: Validation,
  constants: Constants | undefined,
  advice: (constant: string, value: TlaValue) => string = largerModelAdvice,
): string | undefined {
  const { outcome, search, space, order } = validation;
  if (outcome.conforms || constants === undefined) return undefined;
  const domainOf = createDomainLookup(space);
  const [initial] = space.initial;
  const keysOf = memoize((variable: number) => {
    const entries = initial === undefined ? [] : entriesOf(space.values(initial)[variable] as TlaValue);
    return new Set(entries.map(([argument]) => traceKey(argument)));
  });
  const outOfBoundsByKind = search.binder.kinds.map(
    (kind) =>
      outOfBoundsParameter(kind, space, constants, domainOf) ??
      outOfBoundsKey(kind, space, constants, keysOf),
  );
  const inBounds = order.counts.map((count, process) => {
    const kinds = search.kinds[process] ?? [];
    let index = 0;
    while (index < count && outOfBoundsByKind[kinds[index] as number] === undefined) index++;
    return index;
  });
  const firstOutsideByProcess = inBounds.map(
    (index, process) => outOfBoundsByKind[search.kinds[process]?.[index] ?? -1],
  );
  const firstOutside = firstOutsideByProcess.findIndex((value) => value !== undefined);
  const outside = firstOutsideByProcess[firstOutside];
  if (outside === undefined) return undefined;
  const event = order.event(firstOutside, inBounds[firstOutside] as number);
  excludeDependants(inBounds, order.needs);
  const matchesWithinBounds = outcome.maximal.some(({ cut }) =>
    cut.every((count, i) => count === inBounds[i]),
  );
  if (!matchesWithinBounds) return undefined;
  const swap = event && parameterOrderHint(space, search.binder.resolve(event));
  const remedy = swap
    ? `However, ${swap}.`
    : `${advice(outside.constant, outside.value)}${renamingAdvice(outside.value, constants[outside.constant], event)}`;
  return `the trace exceeds the model's bounds${formatLocation(event?.place)}: ${outside.text}. It conforms up to that point. ${remedy}`;
}

/** A larger model does not help if the program only has other names for the elements of the set. */
function renamingAdvice(value: TlaValue, bound: TlaValue | undefined, event: TraceEvent | undefined): string {
  if (!(bound instanceof TlaSet)) return '';
  const mismatch = firstOf(bound.elements, (element) => compareScalars(value, element, 'the value'));
  const hint = conversionHint(mismatch, event) ?? namingHint(value, bound.elements, 'the value');
  if (hint !== undefined) return ` However, ${hint}.`;
  if (bound.elements.some((element) => stem(element) === stem(value))) return '';
  const remedy =
    event?.rule === undefined
      ? "log the model's name for it"
      : 'translate it in "tables". To read a field, write "$.field"';
  return ` If the value stands for one of these, ${remedy}.`;
}

export function formatLocation(place: Place | undefined): string {
  if (place?.line === undefined) return '';
  return ` at ${place.file === undefined ? 'line ' : `${place.file}:`}${place.line}`;
}

function largerModelAdvice(constant: string): string {
  return `Validate it against a model with a larger ${constant} or, for a bundled specification, use --engine model.`;
}

/** Shrinks a cut (an event count per process) to exclude every event that depends on an excluded one. */
function excludeDependants(inBounds: number[], predecessorsOf: Validation['order']['needs']): void {
  for (let changed = true; changed;) {
    changed = false;
    for (let process = 0; process < inBounds.length; process++) {
      const hasExcludedDependency = (): boolean =>
        predecessorsOf(process, (inBounds[process] as number) - 1).some(
          (count, other) => count > (inBounds[other] as number),
        );
      while ((inBounds[process] as number) > 0 && hasExcludedDependency()) {
        inBounds[process] = (inBounds[process] as number) - 1;
        changed = true;
      }
    }
  }
}

/**
 * Returns a cached lookup of an action parameter's domain. Each domain is keyed by `traceKey`, which treats model
 * values as strings.
 */
function createDomainLookup(
  space: StateSpace,
): (action: string, parameter: number) => ReadonlyMap<string, TlaValue> {
  const cache = new Map<string, ReadonlyMap<string, TlaValue>>();
  return (action, parameter) =>
    cache.getOrInsertComputed(`${action} ${parameter}`, () => {
      return new Map(rangeOf(space, action, parameter).map((value) => [traceKey(value), value]));
    });
}

function outOfBoundsParameter(
  { question: eventQuery }: EventKind,
  space: StateSpace,
  constants: Constants,
  domainOf: ReturnType<typeof createDomainLookup>,
): OutOfBoundsValue | undefined {
  if (eventQuery?.action === undefined) return undefined;
  const { action, parameters } = eventQuery;
  for (const [i, pattern] of parameters.entries()) {
    if (pattern?.type !== 'whole') continue;
    const values = domainOf(action, i);
    if (values.size === 0 || values.has(pattern.key)) continue;
    // No larger model would have a value of the wrong type.
    const matchesOrIsMistyped = (value: TlaValue): boolean =>
      matches(pattern, value) || typeMismatch(pattern, value, '') !== undefined;
    if ([...values.values()].some(matchesOrIsMistyped)) continue;
    const domain = new Set(values.keys());
    const bound =
      boundingSet(domain, pattern.key, constants) ?? exceededBound(domain, pattern.value, constants);
    if (bound === undefined) continue;
    const formal = space.actions.get(action)?.formals?.[i] ?? `parameter ${i + 1}`;
    const text = `${action} has ${formal} = ${key(pattern.value).replaceAll('"', '')}, but ${bound[0]} is ${key(bound[1])} in the model`;
    return { constant: bound[0], value: pattern.value, text };
  }
  return undefined;
}

/**
 * Finds an out-of-bounds key in the logged state: a key that occurs in no constant, logged for a function whose domain
 * is a constant set.
 */
function outOfBoundsKey(
  { steps: stepQuery }: EventKind,
  space: StateSpace,
  constants: Constants,
  keysOf: (variable: number) => ReadonlySet<string>,
): OutOfBoundsValue | undefined {
  if (space.initial.length === 0) return undefined;
  for (const [index, pattern] of (stepQuery.after ?? []).entries()) {
    if (pattern?.type !== 'at') continue;
    const domain = keysOf(index);
    for (const { argument, key: name } of pattern.entries) {
      if (domain.has(name) || typeof argument !== 'string' || literalType(argument) !== undefined) continue;
      const bound = boundingSet(domain, name, constants);
      if (bound === undefined || bound[1].elements.length !== domain.size) continue;
      if (Object.values(constants).some((value) => traceKey(value).includes(name))) continue;
      const text = `${space.variables[index]} has the key ${argument}, but ${bound[0]} is ${key(bound[1])} in the model`;
      return { constant: bound[0], value: argument, text };
    }
  }
  return undefined;
}

/**
 * Explains why a divergence is inconclusive, if the first unmatched event has a JSON object where the specification has
 * a function on Booleans. Most languages serialize Boolean map keys as strings, so the values could not be compared.
 *
 * @returns the message
 */
export function stringKeysReason(validation: Validation): string | undefined {
  const { outcome, order, search, space, trace } = validation;
  const { first } = outcome;
  if (first === undefined) return undefined;
  const inEvent = firstOf(outcome.maximal, ({ cut, states }) => {
    const next = nextEvents(order, cut).find(({ process, index }) => order.event(process, index) === first);
    const kind = next && search.binder.kinds[search.kinds[next.process]?.[next.index] as number];
    return kind && (mistypedParameter(space, states, kind) ?? mistypedState(space, states, kind));
  });
  const inHeader = mistypedInit(validation);
  const [mismatch, place] = inHeader === undefined ? [inEvent, first.place] : [inHeader, trace.header.place];
  if (mismatch?.kind !== 'keys') return undefined;
  return `cannot compare a logged value${formatLocation(place)}: ${mismatch.message}.`;
}

/** Returns the smallest constant set that contains the domain, unless it also contains the value. */
function boundingSet(
  domain: ReadonlySet<string>,
  value: string,
  constants: Constants,
): readonly [name: string, set: TlaSet] | undefined {
  const sets = Object.entries(constants).flatMap(([name, set]) => {
    if (!(set instanceof TlaSet)) return [];
    const elements = new Set(set.elements.map(traceKey));
    return [...domain].every((element) => elements.has(element)) ? [{ name, set, elements }] : [];
  });
  const [smallest] = sets.toSorted((a, b) => a.elements.size - b.elements.size);
  return smallest === undefined || smallest.elements.has(value) ? undefined : [smallest.name, smallest.set];
}

/**
 * Returns the numeric constant that bounds a range, as in `0..MaxBallot` or `0..(N - 1)`, if the value exceeds the
 * range.
 */
function exceededBound(
  domain: ReadonlySet<string>,
  value: TlaValue,
  constants: Constants,
): readonly [name: string, number: number] | undefined {
  const numbers = [...domain].map(Number);
  const [min, max] = [Math.min(...numbers), Math.max(...numbers)];
  const isRange = Number.isInteger(max - min) && max - min === numbers.length - 1;
  if (!isRange || typeof value !== 'number' || value <= max) return undefined;
  for (const [name, number] of Object.entries(constants))
    if (typeof number === 'number' && (number === max || (min === 0 && number === max + 1)))
      return [name, number];
  return undefined;
}

/** Suggests a model bound as the cause of a divergence, if the failing conjunct mentions a numeric constant. */
export function boundHint(
  { first, prefixes }: Pick<DivergenceReport, 'first' | 'prefixes'>,
  constants: Constants = {},
): string | undefined {
  const numbers = Object.entries(constants).flatMap(([name, value]) =>
    typeof value === 'number' ? [{ name, value }] : [],
  );
  const conjuncts = prefixes
    .flatMap(({ next }) => next.filter(({ event }) => event.index === first.index))
    .flatMap((mismatch) => mismatch.conjuncts);
  for (const { text } of conjuncts) {
    const bound = numbers.find(({ name }) => text.split(/\W+/).includes(name));
    if (bound !== undefined)
      return `${bound.name} is ${bound.value} in the model; a different value may enable this step`;
  }
  return undefined;
}

/**
 * Explains why a divergence is inconclusive, if an unreadable record or a gap may precede the unmatched event. The
 * missing step may be there.
 *
 * @returns the message
 */
export function corruptLineReason(
  {
    outcome: { first },
  }: {
    readonly outcome:
      | Validation['outcome']
      | Pick<Validation['outcome'], 'first'>
      | { readonly first?: Pick<TraceEvent, 'place'> | undefined };
  },
  { leftOut: skippedLines = [], header }: Pick<Trace, 'leftOut'> & Partial<Pick<Trace, 'header'>>,
): string | undefined {
  if (first === undefined) return undefined;
  const { file, line = 0 } = first.place;
  const isInLineOrder =
    header === undefined ||
    (header.order === 'total' && header.byTime !== true && header.observer === undefined);
  const loss = earlierLoss(skippedLines, isInLineOrder ? first.place : {});
  if (loss === undefined) return undefined;
  const advice = loss.isCorrupt === true ? ' Repair that line, or remove it if it is not an event.' : '';
  return `the trace matches up to ${file}:${line}, but ${lossText(loss)}.${advice}`;
}

/** `a4` continues the series `a1`, `a2`, `a3`, and `c` the series `a`, `b`. */
function stem(element: TlaValue): string {
  return traceKey(element).replaceAll(/-?\d+|\b[a-z]\b/gi, '');
}
