import type { Operation } from './history.js';
import type { Model } from './model.js';
import type { OperationSpan } from './search/schedule.js';
import { canonical } from './values.js';

/** The operations on one independent object. */
export interface ObjectHistory {
  /** The object's key, if the history has several objects. */
  readonly key?: unknown;
  readonly operations: readonly Operation[];
}

/**
 * Partitions a history into objects: one per key, or per group of keys linked by multi-key operations. Linearizability is local: a
 * history is linearizable if and only if the history of each object is.
 */
export function splitIntoObjects(operations: readonly Operation[], model: Model): ObjectHistory[] {
  if (model.parts === undefined) {
    const byKey = Map.groupBy(operations, ({ key }) => (key === undefined ? '' : canonical(key)));
    return [...byKey.values()].map((members) => ({ ...keyOf(members[0]), operations: members }));
  }
  const groups = new UnionFind();
  const parts = operations.map(({ f, arguments: args }) => model.parts?.(f, args));
  // If an operation accesses all parts of the state, the history cannot be split.
  if (parts.includes(undefined)) return [{ operations }];
  for (const names of parts) groups.join(names ?? []);
  const objects = Map.groupBy(operations, (_, index) => groups.find(parts[index]?.[0] ?? ''));
  return [...objects].map(([name, members]) => ({
    ...(groups.size(name) === 1 ? { key: name } : {}),
    operations: members,
  }));
}

function keyOf(operation: Operation | undefined): { readonly key?: unknown } {
  return operation?.key === undefined ? {} : { key: operation.key };
}

/** Union-find over names. */
class UnionFind {
  readonly #parents = new Map<string, string>();
  readonly #sizes = new Map<string, number>();

  find(name: string): string {
    let root = name;
    for (let parent = this.#parents.get(root); parent !== undefined; parent = this.#parents.get(root))
      root = parent;
    // Path compression.
    for (let node = name; node !== root;) {
      const parent = this.#parents.get(node) as string;
      this.#parents.set(node, root);
      node = parent;
    }
    return root;
  }

  size(root: string): number {
    return this.#sizes.get(root) ?? 1;
  }

  join([first, ...rest]: readonly string[]): void {
    for (const other of rest) {
      const [rootA, rootB] = [this.find(first ?? ''), this.find(other)];
      if (rootA === rootB) continue;
      this.#parents.set(rootB, rootA);
      this.#sizes.set(rootA, this.size(rootA) + this.size(rootB));
    }
  }
}

/** The operations on one part of an object (such as a key), projected onto that part. */
export interface PartHistory {
  readonly key: string;
  readonly spans: readonly OperationSpan[];
}

export interface Partition {
  readonly subhistories: readonly PartHistory[];
  /** Whether the whole history is linearizable if the history of each part is. */
  readonly isExact: boolean;
  /** Maps each projected operation to its original in the history. */
  readonly originals: ReadonlyMap<Operation, Operation>;
}

/**
 * Projects multi-part operations onto each part. If one part's history is not linearizable, neither is the whole history. The converse
 * holds if every multi-part operation takes effect at a known instant.
 *
 * @returns undefined if the object has one part, or cannot be split
 */
export function projectOntoParts(spans: readonly OperationSpan[], model: Model): Partition | undefined {
  const byPart = new Map<string, OperationSpan[]>();
  const originals = new Map<Operation, Operation>();
  let isExact = true;
  for (const span of spans) {
    const { operation, from, to } = span;
    const { f, arguments: args, answer: result } = operation;
    const names = model.parts?.(f, args);
    if (names === undefined || model.on === undefined) return undefined;
    for (const name of names) {
      const members = byPart.get(name) ?? [];
      byPart.set(name, members);
      if (names.length === 1) {
        members.push(span);
        continue;
      }
      const { operations, isWhole } = model.on(name, f, args, result);
      isExact &&= isWhole && from === to;
      for (const projection of operations) {
        const partial = {
          ...operation,
          f: projection.f,
          arguments: projection.args,
          answer: projection.answer,
        };
        originals.set(partial, operation);
        members.push({ ...span, operation: partial });
      }
    }
  }
  if (byPart.size < 2) return undefined;
  return { subhistories: [...byPart].map(([key, members]) => ({ key, spans: members })), isExact, originals };
}
