import type { Pattern } from '@synod/state-space/core/internal';
import type { Observation } from '@synod/state-space/internal';
import { fromJson, type Json, key } from '@synod/tla';
import type { EventParameters } from '../trace.js';

/**
 * Whether the values of an object or an array are plain, so that reading them cannot fail and may be put off. Some valid
 * values are not plain: `{}`, `-0`, `#bigint`, and deeply nested ones.
 *
 * @param isComplete whether they are compared in full, which rules out `#contains` and `#exact`
 */
export function arePlain(values: object, isComplete = false, levels = 16): boolean {
  if (Array.isArray(values)) return values.every((json) => isPlain(json, isComplete, levels));
  for (const name in values)
    if (!isPlain(values[name as keyof typeof values], isComplete, levels)) return false;
  return true;
}

function isPlain(json: unknown, isComplete: boolean, levels: number): boolean {
  if (typeof json === 'string' || typeof json === 'boolean') return true;
  if (typeof json === 'number') return Number.isSafeInteger(json) && !Object.is(json, -0);
  if (levels === 0) return false;
  if (Array.isArray(json)) return arePlain(json, true, levels - 1);
  if (json?.constructor !== Object) return false;
  let hasFields = false;
  for (const name in json) {
    const content = json[name as keyof typeof json];
    if (name[0] === '#')
      return Object.keys(json).length === 1 && isPlainTag(name, content, isComplete, levels - 1);
    if (!isPlain(content, isComplete, levels - 1)) return false;
    hasFields = true;
  }
  return hasFields;
}

function isPlainTag(tag: string, content: unknown, isComplete: boolean, levels: number): boolean {
  if (tag === '#exact') return !isComplete && isPlain(content, true, levels);
  if (!Array.isArray(content)) return false;
  if (tag === '#contains') return !isComplete && arePlain(content, false, levels);
  if (tag !== '#map') return (tag === '#set' || tag === '#tup') && arePlain(content, true, levels);
  const keys = new Set<unknown>();
  for (const pair of content) {
    if (!Array.isArray(pair) || pair.length !== 2) return false;
    if (!isPlain(pair[0], true, levels) || !isPlain(pair[1], isComplete, levels)) return false;
    keys.add(typeof pair[0] === 'object' ? key(fromJson(pair[0])) : pair[0]);
  }
  return keys.size === content.length;
}

/** Builds its patterns on demand, because an event that is matched in place needs none. */
export class LazyPatterns implements Observation {
  readonly json: { readonly [name: string]: Json };
  readonly #read: (json: Json) => Pattern;
  #patterns: Map<string, Pattern> | undefined;

  constructor(json: object, read: (json: Json) => Pattern) {
    this.json = json as LazyPatterns['json'];
    this.#read = read;
  }

  get #all(): Observation {
    if (this.#patterns !== undefined) return this.#patterns;
    this.#patterns = new Map();
    for (const name in this.json) this.#patterns.set(name, this.#read(this.json[name] as Json));
    return this.#patterns;
  }

  get size(): number {
    return this.#patterns?.size ?? Object.keys(this.json).length;
  }

  get(name: string): Pattern | undefined {
    return this.#all.get(name);
  }

  has(name: string): boolean {
    return this.#all.has(name);
  }

  forEach(visit: Parameters<Observation['forEach']>[0]): void {
    this.#all.forEach(visit);
  }

  keys(): MapIterator<string> {
    return this.#all.keys();
  }

  values(): MapIterator<Pattern> {
    return this.#all.values();
  }

  entries(): MapIterator<[string, Pattern]> {
    return this.#all.entries();
  }

  [Symbol.iterator](): MapIterator<[string, Pattern]> {
    return this.entries();
  }
}

export class LazyParameters {
  readonly by: EventParameters['by'];
  readonly patterns: LazyPatterns;

  constructor(patterns: LazyPatterns) {
    this.by = Array.isArray(patterns.json) ? 'position' : 'name';
    this.patterns = patterns;
  }

  get values(): EventParameters['values'] {
    return this.by === 'name' ? this.patterns : [...this.patterns.values()];
  }
}
