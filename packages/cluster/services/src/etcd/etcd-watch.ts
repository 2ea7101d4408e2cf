import { hasCode } from '../service-errors.js';
import type { StoreEvent } from '../store/commands.js';
import type { FullWatchReply } from '../store/full-commands.js';
import { checkAlarms } from './etcd-alarms.js';
import { type EtcdMember, keyValueOf } from './etcd-member.js';
import type { Call, Listener } from './wire/call.js';
import { asEtcdError, etcdError } from './wire/etcd-errors.js';
import type { Incoming, Outgoing } from './wire/etcd-messages.js';

type Response = Outgoing<'WatchResponse'>;

/**
 * Old changes come together, as from etcd: a thousand revisions, or more where they have less than `least` bytes, and fewer where
 * they have more than `most`. New ones of the same turn come together as long as all that a stream holds has less than `fresh`.
 */
const batch = { revisions: 1000, least: 1_048_576, most: 16_777_216, fresh: 65_536 };

/** The bytes of a fragment, for those who ask for fragments: the longest request. */
const longestFragment = 1.5 * 1024 * 1024;

const mostWatches = 100_000;

/** The id in answers that are for no watch, or for all. */
const noWatch = '-1';

/** One call of etcd's service Watch, with any number of watches. */
export class WatchStream implements Listener<Incoming<'WatchRequest'>> {
  readonly member: EtcdMember;
  readonly call: Call<Response>;
  readonly watches: Map<string, Watch> = new Map();
  /** The watches that may not have been sent all changes yet. */
  readonly behind: Set<Watch> = new Set();
  /** The bytes of changes that its watches hold. */
  held = 0;
  #nextId = 0;
  #wantsProgress = false;

  /** @param every the milliseconds after which a quiet watch that wants it hears how far the store is */
  constructor(member: EtcdMember, call: Call<Response>, every: number) {
    this.member = member;
    this.call = call;
    call.allowsExcess = true;
    const timer = setInterval(() => this.#notify(), every);
    call.whenOver(() => {
      clearInterval(timer);
      for (const watch of this.watches.values()) watch.stop();
    });
  }

  take({
    create_request: create,
    cancel_request: cancel,
    progress_request: progress,
  }: Incoming<'WatchRequest'>): void {
    if (create !== undefined) this.#create(create);
    else if (progress !== undefined) {
      this.#wantsProgress = true;
      this.settle();
    } else if (cancel !== undefined)
      this.watches.get(cancel.watch_id)?.cancel({ header: this.member.header() });
  }

  /** Answers a request for progress, as soon as no watch is behind. */
  settle(): void {
    if (!this.#wantsProgress || this.behind.size > 0) return;
    this.#wantsProgress = false;
    this.#progress(noWatch, [...this.watches.values()]);
  }

  #notify(): void {
    if (this.call.isCongested) return;
    for (const [id, watch] of this.watches) {
      if (watch.request.progress_notify && watch.isQuiet && !this.behind.has(watch))
        this.#progress(id, [watch]);
      watch.isQuiet = true;
    }
  }

  /**
   * Says that watches have all changes up to the present revision. That is so for each that is not behind: the store tells it of
   * a change within the command that makes it, or says there that it falls behind, and answers go out in their order.
   */
  #progress(id: string, watches: readonly Watch[]): void {
    const { revision } = this.member.size();
    // A client would go on from there, before the revision that it has asked for.
    if (watches.length === 0 || watches.some(({ request }) => request.start_revision > revision)) return;
    for (const watch of watches) watch.send();
    this.call.send({ header: this.member.header(revision), watch_id: id });
  }

  #create(request: Incoming<'WatchCreate'>): void {
    // Nothing would stop the watch any more.
    if (this.call.isOver) return;
    checkAlarms(this.member);
    const { revision } = this.member.size();
    const header = this.member.header(revision);
    const problem = this.#problemOf(request) ?? this.#acquire();
    if (problem !== undefined)
      return this.call.send({
        header,
        watch_id: noWatch,
        created: true,
        canceled: true,
        cancel_reason: problem,
      });
    let id = request.watch_id;
    if (id === '0') {
      while (this.watches.has(String(this.#nextId))) this.#nextId += 1;
      id = String(this.#nextId);
      this.#nextId += 1;
    }
    const watch = new Watch(this, id, request, request.start_revision || revision + 1);
    this.watches.set(id, watch);
    this.call.send({ header, watch_id: id, created: true });
    watch.follow();
  }

  /** Counts a watch against the member's limit, until it stops. @returns the reason to refuse it instead */
  #acquire(): string | undefined {
    const reason = this.member.parts.service.watches.acquire();
    return reason && `synod: ${reason}`;
  }

  #problemOf(request: Incoming<'WatchCreate'>): string | undefined {
    const { range_end: end, start_revision: start, watch_id: id } = request;
    if (start < 0) return etcdError('compacted').message;
    if (end.length > 0 && Buffer.compare(end, first) !== 0 && Buffer.compare(keyOf(request), end) >= 0)
      return 'mvcc: watcher range is empty';
    if (id !== '0' && this.watches.has(id)) return 'mvcc: duplicate watch ID provided on the WatchStream';
    return this.watches.size < mostWatches ? undefined : `synod: a stream may have ${mostWatches} watches.`;
  }
}

/** The first of all keys. As an end, it stands for the end of all keys. */
const first = Uint8Array.of(0);

function keyOf({ key }: Incoming<'WatchCreate'>): Uint8Array {
  return key.length === 0 ? first : key;
}

/** One watch. Where its client is slow it leaves the store, and comes again with the next revision: the history is its queue. */
class Watch {
  readonly request: Incoming<'WatchCreate'>;
  /** Whether it was sent no changes since the last look. */
  isQuiet = true;
  readonly #stream: WatchStream;
  readonly #id: string;
  /** The first revision that it has not heard of. */
  #next: number;
  #unsent: Outgoing<'Event'>[] = [];
  #held = { revisions: 0, bytes: 0 };
  #leave: (() => void) | undefined;
  #isComing = false;
  #isOver = false;

