import type { EngineOperator } from '@synod/compiler';
import type { Truth } from '@synod/spec';
import { isTuple, parseValue, TlaFunction, TlaSet, type TlaValue } from '@synod/tla';
import { isWatched } from './watch-states.js';

/** The operators that something is asked for, each with constants and with values of its formals. */
export interface Applications<T> {
  /**
   * Finds the data of an operator with these arguments; undefined if the arguments cannot be told from
   * others.
   */
  readonly find: (operator: Truth, k: unknown, formals: readonly unknown[]) => T | undefined;
}

/** How many there may be: what is applied to ever new objects is not worth remembering. */
const most = 10_000;

/** @param make what belongs to an operator with these arguments, when it is asked for first */
export function applications<T>(
  make: (operator: Truth, k: unknown, formals: readonly unknown[]) => T,
): Applications<T> {
  const root: Branch<T> = { next: new Map() };
  let count = 0;
  return {
    find(operator, k, formals) {
      let branch = below(below(root, operator), k);
      for (const formal of formals) {
        if (!isKnownByItself(formal)) return undefined;
        branch = below(branch, formal);
      }
      if (branch.made === undefined && count < most) {
        branch.made = make(operator, k, formals);
        count++;
      }
      return branch.made;
    },
  };
}

interface Branch<T> {
  made?: T;
  readonly next: Map<unknown, Branch<T>>;
}

function below<T>(branch: Branch<T>, key: unknown): Branch<T> {
  let found = branch.next.get(key);
  if (found === undefined) branch.next.set(key, (found = { next: new Map() }));
  return found;
}

/** Whether this is the same in all states: what is a part of a state, or may hold one, is not. */
function isKnownByItself(formal: unknown): boolean {
  if (typeof formal !== 'object' || formal === null) return typeof formal !== 'function';
  return (formal instanceof TlaSet || formal instanceof TlaFunction) && !isWatched(formal);
}

/** An operator as its module defines it, and the arguments that it has been given. */
export interface Applied {
  readonly name: string;
  readonly fixed: readonly TlaValue[];
}

/** Parentheses, and what stands within them; values of functions have some of their own. */
const argumentList = /\(((?:[^()]|\([^()]*\))*)\)/g;

/** Takes `Chosen(1)` apart, which a system has where an operator is looked at for each choice of parameters by itself. */
export function applied(name: string): Applied {
  const fixed: TlaValue[] = [];
  const bare = name.replace(argumentList, (_, list: string) => {
    const read = parseValue(`<<${list}>>`);
    if (isTuple(read)) fixed.push(...read);
    return '';
  });
  return { name: bare, fixed };
}

/** The operator that has a name such as `Chosen(1)`, given how to find `Chosen`. */
export function findApplied(
  name: string,
  find: (name: string) => EngineOperator | undefined,
): EngineOperator | undefined {
  const { name: bare, fixed } = applied(name);
  const operator = find(bare);
  if (operator === undefined || fixed.length === 0) return operator;
  const { formals, value, bind } = operator;
  return {
    formals: formals.slice(fixed.length),
    value: (states, at, parameters) => value(states, at, [...fixed, ...parameters]),
    ...(bind === undefined
      ? {}
      : { bind: (parameters) => bind(parameters.map((tuple) => [...fixed, ...tuple])) }),
  };
}
