import { isDeepStrictEqual } from 'node:util';
import { deserialize } from 'node:v8';
import { isSame } from './equality.js';
import { type Image } from './image.js';

/** The value of a snapshot in JSON, JSON Lines or V8's format, and otherwise undefined. */
export function decode({ bytes, isSerialized }: Image): unknown {
  if (bytes === undefined) return undefined;
  const lines = (): unknown =>
    bytes
      .toString()
      .split('\n')
      .flatMap((line) => (line === '' ? [] : [JSON.parse(line) as unknown]));
  const serialized = (): unknown => (isSerialized ? deserialize(bytes) : undefined);
  for (const parse of [(): unknown => JSON.parse(bytes.toString()), lines, serialized]) {
    try {
      return parse();
    } catch {
      // Try the next format.
    }
  }
  return undefined;
}

/** These describe the snapshot, not the state. */
const formatKey = /^_*(?:v|.*version|format|schema|type|kind)$/i;

/** How often each key occurs in a decoded snapshot, and each value other than zeros, empty strings and the like. */
interface Content {
  readonly root: unknown;
  readonly keys: Map<string, number>;
  readonly values: Map<string, number>;
}

const contents = new WeakMap<Image, Content | undefined>();

function contentOf(image: Image): Content | undefined {
  if (!contents.has(image)) contents.set(image, countContent(decode(image)));
  return contents.get(image);
}

function increment(counts: Map<string, number>, text: string): void {
  counts.set(text, (counts.get(text) ?? 0) + 1);
}

function countContent(root: unknown): Content | undefined {
  if (root === undefined) return undefined;
  const content: Content = { root, keys: new Map(), values: new Map() };
  // Iteration visits what is added meanwhile, and a cycle only once.
  const objects = new Set<object>();
  const add = (value: unknown): void => {
    if (typeof value === 'object' && value !== null) objects.add(value);
    else if (Boolean(value) && value !== '0') increment(content.values, String(value));
  };
  add(root);
  for (const object of objects) {
    const parts = partsOf(object);
    if (Array.isArray(parts)) for (const part of parts) add(part);
    else
      for (const [key, part] of Object.entries(parts)) {
        increment(content.keys, key);
        if (object !== root || !formatKey.test(key)) add(part);
      }
  }
  return content;
}

/** The values that occur less often in `other` than in `stored`, even counting keys. None if a format is opaque. */
function missingValues(stored: Image, other: Image): ReadonlySet<string> {
  const [before, after] = [contentOf(stored), contentOf(other)];
  const missing = new Set<string>();
  if (before === undefined || after === undefined) return missing;
  for (const [value, count] of before.values) {
    const asKey = Math.max(0, (after.keys.get(value) ?? 0) - (before.keys.get(value) ?? 0));
    if (count > (after.values.get(value) ?? 0) + asKey) missing.add(value);
  }
  return missing;
}

/** Whether values of `stored` are gone from `restored`, with no new ones into which they may have been converted. */
export function dropsValues(stored: Image, restored: Image, initial: Image | undefined): boolean {
  const defaults = initial && contentOf(initial)?.values;
  const added = [...missingValues(restored, stored)];
  return missingValues(stored, restored).size > 0 && added.every((value) => defaults?.has(value) === true);
}

/** Like `dropsValues`, but an opaque snapshot is judged by its size. */
export function isLossy(stored: Image, restored: Image, initial: Image | undefined): boolean {
  return contentOf(stored) === undefined
    ? restored.size < stored.size
    : dropsValues(stored, restored, initial);
}

export function hasValues(image: Image): boolean {
  return (contentOf(image)?.values.size ?? 0) > 0;
}

/** Two opaque formats may differ by this many bytes, plus a factor of two, in how they write an empty state. */
const emptyFormatSlack = 64;

/** Whether a snapshot with content has come back as the initial state. An empty state in an older format has no content. */
export function isEmptied(stored: Image, restored: Image, initial: Image | undefined): boolean {
  return !isSame(stored, restored) && looksEmptied(stored, restored, initial);
}