  constructor(stream: WatchStream, id: string, request: Incoming<'WatchCreate'>, next: number) {
    this.#stream = stream;
    this.#id = id;
    this.request = request;
    this.#next = next;
  }

  follow(): void {
    const { member, behind } = this.#stream;
    const { range_end: rangeEnd, prev_kv: prevKv } = this.request;
    const question = {
      type: 'watch',
      key: keyOf(this.request),
      rangeEnd,
      prevKv,
      revision: this.#next,
      inProcess: true,
    };
    this.#leave?.();
    this.#leave = undefined;
    if (this.#isOver) return;
    behind.add(this);
    try {
      const hear = (reply: unknown): boolean => this.#hear(reply as FullWatchReply);
      this.#leave = member.parts.service.machine.follow(question, hear, () => this.#comeAgain());
    } catch (error) {
      const reason = hasCode(error, 'compacted')
        ? { compact_revision: member.size().compacted }
        : { cancel_reason: asEtcdError(error).message };
      // etcd names no revision here.
      this.cancel({ header: member.header(0), ...reason });
    }
  }

  stop(): void {
    if (!this.#isOver) this.#stream.member.parts.service.watches.release();
    this.#isOver = true;
    this.#leave?.();
    this.#stream.watches.delete(this.#id);
    this.#stream.behind.delete(this);
  }

  cancel(response: Response): void {
    this.send();
    this.stop();
    this.#stream.call.send({ ...response, watch_id: this.#id, canceled: true });
    this.#stream.settle();
  }

  /** @returns false if it takes no more for now */
  #hear({ revision, events, isBehind }: FullWatchReply): boolean {
    const stream = this.#stream;
    const { behind, call } = stream;
    if (this.#isOver) return false;
    // Nothing of this revision is taken: it asks for it again.
    if (call.isCongested && events.length > 0) {
      this.#comeAgain();
      return false;
    }
    if (call.lacksRoomFor(events.reduce((sum, { kv, prevKv }) => sum + sizeOf(kv) + sizeOf(prevKv), 0))) {
      this.#comeAgain('whenRoomForExcess');
      return false;
    }
    this.#next = Math.max(this.#next, revision + 1);
    if (isBehind === true) behind.add(this);
    const hasCaughtUp = events.length === 0 && isBehind !== true && behind.delete(this);
    this.#hold(events);
    const { revisions, bytes } = this.#held;
    const isFull = behind.has(this)
      ? bytes >= (revisions >= batch.revisions ? batch.least : batch.most)
      : stream.held >= batch.fresh;
    if (isFull || hasCaughtUp) this.send();
    else if (revisions === 1 && events.length > 0 && !behind.has(this)) setImmediate(() => this.send());
    // Other watches of the stream may still have to hear of the command that runs.
    if (hasCaughtUp) queueMicrotask(() => stream.settle());
    return true;
  }

  #comeAgain(when: 'whenFree' | 'whenRoomForExcess' = 'whenFree'): void {
    const { behind, call } = this.#stream;
    behind.add(this);
    this.send();
    if (this.#isComing) return;
    this.#isComing = true;
    call[when](() => {
      this.#isComing = false;
      this.follow();
    });
  }

  #hold(events: readonly StoreEvent[]): void {
    if (events.length === 0) return;
    const { filters } = this.request;
    for (const { type, kv, prevKv } of events) {
      if (filters.includes(type === 'put' ? 'NOPUT' : 'NODELETE')) continue;
      this.#unsent.push({
        type: type === 'put' ? 'PUT' : 'DELETE',
        kv: keyValueOf(kv),
        prev_kv: prevKv && keyValueOf(prevKv),
      });
      const bytes = sizeOf(kv) + sizeOf(prevKv);
      this.#held.bytes += bytes;
      this.#stream.held += bytes;
    }
    this.#held.revisions += 1;
    this.#stream.call.hold(this.#stream.held);
  }

  /** Sends the changes that it holds. It has everything up to the revision in the header: some clients go on after that. */
  send(): void {
    const events = this.#unsent;
    this.#unsent = [];
    this.#stream.held -= this.#held.bytes;
    this.#stream.call.hold(this.#stream.held);
    this.#held = { revisions: 0, bytes: 0 };
    if (events.length === 0) return;
    const { member, call } = this.#stream;
    const header = member.header(this.#next - 1);
    const parts = this.request.fragment ? fragmentsOf(events) : [events];
    for (const [at, part] of parts.entries())
      call.send({ header, watch_id: this.#id, events: part, fragment: at < parts.length - 1 });
    this.isQuiet = false;
  }
}

/** The most bytes that a key with its value takes in a message. */
function sizeOf(kv: Pick<Outgoing<'KeyValue'>, 'key' | 'value'> | undefined): number {
  return kv === undefined ? 0 : (kv.key?.length ?? 0) + (kv.value?.length ?? 0) + 64;
}

function fragmentsOf(events: readonly Outgoing<'Event'>[]): readonly (readonly Outgoing<'Event'>[])[] {
  const parts: Outgoing<'Event'>[][] = [];
  let left = -1;
  for (const event of events) {
    const size = sizeOf(event.kv) + sizeOf(event.prev_kv);
    if (size > left) {
      parts.push([]);
      left = longestFragment;
    }
    parts.at(-1)?.push(event);
    left -= size;
  }
  return parts;
}
