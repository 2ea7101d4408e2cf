/** What a cache entry costs besides its text, in characters. */
export const entryOverhead = 100;

export interface CacheLimits {
  /** In characters of text, which takes about a tenth of the memory of what is parsed from it. */
  readonly capacity: number;
  /** A full cache has helped if the text that was looked up is this many times its size. */
  readonly minReuse: number;
}

/** The first and the longest pause, as multiples of the number of lookups that filled the cache. */
const [minPause, maxPause] = [32, 512];

/** After its trial, a cache that is hardly ever hit skips some lookups for each miss. The rest notice later repeats. */
const [trialLookups, skipsPerMiss] = [1000, 250];

/**
 * Holds a cache of parsed text, and replaces it when it is full. Filling a cache costs more than parsing, so one that
 * rarely helped is not used for a while.
 */
export class BoundedCache<Cache> {
  readonly #create: () => Cache;
  readonly #limits: CacheLimits;
  #cache: Cache | undefined;
  #lookups = 0;
  #requested = 0;
  #size = 0;
  #pause = minPause;
  #lookupsToSkip = 0;

  constructor(create: () => Cache, limits: CacheLimits) {
    this.#create = create;
    this.#limits = limits;
  }

  /** Returns the cache for one lookup, or undefined during a pause. */
  use(): Cache | undefined {
    if (this.#lookupsToSkip === 0) return (this.#cache ??= this.#create());
    this.#lookupsToSkip -= 1;
    return undefined;
  }

  /** Records the length of the text that was looked up, and how much the cache grew as a result. */
  record(length: number, growth: number): void {
    this.#lookups += 1;
    this.#requested += length + entryOverhead;
    this.#size += growth;
    const isLosing = this.#size - 0.9 * this.#requested > this.#limits.capacity / 32;
    if (isLosing && growth > 0 && this.#lookups > trialLookups) this.#lookupsToSkip = skipsPerMiss;
    if (this.#size <= this.#limits.capacity) return;
    const hasHelped = this.#requested > this.#limits.minReuse * this.#size;
    this.#lookupsToSkip = hasHelped ? 0 : this.#pause * this.#lookups;
    this.#pause = hasHelped ? minPause : Math.min(4 * this.#pause, maxPause);
    this.#cache = undefined;
    this.#lookups = this.#requested = this.#size = 0;
  }
}
