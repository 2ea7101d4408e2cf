import { maxLineBytes } from '../read/split-lines.js';

/** The limit on an unfinished message together with the records that wait for it. */
const maxHeldSize = maxLineBytes;

/** Where an entry of a log belongs, if its writer may have split a message. */
export interface PartOf {
  readonly stream: string;
  readonly isLast: boolean;
}

/** The entries of a log that make up one message. */
export interface Message<T> {
  readonly parts: readonly [T, ...T[]];
  /** Why its end is missing, if it is. */
  readonly problem?: string | undefined;
}

interface HeldMessage<T> extends Message<T> {
  readonly parts: [T, ...T[]];
  problem?: string | undefined;
  readonly stream: string;
  size: number;
  isOpen: boolean;
}

export const endsInsideMessage = 'the log ends inside a message that was split into partial lines';

/**
 * Groups the parts of split messages, per stream. Messages are returned in the order of their first parts, which is the
 * order in which the program started to write them.
 */
export class PartJoiner<T> {
  /** The number of entries that continued a message. */
  continuations = 0;
  /** By stream. The rest of a message that was too long is dropped, because it has been reported. */
  readonly #unfinished = new Map<string, HeldMessage<T> | 'dropped'>();
  #held: HeldMessage<T>[] = [];
  #heldSize = 0;

  /**
   * @param size the length of the entry
   * @returns the messages that are complete now
   */
  push(entry: T, size: number, part: PartOf | undefined): readonly Message<T>[] {
    const isLast = part?.isLast !== false;
    const started = part && this.#unfinished.get(part.stream);
    if (started === undefined && isLast && this.#held.length === 0) return [{ parts: [entry] }];
    if (started !== undefined) this.continuations += 1;
    if (part?.isLast === true) this.#unfinished.delete(part.stream);
    if (started === 'dropped') return [];
    const message = started ?? { parts: [entry], stream: part?.stream ?? '', size: 0, isOpen: true };
    if (started === undefined) this.#held.push(message);
    if (!isLast) this.#unfinished.set(message.stream, message);
    started?.parts.push(entry);
    message.size += size;
    message.isOpen = !isLast;
    this.#heldSize += size;
    return this.#release();
  }

  /** Call at the end of the log. */
  end(): readonly Message<T>[] {
    return this.#held
      .splice(0)
      .map(({ parts, isOpen, problem }) => ({ parts, problem: isOpen ? endsInsideMessage : problem }));
  }

  #release(): readonly Message<T>[] {
    let count = 0;
    for (const message of this.#held) {
      if (message.isOpen) {
        if (this.#heldSize <= maxHeldSize) break;
        this.#unfinished.set(message.stream, 'dropped');
        message.problem = `a message that was split into partial lines does not end within ${maxHeldSize / 1024 / 1024} MiB of log`;
      }
      this.#heldSize -= message.size;
      count += 1;
    }
    return count === 0 ? [] : this.#held.splice(0, count);
  }
}
