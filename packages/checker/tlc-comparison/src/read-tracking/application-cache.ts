import type { PurePredicate } from '@synod/spec';
import { TlaFunction, TlaSet } from '@synod/tla';
import { isTracked } from './tracker.js';

/** A cache keyed by operator application: an operator, its constants and its arguments. */
export interface ApplicationCache<T> {
  /**
   * Returns the entry for an application, or undefined if its arguments cannot be used as a key, or on a miss when the
   * cache is full.
   */
  readonly find: (operator: PurePredicate, constants: unknown, args: readonly unknown[]) => T | undefined;
}

/** Bounds the cache, because an operator that is always applied to fresh objects would fill it with useless entries. */
const maxEntries = 10_000;

/** @param create creates the entry for an application on first use */
export function createApplicationCache<T>(
  create: (operator: PurePredicate, constants: unknown, args: readonly unknown[]) => T,
): ApplicationCache<T> {
  const root: TrieNode<T> = { next: new Map() };
  let count = 0;
  return {
    find(operator, constants, args) {
      if (!args.every(isStateIndependent)) return undefined;
      const isFull = count >= maxEntries;
      let node = childOf(childOf(root, operator, isFull), constants, isFull);
      for (const argument of args) node = childOf(node, argument, isFull);
      if (node !== undefined && node.entry === undefined && !isFull) {
        node.entry = create(operator, constants, args);
        count++;
      }
      return node?.entry;
    },
  };
}

interface TrieNode<T> {
  entry?: T;
  readonly next: Map<unknown, TrieNode<T>>;
}

/** Adds a missing child unless the cache is full, because a node keeps its key alive even if it has no entry. */
function childOf<T>(node: TrieNode<T> | undefined, key: unknown, isFull: boolean): TrieNode<T> | undefined {
  let child = node?.next.get(key);
  if (child === undefined && !isFull) node?.next.set(key, (child = { next: new Map() }));
  return child;
}

/** Whether an argument is the same in all states. False for anything that may be or contain part of a state. */
function isStateIndependent(argument: unknown): boolean {
  if (typeof argument !== 'object' || argument === null) return typeof argument !== 'function';
  return (argument instanceof TlaSet || argument instanceof TlaFunction) && !isTracked(argument);
}
