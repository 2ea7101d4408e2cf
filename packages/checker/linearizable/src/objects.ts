import type { Operation } from './client-history.js';
import { canonical, type Model } from './history-model.js';
import type { Span } from './search/schedule.js';

/** Operations that are judged together, on an object of their own. */
export interface Judged {
  /** The key of the object, where a history has many. */
  readonly key?: unknown;
  readonly operations: readonly Operation[];
}

/**
 * Takes a history apart: an object for each key, or for keys that some operation joins. A history is linearizable if and
 * only if that of each object is.
 */
export function objectsOf(operations: readonly Operation[], model: Model): Judged[] {
  if (model.parts === undefined) {
    const named = grouped(operations, ({ key }) => (key === undefined ? '' : canonical(key)));
    return [...named.values()].map((own) => ({ ...keyOf(own[0]), operations: own }));
  }
  const groups = new Groups();
  const parts = operations.map(({ f, arguments: args }) => model.parts?.(f, args));
  // What is about everything joins everything.
  if (parts.includes(undefined)) return [{ operations }];
  for (const names of parts) groups.join(names ?? []);
  const objects = grouped(operations, (_, index) => groups.find(parts[index]?.[0] ?? ''));
  return [...objects].map(([name, own]) => ({
    ...(groups.size(name) === 1 ? { key: name } : {}),
    operations: own,
  }));
}

function keyOf(operation: Operation | undefined): { readonly key?: unknown } {
  return operation?.key === undefined ? {} : { key: operation.key };
}

function grouped(
  operations: readonly Operation[],
  nameOf: (operation: Operation, index: number) => string,
): Map<string, Operation[]> {
  const groups = new Map<string, Operation[]>();
  for (const [index, operation] of operations.entries()) {
    const name = nameOf(operation, index);
    const group = groups.get(name);
    if (group === undefined) groups.set(name, [operation]);
    else group.push(operation);
  }
  return groups;
}

/** Names that belong together. */
class Groups {
  readonly #parents = new Map<string, string>();
  readonly #sizes = new Map<string, number>();

  find(name: string): string {
    let top = name;
    for (let above = this.#parents.get(top); above !== undefined; above = this.#parents.get(top)) top = above;
    // Next time the way is short.
    for (let one = name; one !== top; ) {
      const above = this.#parents.get(one) as string;
      this.#parents.set(one, top);
      one = above;
    }
    return top;
  }

  size(top: string): number {
    return this.#sizes.get(top) ?? 1;
  }

  join([first, ...others]: readonly string[]): void {
    for (const other of others) {
      const [one, two] = [this.find(first ?? ''), this.find(other)];
      if (one === two) continue;
      this.#parents.set(two, one);
      this.#sizes.set(one, this.size(one) + this.size(two));
    }
  }
}

/** The operations on one part of an object, without what they do with others. */
export interface PartCase {
  readonly key: string;
  readonly spans: readonly Span[];
}

export interface Parts {
  readonly cases: readonly PartCase[];
  /** Whether the whole history is linearizable if that of each part is. */
  readonly isEnough: boolean;
  /** The operation in the history that an operation on a part belongs to. */
  readonly whole: ReadonlyMap<Operation, Operation>;
}

/**
 * Takes apart operations on many parts. If the operations on one part cannot be explained, the whole history cannot. The
 * opposite holds where each operation on many parts takes effect at a known moment.
 *
 * @returns undefined if the object has one part, or cannot be taken apart
 */
export function eachPart(spans: readonly Span[], model: Model): Parts | undefined {
  const byPart = new Map<string, Span[]>();
  const whole = new Map<Operation, Operation>();
  let isEnough = true;
  for (const span of spans) {
    const { operation, from, to } = span;
    const { f, arguments: args, answer } = operation;
    const names = model.parts?.(f, args);
    if (names === undefined || model.on === undefined) return undefined;
    for (const name of names) {
      const own = byPart.get(name) ?? [];
      byPart.set(name, own);
      if (names.length === 1) {
        own.push(span);
        continue;
      }
      const { operations, isWhole } = model.on(name, f, args, answer);
      isEnough &&= isWhole && from === to;
      for (const one of operations) {
        const partial = { ...operation, f: one.f, arguments: one.args, answer: one.answer };
        whole.set(partial, operation);
        own.push({ ...span, operation: partial });
      }
    }
  }
  if (byPart.size < 2) return undefined;
  return { cases: [...byPart].map(([key, own]) => ({ key, spans: own })), isEnough, whole };
}
