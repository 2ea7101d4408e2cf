/** Something that happens at some time. */
interface Due<T> {
  readonly time: number;
  readonly what: T;
}

/** The things to come, in order of time. If times are equal, the one added first comes first. */
export class Agenda<T> {
  /** The next one is the last: it goes quickly, and what is added is mostly soon due. */
  private readonly entries: Due<T>[] = [];

  add(time: number, what: T): void {
    const { entries } = this;
    let [low, high] = [0, entries.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((entries[middle] as Due<T>).time <= time) high = middle;
      else low = middle + 1;
    }
    entries.splice(low, 0, { time, what });
  }

  /** Takes out the next one. */
  take(): Due<T> | undefined {
    return this.entries.pop();
  }
}
