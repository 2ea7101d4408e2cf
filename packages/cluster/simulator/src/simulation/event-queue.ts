interface ScheduledEvent<T> {
  readonly time: number;
  readonly event: T;
}

/** A priority queue of events, ordered by time. Events with equal times are returned in insertion order. */
export class EventQueue<T> {
  /**
   * Sorted by descending time, which makes removal cheap. Insertion is usually cheap too, because most new events are
   * due soon.
   */
  private readonly entries: ScheduledEvent<T>[] = [];

  add(time: number, event: T): void {
    const { entries } = this;
    let [low, high] = [0, entries.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((entries[middle] as ScheduledEvent<T>).time <= time) high = middle;
      else low = middle + 1;
    }
    entries.splice(low, 0, { time, event });
  }

  /** Removes and returns the earliest event. */
  pop(): ScheduledEvent<T> | undefined {
    return this.entries.pop();
  }
}
