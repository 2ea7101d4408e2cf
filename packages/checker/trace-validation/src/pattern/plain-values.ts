import type { Pattern } from '@synod/state-space/core/internal';
import type { Observation } from '@synod/state-space/internal';
import type { Json } from '@synod/tla';
import type { EventParameters } from '../trace.js';

/** Whether the values of an object or an array are plain, so that reading them cannot fail and may be put off. */
export function arePlain(values: object, levels = 8): boolean {
  for (const name in values) {
    const json = values[name as keyof typeof values] as Json | undefined;
    const isScalar =
      typeof json === 'string' ||
      typeof json === 'boolean' ||
      (Number.isSafeInteger(json) && !Object.is(json, -0));
    if (name[0] === '#') return false;
    if (isScalar) continue;
    const isRecord = levels > 0 && json?.constructor === Object && Object.keys(json).length > 0;
    if (!isRecord || !arePlain(json as object, levels - 1)) return false;
  }
  return true;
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
    return this.#all.size;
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
