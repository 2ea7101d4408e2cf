import type { Constants } from '@synod/spec';
import { key, type Place, TlaSet, type TlaValue } from '@synod/tla';
import { madeOnce } from '../../once.js';
import type { EventKind } from '../bind.js';
import { looseKey } from '../pattern.js';
import type { StateSpace } from '../space.js';
import type { Trace } from '../trace.js';
import type { DivergenceReport, MismatchReport } from '../trace-report.js';
import { nextEvents, type Validation } from '../validate-trace.js';
import { mistypedInit, mistypedParameter, mistypedState, rangeOf } from './mistyped-event.js';
import { entriesOf, firstOf, spelledType, typeMismatch } from './type-mismatch.js';

/** A parameter that an event has and that the model has not. */
interface Beyond {
  readonly constant: string;
  /** The value that the constant lacks. */
  readonly value: TlaValue;
  readonly text: string;
}

/**
 * Why a run that diverges tells nothing of its program: it matches up to where it leaves the bounds of the model. An event
 * does if it has a parameter that the model takes from a constant set, and a value that this set does not have. Nothing is
 * said if the run diverges within the bounds too.
 *
 * @param constants of the model
 * @param advice what to do about a constant that lacks a value
 * @returns a sentence
 */
export function beyondModel(
  validation: Validation,
  constants: Constants | undefined,
  advice: (constant: string, value: TlaValue) => string = largerModel,
): string | undefined {
  const { outcome, search, space, order } = validation;
  if (outcome.conforms || constants === undefined) return undefined;
  const domainOf = domains(space);
  const byKind = search.binder.kinds.map(
    (kind) => beyondIn(kind, space, constants, domainOf) ?? unknownKey(kind, space, constants),
  );
  const within = order.counts.map((count, process) => {
    const kinds = search.kinds[process] ?? [];
    let index = 0;
    while (index < count && byKind[kinds[index] as number] === undefined) index++;
    return index;
  });
  const firsts = within.map((index, process) => byKind[search.kinds[process]?.[index] ?? -1]);
  const leaving = firsts.findIndex((found) => found !== undefined);
  const found = firsts[leaving];
  if (found === undefined) return undefined;
  const { place } = order.event(leaving, within[leaving] as number) ?? {};
  withoutFollowers(within, order.needs);
  const matchesUpTo = outcome.maximal.some(({ cut }) => cut.every((count, i) => count === within[i]));
  if (!matchesUpTo) return undefined;
  return `the run goes beyond the model${atPlace(place)}: ${found.text}. Up to there it conforms. ${advice(found.constant, found.value)}`;
}

function atPlace(place: Place | undefined): string {
  if (place?.line === undefined) return '';
  return ` at ${place.file === undefined ? 'line ' : `${place.file}:`}${place.line}`;
}

function largerModel(constant: string): string {
  return `Check it against a model with a larger ${constant}, or, if the specification is a bundled one, against --engine model.`;
}

/** Leaves out what comes after an event that was left out. */
function withoutFollowers(within: number[], needs: Validation['order']['needs']): void {
  for (let changed = true; changed; ) {
    changed = false;
    for (let process = 0; process < within.length; process++) {
      const waits = (): boolean =>
        needs(process, (within[process] as number) - 1).some(
          (count, other) => count > (within[other] as number),
        );
      while ((within[process] as number) > 0 && waits()) {
        within[process] = (within[process] as number) - 1;
        changed = true;
      }
    }
  }
}

/** The values that a parameter of an action may have, by their loose keys. */
function domains(space: StateSpace): (action: string, parameter: number) => ReadonlyMap<string, TlaValue> {
  const known = new Map<string, ReadonlyMap<string, TlaValue>>();
  return (action, parameter) =>
    madeOnce(known, `${action} ${parameter}`, () => {
      return new Map(rangeOf(space, action, parameter).map((value) => [looseKey(value), value]));
    });
}

function beyondIn(
  { question }: EventKind,
  space: StateSpace,
  constants: Constants,
  domainOf: ReturnType<typeof domains>,
): Beyond | undefined {
  if (question?.action === undefined) return undefined;
  const { action, parameters } = question;
  for (const [i, pattern] of parameters.entries()) {
    if (pattern?.type !== 'whole') continue;
    const values = domainOf(action, i);
    if (values.size === 0 || values.has(pattern.key)) continue;
    // No larger model would have a value of the wrong type.
    if ([...values.values()].some((value) => typeMismatch(pattern, value, '') !== undefined)) continue;
    const domain = new Set(values.keys());
    const from =
      constantWith(domain, pattern.key, constants) ?? numberBelow(domain, pattern.value, constants);
    if (from === undefined) continue;
    const formal = space.actions.get(action)?.formals?.[i] ?? `parameter ${i + 1}`;
    const text = `${action} has ${formal} = ${key(pattern.value).replaceAll('"', '')}, and ${from[0]} is ${key(from[1])} there`;
    return { constant: from[0], value: pattern.value, text };
  }
  return undefined;
}

