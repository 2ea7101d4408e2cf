import { InputError, type Place } from '../error.js';
import { elementsReader, splitTuple, tupleReader } from '../parse/tuple.js';
import { valueReader } from '../parse/value-reader.js';
import type { Chunks, ReadOptions } from '../text/chunks.js';
import type { ValueEntry } from '../values/constructors.js';
import { isTuple, TlaSet, type TlaValue } from '../values/value.js';
import { readPrinted } from './printed.js';

/** An action instance that a transition satisfies. */
export interface TransitionAction {
  readonly name: string;
  readonly parameters: readonly TlaValue[];
}

/** Callbacks of {@link readTransitions}. */
export interface TransitionHandler {
  /** `<<"S", <<variables…>>, operators…>>`: a state, and the operators' values in that state. */
  state?(state: readonly ValueEntry[], operators: readonly ValueEntry[], place: Place): void;
  /**
   * `<<"T", <<variables…>>, {<<"Action", <<arguments…>>>>, …}, <<variables'…>>>>`: a transition, and all actions that
   * it satisfies.
   */
  step?(
    from: readonly ValueEntry[],
    actions: readonly TransitionAction[],
    to: readonly ValueEntry[],
    place: Place,
  ): void;
}

/** The number of state lines and transition lines. */
export interface TransitionCounts {
  readonly states: number;
  readonly steps: number;
}

/**
 * Reads the `PrintT` output of a wrapper module (`-userFile FILE`): one line per state with its operator values, and
 * one line per transition with its actions. A state may occur more than once.
 *
 * @throws InputError if a line is neither a state nor a transition, or its number of variables or operators differs from
 * that of earlier lines
 */
export async function readTransitions(
  chunks: Chunks,
  handler: TransitionHandler,
  options: ReadOptions = {},
): Promise<TransitionCounts> {
  const readState = sameLength('variables', tupleReader());
  const readOperators = sameLength('operators', elementsReader());
  const readActions = actionReader();
  // Transitions from the same state are consecutive.
  let last: { readonly text: string; readonly state: readonly ValueEntry[] } | undefined;
  const readSource = (source: string, place: Place): readonly ValueEntry[] => {
    if (last?.text !== source) last = { text: source, state: readState(source, place) };
    return last.state;
  };
  let [states, steps] = [0, 0];
  const onLine = (line: string, place: Place): void => {
    const [tag, first, ...rest] = splitTuple(line, place);
    const [second, third] = rest;
    if (tag === '"S"' && first !== undefined) {
      states += 1;
      const operators = readOperators(rest, place);
      handler.state?.(readState(first, place), operators, place);
    } else if (tag === '"T"' && first !== undefined && second !== undefined && third !== undefined) {
      if (rest.length > 2)
        throw invalidLine('Too many elements in a transition: expected two states and the actions', place);
      steps += 1;
      handler.step?.(readSource(first, place), readActions(second, place), readState(third, place), place);
    } else throw invalidLine('Expected a state, <<"S", …>>, or a transition, <<"T", …>>', place);
  };
  await readPrinted(chunks, { text: onLine }, options);
  return { states, steps };
}

/** Wraps a reader to check that all its results have the same length. */
function sameLength<Text>(
  noun: string,
  read: (text: Text, place?: Place) => readonly ValueEntry[],
): (text: Text, place: Place) => readonly ValueEntry[] {
  let length: number | undefined;
  return (text, place) => {
    const entries = read(text, place);
    length ??= entries.length;
    if (entries.length === length) return entries;
    throw invalidLine(`Expected ${length} ${noun}, got ${entries.length}`, place);
  };
}

/** Creates a parser for sets of actions. It caches its results, because there are few distinct sets. */
function actionReader(): (text: string, place: Place) => readonly TransitionAction[] {
  const read = valueReader();
  const cache = new WeakMap<object, readonly TransitionAction[]>();
  return (text, place) => {
    const { value } = read(text, place);
    if (!(value instanceof TlaSet)) throw invalidLine('Expected a set of actions', place);
    const actions = cache.get(value) ?? value.elements.map((element) => toAction(element, place));
    cache.set(value, actions);
    return actions;
  };
}

function toAction(value: TlaValue, place: Place): TransitionAction {
  const [name, parameters, ...rest] = isTuple(value) ? value : [];
  if (typeof name === 'string' && isTuple(parameters) && rest.length === 0) return { name, parameters };
  throw invalidLine('Expected an action and its arguments, <<"Name", <<…>>>>', place);
}

function invalidLine(message: string, place: Place): InputError {
  return new InputError('transitions', `${message}.`, place);
}