/**
 * Whether `restore` has kept the state of a snapshot, for starts, trials at a stop and `restoreBackup`. `isSame` is not
 * enough, because a digest that misreads a snapshot just as `restore` does would find it empty too.
 */
export function keepsState(stored: Image, restored: Image | undefined, initial: Image | undefined): boolean {
  if (restored === undefined || !isSame(stored, restored)) return false;
  return (
    stored.digest === restored.digest ||
    !isSame(restored, initial) ||
    !looksEmptied(stored, restored, initial)
  );
}

function looksEmptied(stored: Image, restored: Image, initial: Image | undefined): boolean {
  const after = contentOf(restored);
  const isBlank = after?.values.size === 0 && after.keys.size === 0;
  if (!isBlank && !isSame(restored, initial)) return false;
  const before = after && contentOf(stored);
  if (before !== undefined && after !== undefined) return before.values.size > after.values.size;
  return stored.size - stored.zeroBytes > 2 * restored.size + emptyFormatSlack;
}

/** A snapshot, and what one release of the code makes of it, of the log, and of nothing. */
interface Images {
  readonly stored: Image;
  readonly restored: Image;
  readonly replayed: Image;
  readonly initial: Image | undefined;
}

/** A field of the initial state, with its value in each image. */
type Field = Readonly<Record<keyof Images, unknown>>;

/** The fields in which the replay differs from the restored state. If a format is opaque, there are none. */
function changedFields(images: Images): readonly Field[] {
  const [stored, restored, replayed, initial] = [
    images.stored,
    images.restored,
    images.replayed,
    images.initial,
  ].map((image) => image && contentOf(image)?.root);
  if ([stored, restored, replayed, initial].includes(undefined)) return [];
  return split({ stored, restored, replayed, initial }, maxFieldDepth);
}

/** An initial state in V8's format may have cycles. */
const maxFieldDepth = 4;

function split(field: Field, depth: number): readonly Field[] {
  if (isDeepStrictEqual(field.restored, field.replayed)) return [];
  const keys = new Set(keysOf(field.initial));
  // Further keys make it a collection.
  if (depth === 0 || keys.size === 0 || keysOf(field.replayed).some((key) => !keys.has(key))) return [field];
  return [...new Set([...keys, ...keysOf(field.restored)])].flatMap((key) => {
    const parts = Object.entries(field).map(([name, value]) => [name, Reflect.get(Object(value), key)]);
    return split(Object.fromEntries(parts) as Field, depth - 1);
  });
}

function keysOf(value: unknown): readonly string[] {
  return typeof value === 'object' ? Object.keys(value ?? {}) : [];
}

function isReset({ restored, initial }: Field): boolean {
  return restored === undefined || isDeepStrictEqual(restored, initial);
}

/** Whether `restored` has a field in its initial state that `stored` has not. */
export function resetsField(stored: Image, restored: Image, initial: Image | undefined): boolean {
  const [before, after, fresh] = [stored, restored, initial].map((image) =>
    Object(image && contentOf(image)?.root),
  );
  const isInitial = (state: object, key: string): boolean =>
    isDeepStrictEqual(Reflect.get(state, key), fresh[key]);
  return Object.keys(fresh).some(
    (key) => !formatKey.test(key) && isInitial(after, key) && !isInitial(before, key),
  );
}

/** Whether `restore` has left a field in its initial state that the replay fills with the very values that were dropped. */
export function losesField(images: Images): boolean {
  const dropped = missingValues(images.stored, images.restored);
  return changedFields(images).some((field) => {
    const values = [...(countContent(field.replayed)?.values.keys() ?? [])];
    return isReset(field) && values.length > 0 && values.every((value) => dropped.has(value));
  });
}

/** Whether the replay differs from the restored state only in fields that the snapshot does not have in this format. */
export function onlyFillsFields(images: Images): boolean {
  const fields = changedFields(images);
  return (
    fields.length > 0 &&
    fields.every((field) => isReset(field) && !isDeepStrictEqual(field.stored, field.initial))
  );
}

function partsOf(value: object): object {
  if (value instanceof Date) return [value.getTime()];
  return Symbol.iterator in value ? [...(value as Iterable<unknown>)] : value;
}
