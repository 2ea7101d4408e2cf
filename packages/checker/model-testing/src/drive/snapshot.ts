// Reads an adapter's snapshots, and shows how two of them differ.
import {
  type Identity,
  inOneLine,
  isObject,
  type Part,
  type StateInterner,
  UnreadableValue,
} from '@synod/state-space/node/internal';
import { InputError } from '@synod/tla';
import type { Connection } from './connection.js';

export interface Snapshot extends Identity {
  /** The data as it was when the snapshot was taken. A shallow copy of a service changes with the service. */
  data(): unknown;
}

/** @throws InputError if the adapter gives no snapshot that can be compared */
export async function takeSnapshot(connection: Connection, interner: StateInterner): Promise<Snapshot> {
  const value = await connection.snapshot().catch((cause: unknown) => {
    if (cause instanceof InputError) throw cause;
    throw new InputError('program-failed', `snapshot threw ${String(cause)}`, {}, { cause });
  });
  if (value === undefined) throw new InputError('program-failed', 'snapshot returned undefined');
  try {
    const identity = interner.identify(value);
    const { root } = identity;
    return { ...identity, data: () => (root === undefined ? value : copyOf(root)) };
  } catch (error) {
    if (!(error instanceof UnreadableValue)) throw error;
    const message = `cannot compare states, because snapshot()${error.path} ${error.message}. Return the data as objects, arrays, Sets and Maps`;
    throw new InputError('unreadable-state', message);
  }
}

function copyOf({ kind, contents, children }: Part): unknown {
  const copies = children.map(copyOf).values();
  const copy = (value: unknown): unknown => (isObject(value) ? copies.next().value : value);
  const fields = contents.fields.map(copy);
  const items = contents.items.map(copy);
  if (kind.type === 'array') return items;
  if (kind.type === 'set') return new Set(items);
  if (kind.type === 'map') return new Map(pairsOf(items));
  return kind.type === 'date' ? new Date(items[0] as number) : Object.fromEntries(pairsOf(fields));
}

function pairsOf(list: readonly unknown[]): readonly (readonly [unknown, unknown])[] {
  return Array.from({ length: list.length / 2 }, (_, i) => [list[2 * i], list[2 * i + 1]]);
}

/** Names the first part in which two values differ. */
export function snapshotDifference(
  first: unknown,
  second: unknown,
  interner: StateInterner,
  path: string = 'snapshot()',
): string {
  const haveSameKeys =
    isObject(first) && isObject(second) && Object.keys(first).length === Object.keys(second).length;
  for (const [name, field] of haveSameKeys ? Object.entries(first) : []) {
    const other: unknown = Reflect.get(second as object, name);
    if (interner.identify(field).content !== interner.identify(other).content)
      return snapshotDifference(
        field,
        other,
        interner,
        Array.isArray(first) ? `${path}[${name}]` : `${path}.${name}`,
      );
  }
  const note = typeof first === 'function' ? ', another function' : '';
  return `${path} was ${inOneLine(first)}, and is now ${inOneLine(second)}${note}`;
}
