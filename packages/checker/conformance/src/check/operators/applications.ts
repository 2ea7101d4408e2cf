import type { EngineOperator } from '@synod/compiler';
import type { Truth } from '@synod/spec';
import { isTuple, parseValue, TlaFunction, TlaSet, type TlaValue } from '@synod/tla';
import { isTracked } from './watch-states.js';

/** A cache keyed by operator application: an operator, its constants and its arguments. */
export interface ApplicationCache<T> {
  /** Returns the entry for an application, or undefined if its arguments cannot be used as a key. */
  readonly find: (operator: Truth, k: unknown, formals: readonly unknown[]) => T | undefined;
}

/** Bounds the cache, because an operator that is always applied to fresh objects would fill it with useless entries. */
const maxEntries = 10_000;

/** @param create creates the entry for an application on first use */
export function createApplicationCache<T>(
  create: (operator: Truth, k: unknown, formals: readonly unknown[]) => T,
): ApplicationCache<T> {
  const root: TrieNode<T> = { next: new Map() };
  let count = 0;
  return {
    find(operator, k, formals) {
      let node = childOf(childOf(root, operator), k);
      for (const formal of formals) {
        if (!isStateIndependent(formal)) return undefined;
        node = childOf(node, formal);
      }
      if (node.entry === undefined && count < maxEntries) {
        node.entry = create(operator, k, formals);
        count++;
      }
      return node.entry;
    },
  };
}

interface TrieNode<T> {
  entry?: T;
  readonly next: Map<unknown, TrieNode<T>>;
}

function childOf<T>(node: TrieNode<T>, key: unknown): TrieNode<T> {
  let found = node.next.get(key);
  if (found === undefined) node.next.set(key, (found = { next: new Map() }));
  return found;
}

/** Whether an argument is the same in all states. Anything that is or may contain part of a state is not. */
function isStateIndependent(formal: unknown): boolean {
  if (typeof formal !== 'object' || formal === null) return typeof formal !== 'function';
  return (formal instanceof TlaSet || formal instanceof TlaFunction) && !isTracked(formal);
}

/** An operator name and the arguments that are already bound. */
export interface AppliedName {
  readonly name: string;
  readonly fixed: readonly TlaValue[];
}

/** Matches a parenthesized argument list. Function values contain one nested level of parentheses. */
const argumentList = /\(((?:[^()]|\([^()]*\))*)\)/g;

/** Parses a name such as `Chosen(1)`, which is used when an operator is compared separately for each argument tuple. */
export function parseAppliedName(name: string): AppliedName {
  const fixed: TlaValue[] = [];
  const baseName = name.replace(argumentList, (_, list: string) => {
    const parsed = parseValue(`<<${list}>>`);
    if (isTuple(parsed)) fixed.push(...parsed);
    return '';
  });
  return { name: baseName, fixed };
}

/** Resolves a name such as `Chosen(1)` to a partially applied operator, given a lookup for `Chosen`. */
export function findApplied(
  name: string,
  find: (name: string) => EngineOperator | undefined,
): EngineOperator | undefined {
  const { name: baseName, fixed } = parseAppliedName(name);
  const operator = find(baseName);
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