/** A name that the logged state uses as an argument of a function on a constant set, and that no constant contains. */
function unknownKey({ steps }: EventKind, space: StateSpace, constants: Constants): Beyond | undefined {
  const [initial] = space.initial;
  if (initial === undefined) return undefined;
  for (const [index, pattern] of (steps.after ?? []).entries()) {
    if (pattern?.type !== 'at') continue;
    const entries = entriesOf(space.values(initial)[index] as TlaValue);
    const domain = new Set(entries.map(([argument]) => looseKey(argument)));
    for (const { argument, key: name } of pattern.entries) {
      if (domain.has(name) || typeof argument !== 'string' || spelledType(argument) !== undefined) continue;
      const from = constantWith(domain, name, constants);
      if (from === undefined || from[1].elements.length !== domain.size) continue;
      if (Object.values(constants).some((value) => looseKey(value).includes(name))) continue;
      const text = `${space.variables[index]} has the key ${argument}, and ${from[0]} is ${key(from[1])} there`;
      return { constant: from[0], value: argument, text };
    }
  }
  return undefined;
}

/**
 * Why a run that diverges may be right: the first event that does not match has a JSON object where the specification has a
 * function on integers. Most languages write such a map that way, and its values were not compared.
 *
 * @returns a sentence
 */
export function textKeys(validation: Validation): string | undefined {
  const { outcome, order, search, space, trace } = validation;
  const { first } = outcome;
  if (first === undefined) return undefined;
  const inEvent = firstOf(outcome.maximal, ({ cut, states }) => {
    const next = nextEvents(order, cut).find(({ process, index }) => order.event(process, index) === first);
    const kind = next && search.binder.kinds[search.kinds[next.process]?.[next.index] as number];
    return kind && (mistypedParameter(space, states, kind) ?? mistypedState(space, states, kind));
  });
  const inHeader = mistypedInit(validation);
  const [found, place] = inHeader === undefined ? [inEvent, first.place] : [inHeader, trace.header.place];
  if (found?.kind !== 'keys') return undefined;
  return `a logged value${atPlace(place)} cannot be compared: ${found.message}.`;
}

/** The smallest constant set that has all of these values, if it has not the one that is looked for. */
function constantWith(
  domain: ReadonlySet<string>,
  value: string,
  constants: Constants,
): readonly [name: string, set: TlaSet] | undefined {
  const sets = Object.entries(constants).flatMap(([name, set]) => {
    if (!(set instanceof TlaSet)) return [];
    const elements = new Set(set.elements.map(looseKey));
    return [...domain].every((element) => elements.has(element)) ? [{ name, set, elements }] : [];
  });
  const [least] = sets.toSorted((one, other) => one.elements.size - other.elements.size);
  return least === undefined || least.elements.has(value) ? undefined : [least.name, least.set];
}

/**
 * The constant number that a range ends with, as in `0..MaxBallot` and `0..(N - 1)`, if the value that is looked for lies
 * above it.
 */
function numberBelow(
  domain: ReadonlySet<string>,
  value: TlaValue,
  constants: Constants,
): readonly [name: string, number: number] | undefined {
  const numbers = [...domain].map(Number);
  const [least, most] = [Math.min(...numbers), Math.max(...numbers)];
  const isRange = Number.isInteger(most - least) && most - least === numbers.length - 1;
  if (!isRange || typeof value !== 'number' || value <= most) return undefined;
  for (const [name, number] of Object.entries(constants))
    if (typeof number === 'number' && (number === most || (least === 0 && number === most + 1)))
      return [name, number];
  return undefined;
}

/**
 * Which bound of the model may be why a run diverges: the conjunct that is false has a number in it that is a constant of
 * the model.
 */
export function nearBound(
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
      return `${bound.name} is ${bound.value} in the model: with another value this may be possible`;
  }
  return undefined;
}

/**
 * Why a run that diverges may be right: before the event that does not match, a line of the log was left out that has a
 * piece of JSON in it. It may have been the step that is missing.
 *
 * @returns a sentence
 */
export function damagedBefore(
  { outcome: { first } }: Pick<Validation, 'outcome'>,
  { leftOut = [] }: Pick<Trace, 'leftOut'>,
): string | undefined {
  if (first === undefined) return undefined;
  const { file, line = 0 } = first.place;
  const missing = leftOut.find(
    ({ damaged, file: its }) => damaged !== undefined && (its !== file || damaged < line),
  );
  if (missing === undefined) return undefined;
  return `the run matches up to ${file}:${line}, but ${missing.file}:${missing.damaged} was left out before, a damaged piece of JSON that may be the step that is missing: mend that line, or take it out if it is not an event.`;
}

/** The kind of a mismatch, and what decides it: the same for the same reason. */
export function reasonText({ kind, conjuncts, nearest }: MismatchReport): string {
  const decides = conjuncts.map(({ file, line, text }) => `${file}:${line}: ${text}`).toSorted();
  const paths = nearest?.differences.map(({ path }) => path).toSorted();
  return JSON.stringify([kind, decides, paths]);
}
