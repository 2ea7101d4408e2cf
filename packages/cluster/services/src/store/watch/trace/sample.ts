import type { WatchDescription } from '../../../server/watch-tracer.js';
import { changeAfter, changedItem, itemBefore, revisionOf } from '../../history.js';
import { keyBytesOf } from '../../items.js';
import { fromBinaryString } from '../../keys.js';
import type { State } from '../../state.js';

/** A watch's request. Keys are binary strings, because a view would keep the whole network buffer in memory. */
export interface WatchRequest extends Omit<WatchDescription, 'key' | 'rangeEnd' | 'isSynced'> {
  readonly id: number;
  readonly key: string;
  readonly rangeEnd: string;
}

/** The work that all samples may still do in this interval, in changes examined. */
export interface Budget {
  left: number;
}

type Events = [revision: number, count: number];

/** The most revisions that wait for their counterpart: matched but not sent yet, or sent but not matched yet. */
const maxPending = 16_384;

const maxRevisionsPerRecord = 256;

/**
 * Collects the revisions that matched one watch and those that it was sent. It does not compare them; the validator does.
 * It finds the matches in the history by itself, and shares no code with the registry that it checks.
 */
export class Sample {
  readonly #request: WatchRequest;
  readonly #isWatched: (key: Buffer) => boolean;
  #state: State;
  /** The next change to examine. As a pin, it keeps compacted changes in memory until they are examined. */
  #position = { change: 0 };
  /** The first revision that no record covers. */
  #from: number;
  #matched: Events[] = [];
  readonly #sent: Events[] = [];
  /** The first revision that did not fit in `#sent`. */
  #droppedRevision = Number.POSITIVE_INFINITY;

  /** @param from a revision that is not compacted */
  constructor(request: WatchRequest, state: State, from: number) {
    this.#request = request;
    this.#isWatched = keyFilter(request);
    this.#state = state;
    this.#from = from;
    this.#seek();
  }

  /** The state that the last `match` examined. */
  get state(): State {
    return this.#state;
  }

  onSent(revision: number, count: number): void {
    if (this.#droppedRevision < Number.POSITIVE_INFINITY) return;
    if (this.#sent.length < maxPending) addEvents(this.#sent, revision, count);
    else this.#droppedRevision = revision;
  }

  /**
   * Examines new changes while the budget lasts.
   *
   * @param matchCost what each matching change costs in addition
   * @returns false if the sample has fallen so far behind that it must end
   */
  match(state: State, budget: Budget, matchCost: number): boolean {
    if (state !== this.#state) {
      // A snapshot has replaced the state, and positions in its history differ.
      if (this.#from < state.compacted) return false;
      this.release();
      this.#state = state;
      this.#matched = [];
      this.#seek();
    }
    const { history, slabs } = state;
    const { omitsPuts = false, omitsDeletions = false } = this.#request;
    const position = this.#position;
    for (
      ;
      position.change < history.end && budget.left > 0 && this.#matched.length < maxPending;
      position.change += 1
    ) {
      budget.left -= 1;
      const revision = revisionOf(history, position.change);
      const item = changedItem(history, position.change);
      if (revision < this.#from || (item === 0 ? omitsDeletions : omitsPuts)) continue;
      if (!this.#isWatched(keyBytesOf(slabs.buffers, item || itemBefore(history, position.change)))) continue;
      addEvents(this.#matched, revision, 1);
      budget.left -= matchCost;
    }
    return position.change >= history.start && this.#droppedRevision === Number.POSITIVE_INFINITY;
  }

  /**
   * Returns the fields of the records that are complete. Each has both lists for its own span of revisions, so it can be
   * checked wherever the trace starts or ends.
   *
   * @param sentThrough the revision up to which the watch should have been sent all events
   */
  *takeRecords(sentThrough: number): Generator<string, void, undefined> {
    const { id, protocol, start } = this.#request;
    const { history, revision } = this.#state;
    const { change } = this.#position;
    const matchedThrough = change < history.end ? revisionOf(history, change) - 1 : revision;
    const last = Math.max(this.#from - 1, Math.min(sentThrough, matchedThrough, this.#droppedRevision - 1));
    do {
      const from = this.#from;
      const through = Math.min(last, this.#matched[maxRevisionsPerRecord - 1]?.[0] ?? last);
      const [matched, sent] = [takeThrough(this.#matched, through), takeThrough(this.#sent, through)];
      this.#from = through + 1;
      if (matched.length + sent.length > 0)
        yield JSON.stringify({ watch: id, protocol, start, from, through, matched, sent }).slice(1, -1);
    } while (this.#from <= last);
  }

  release(): void {
    this.#state.history.pins.delete(this.#position);
  }

  #seek(): void {
    const { history } = this.#state;
    this.#position = { change: changeAfter(history, this.#from - 1) };
    history.pins.add(this.#position);
  }
}

function keyFilter(request: WatchRequest): (key: Buffer) => boolean {
  const [first, end] = [fromBinaryString(request.key), fromBinaryString(request.rangeEnd)];
  if (request.rangeEnd === '') return (key) => key.equals(first);
  return (key) => key.compare(first) >= 0 && (request.rangeEnd === '\0' || key.compare(end) < 0);
}

function addEvents(list: Events[], revision: number, count: number): void {
  const last = list.at(-1);
  if (last?.[0] === revision) last[1] += count;
  else list.push([revision, count]);
}

/** Removes the entries before the first one after `through`. A revision with one event is written without its count. */
function takeThrough(list: Events[], through: number): readonly (number | Events)[] {
  const end = list.findIndex(([revision]) => revision > through);
  return list.splice(0, end < 0 ? list.length : end).map((events) => (events[1] === 1 ? events[0] : events));
}
