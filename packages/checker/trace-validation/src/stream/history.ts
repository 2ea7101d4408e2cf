import type { EventList, TraceEvent } from '../trace.js';
import { noPast, type Past } from './causal-order.js';
import type { Checkpoint } from './checkpoint.js';
import { blockEvents, maxExplainedEvents, maxKeptEvents, windowEvents } from './sizes.js';

/** Compact storage for events that will probably not be needed again. */
export interface EventArchive extends EventList {
  add(events: readonly TraceEvent[]): void;
  read(): TraceEvent[];
}

/** A point of a run from which matching can continue. */
export interface Mark {
  readonly checkpoint: Checkpoint;
  readonly past: Past;
}

/** The events that follow a mark. */
export interface Stretch extends Mark {
  readonly events: TraceEvent[];
}

/**
 * The matched events of a run that may still be needed: a window of recent ones for the report, and an archive of
 * those since the last checkpoint from which a failure is conclusive.
 */
export class History {
  /** The point after the matched events. */
  head: Mark;
  #blocks: Stretch[] = [];
  #archived: { readonly from: Mark; readonly archive: EventArchive } | undefined;
  readonly #createArchive: () => EventArchive;
  readonly #explainsAll: boolean;

  /** @param explainsAll whether the report should cover the whole run, if that is not too long */
  constructor(start: Checkpoint, explainsAll: boolean, createArchive: () => EventArchive = arrayArchive) {
    this.head = { checkpoint: start, past: noPast };
    this.#explainsAll = explainsAll;
    this.#createArchive = createArchive;
  }

  /** Adds events after a mark, which is the head or the start of `recent`, in place of any that followed it. */
  append(from: Mark, events: readonly TraceEvent[], to: Mark): void {
    if (from.checkpoint !== this.head.checkpoint)
      this.#blocks = this.#blocks.filter(({ checkpoint }) => checkpoint.position < from.checkpoint.position);
    const last = this.#blocks.at(-1);
    // A checkpoint keeps its engine alive, so there must be few of them, however small the batches are.
    if (last !== undefined && last.events.length + events.length <= blockEvents) last.events.push(...events);
    else this.#blocks.push({ ...from, events: [...events] });
    this.head = to;
    const { position } = to.checkpoint;
    if (position <= maxKeptEvents) return;
    while (position - (this.#blocks[1]?.checkpoint.position ?? position) >= windowEvents) this.#dropOldest();
  }

  /** The window. */
  recent(): Stretch {
    const start = this.head.checkpoint.position - windowEvents;
    return this.#joined(
      this.#blocks.slice(
        Math.max(
          0,
          this.#blocks.findLastIndex(({ checkpoint }) => checkpoint.position <= start),
        ),
      ),
    );
  }

  /** Everything that has been kept. A validation from its checkpoint is conclusive. */
  all(): Stretch {
    const blocks = this.#joined(this.#blocks);
    if (this.#archived === undefined) return blocks;
    const { from, archive } = this.#archived;
    return { ...from, events: [...archive.read(), ...blocks.events] };
  }

  /** The events of `all` and then some others, without decoding them. */
  followedBy(...later: readonly EventList[]): EventList {
    const lists = [this.#archived?.archive ?? [], this.#joined(this.#blocks).events, ...later];
    const at = (position: number, list = 0): TraceEvent | undefined => {
      const { length = Infinity } = lists[list] ?? {};
      return position < length ? lists[list]?.at(position) : at(position - length, list + 1);
    };
    return { length: lists.reduce((sum, { length }) => sum + length, 0), at };
  }

  #joined(blocks: readonly Stretch[]): Stretch {
    return { ...(blocks[0] ?? this.head), events: blocks.flatMap(({ events }) => events) };
  }

  #dropOldest(): void {
    const { events, ...from } = this.#blocks.shift() as Stretch;
    const { isExhaustive, hasExcluded, position } = (this.#blocks[0] as Stretch).checkpoint;
    // Only a search from before an excluded step can tell whether the constraint causes a divergence.
    if (!isExhaustive || ((this.#explainsAll || hasExcluded) && position <= maxExplainedEvents))
      (this.#archived ??= { from, archive: this.#createArchive() }).archive.add(events);
    else this.#archived = undefined;
  }
}

export function arrayArchive(): EventArchive {
  const all: TraceEvent[] = [];
  const add = (events: readonly TraceEvent[]): void => events.forEach((event) => all.push(event));
  return Object.assign(all, { add, read: () => [...all] });
}
