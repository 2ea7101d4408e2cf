import { hasCode } from '../protocol/errors.js';
import type { TracedWatch } from '../server/watch-tracer.js';
import type { StoreEvent } from '../store/commands.js';
import type { WatchReplyV2 } from '../store/commands-v2.js';
import { checkAlarms } from './alarms.js';
import { type EtcdMember, toEtcdKeyValue } from './member.js';
import type { Call, Listener } from './wire/call.js';
import { asEtcdError, etcdError } from './wire/errors.js';
import type { Incoming, Outgoing } from './wire/schema.js';

type Response = Outgoing<'WatchResponse'>;

/**
 * As in etcd, historical events are sent in batches of 1,000 revisions. A batch is extended until it reaches `minBytes`,
 * and cut short at `maxBytes`. Live events are batched per event loop iteration, up to `liveBytes` per stream.
 */
const batch = { revisions: 1000, minBytes: 1_048_576, maxBytes: 16_777_216, liveBytes: 65_536 };

/** The size of a fragment, for watches that request fragmentation. It equals the default request limit. */
const maxFragmentBytes = 1.5 * 1024 * 1024;

const maxWatchesPerStream = 100_000;

/** The `watch_id` of responses that apply to no watch, or to all watches. */
const noWatch = '-1';

/** One call of the etcd Watch service, with any number of watches. */
export class WatchStream implements Listener<Incoming<'WatchRequest'>> {
  readonly member: EtcdMember;
  readonly call: Call<Response>;
  readonly watches: Map<string, Watch> = new Map();
  /** The watches that may not have been sent all events yet. */
  readonly unsynced: Set<Watch> = new Set();
  /** The size of the events buffered by this stream's watches. */
  bufferedBytes = 0;
  #nextId = 0;
  #wantsProgress = false;

  /** @param progressIntervalMs the interval between progress notifications on idle watches that request them */
  constructor(member: EtcdMember, call: Call<Response>, progressIntervalMs: number) {
    this.member = member;
    this.call = call;
    // A revision cannot be split, so the backlog may exceed the connection's limit.
    call.allowsExcess = true;
    const timer = setInterval(() => this.#notifyIdleWatches(), progressIntervalMs);
    call.onEnd(() => {
      clearInterval(timer);
      for (const watch of this.watches.values()) watch.stop();
    });
  }

  onRequest({
    create_request: create,
    cancel_request: cancel,
    progress_request: progress,
  }: Incoming<'WatchRequest'>): void {
    if (create !== undefined) this.#create(create);
    else if (progress !== undefined) {
      this.#wantsProgress = true;
      this.flushProgress();
    } else if (cancel !== undefined)
      this.watches.get(cancel.watch_id)?.cancel({ header: this.member.header() });
  }

  /** Responds to a pending progress request, once all watches are synced. */
  flushProgress(): void {
    if (!this.#wantsProgress || this.unsynced.size > 0 || this.call.hasEnded) return;
    this.#wantsProgress = false;
    this.#sendProgress(noWatch, [...this.watches.values()]);
  }

  #notifyIdleWatches(): void {
    if (this.call.isCongested) return;
    for (const [id, watch] of this.watches) {
      if (watch.request.progress_notify && watch.isIdle && !this.unsynced.has(watch))
        this.#sendProgress(id, [watch]);
      watch.isIdle = true;
    }
  }

  /**
   * Notifies watches that they have all events up to the current revision. This holds for every synced watch: while a
   * command is applied, the store either delivers its events or marks the watch as unsynced, and responses are sent in
   * order.
   */
  #sendProgress(id: string, watches: readonly Watch[]): void {
    const { revision } = this.member.size();
    // Send nothing if a watch starts at a future revision, because its client would resume from the current one.
    if (watches.length === 0 || watches.some(({ request }) => request.start_revision > revision)) return;
    for (const watch of watches) watch.send();
    for (const watch of watches) watch.traced?.onProgress(revision);
    this.call.send({ header: this.member.header(revision), watch_id: id });
  }

  #create(request: Incoming<'WatchCreate'>): void {
    // A watch that is created after the call has ended would never be stopped.
    if (this.call.hasEnded) return;
    checkAlarms(this.member);
    const { revision } = this.member.size();
    const header = this.member.header(revision);
    const problem = this.#validate(request) ?? this.#acquire();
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
    watch.subscribe();
  }

  /** Counts a watch against the member's limit, until the watch stops. @returns the rejection reason, if any */
  #acquire(): string | undefined {
    const reason = this.member.context.service.watches.acquire();
    return reason && `synod: ${reason}`;
  }

  #validate(request: Incoming<'WatchCreate'>): string | undefined {
    const { range_end: end, start_revision: start, watch_id: id } = request;
    if (start < 0) return etcdError('compacted').message;
    if (end.length > 0 && Buffer.compare(end, minKey) !== 0 && Buffer.compare(startKey(request), end) >= 0)
      return 'mvcc: watcher range is empty';
    if (id !== '0' && this.watches.has(id)) return 'mvcc: duplicate watch ID provided on the WatchStream';
    return this.watches.size < maxWatchesPerStream
      ? undefined
      : `synod: too many watches on this stream (the limit is ${maxWatchesPerStream}).`;
  }
}

/** The smallest key. As a range end, it means no upper bound. */
const minKey = Uint8Array.of(0);

function startKey({ key }: Incoming<'WatchCreate'>): Uint8Array {
  return key.length === 0 ? minKey : key;
}

/**
 * One watch. If its client is slow, it unsubscribes and later resumes at the next revision, so the history acts as its
 * queue.
 */
class Watch {
  readonly request: Incoming<'WatchCreate'>;
  /** Whether no events have been sent in the current progress interval. */
  isIdle = true;
  readonly traced: TracedWatch | undefined;
  readonly #stream: WatchStream;
  readonly #id: string;
  /** The first revision that the watch has not received. */
  #nextRevision: number;
  #unsent: Outgoing<'Event'>[] = [];
  #buffered = { revisions: 0, bytes: 0 };
  #unsubscribe: (() => void) | undefined;
  #isResumeScheduled = false;
  #isStopped = false;

  constructor(stream: WatchStream, id: string, request: Incoming<'WatchCreate'>, next: number) {
    this.#stream = stream;
    this.#id = id;
    this.request = request;
    this.#nextRevision = next;
    this.traced = stream.member.context.service.watchTracer?.trace({
      protocol: 'etcd',
      key: startKey(request),
      rangeEnd: request.range_end,
      // Not `next`, which is under test.
      start: request.start_revision || stream.member.size().revision + 1,
      omitsPuts: request.filters.includes('NOPUT'),
      omitsDeletions: request.filters.includes('NODELETE'),
      isSynced: () =>
        this.#unsubscribe !== undefined && !stream.unsynced.has(this) && this.#unsent.length === 0,
    });
  }

  subscribe(): void {
    const { member, unsynced } = this.#stream;
    const { range_end: rangeEnd, prev_kv: prevKv } = this.request;
    const query = {
      type: 'watch',
      key: startKey(this.request),
      rangeEnd,
      prevKv,
      revision: this.#nextRevision,
      inProcess: true,
    };
    this.#unsubscribe?.();
    this.#unsubscribe = undefined;
    if (this.#isStopped) return;
    unsynced.add(this);
    try {
      const onReply = (reply: unknown): boolean => this.#onReply(reply as WatchReplyV2);
      this.#unsubscribe = member.context.service.machine.subscribe(query, onReply, () => this.#resumeLater());
    } catch (error) {
      const reason = hasCode(error, 'compacted')
        ? { compact_revision: member.size().compacted }
        : { cancel_reason: asEtcdError(error).message };
      // etcd sends no revision here.
      this.cancel({ header: member.header(0), ...reason });
    }
  }

  stop(): void {
    if (!this.#isStopped) {
      this.#stream.member.context.service.watches.release();
      this.traced?.onEnd();
    }
    this.#isStopped = true;
    this.#unsubscribe?.();
    this.#stream.watches.delete(this.#id);
    this.#stream.unsynced.delete(this);
  }

  cancel(response: Response): void {
    this.send();
    this.stop();
    this.#stream.call.send({ ...response, watch_id: this.#id, canceled: true });
    this.#stream.flushProgress();
  }

  /** @returns false if the watch accepts no more events for now */
  #onReply({ revision, events, isBehind }: WatchReplyV2): boolean {
    const stream = this.#stream;
    const { unsynced, call } = stream;
    if (this.#isStopped) return false;
    // Drop the whole revision. It is requested again when the watch resumes.
    if (call.isCongested && events.length > 0) {
      this.#resumeLater();
      return false;
    }
    if (call.lacksCapacityFor(events.reduce((sum, { kv, prevKv }) => sum + sizeOf(kv) + sizeOf(prevKv), 0))) {
      this.#resumeLater('whenExcessAllowed');
      return false;
    }
    this.#nextRevision = Math.max(this.#nextRevision, revision + 1);
    if (isBehind === true) unsynced.add(this);
    const hasCaughtUp = events.length === 0 && isBehind !== true && unsynced.delete(this);
    this.#buffer(events);
    const { revisions, bytes } = this.#buffered;
    const isFull = unsynced.has(this)
      ? bytes >= (revisions >= batch.revisions ? batch.minBytes : batch.maxBytes)
      : stream.bufferedBytes >= batch.liveBytes;
    if (isFull || hasCaughtUp) this.send();
    else if (revisions === 1 && events.length > 0 && !unsynced.has(this)) setImmediate(() => this.send());
    // The stream's other watches may not have received the current command's events yet.
    if (hasCaughtUp) queueMicrotask(() => stream.flushProgress());
    return true;
  }

  #resumeLater(when: 'whenWritable' | 'whenExcessAllowed' = 'whenWritable'): void {
    const { unsynced, call } = this.#stream;
    unsynced.add(this);
    this.send();
    if (this.#isResumeScheduled) return;
    this.#isResumeScheduled = true;
    call[when](() => {
      this.#isResumeScheduled = false;
      this.subscribe();
    });
  }

  #buffer(events: readonly StoreEvent[]): void {
    if (events.length === 0) return;
    const { filters } = this.request;
    for (const { type, kv, prevKv } of events) {
      if (filters.includes(type === 'put' ? 'NOPUT' : 'NODELETE')) continue;
      this.#unsent.push({
        type: type === 'put' ? 'PUT' : 'DELETE',
        kv: toEtcdKeyValue(kv),
        prev_kv: prevKv && toEtcdKeyValue(prevKv),
      });
      const bytes = sizeOf(kv) + sizeOf(prevKv);
      this.#buffered.bytes += bytes;
      this.#stream.bufferedBytes += bytes;
    }
    this.#buffered.revisions += 1;
    this.#stream.call.setBufferedBytes(this.#stream.bufferedBytes);
  }

  /**
   * Sends the buffered events. The header has the revision up to which the watch is complete, because some clients
   * resume after it.
   */
  send(): void {
    const events = this.#unsent;
    this.#unsent = [];
    this.#stream.bufferedBytes -= this.#buffered.bytes;
    this.#stream.call.setBufferedBytes(this.#stream.bufferedBytes);
    this.#buffered = { revisions: 0, bytes: 0 };
    if (events.length === 0) return;
    const header = this.#stream.member.header(this.#nextRevision - 1);
    const fragments = this.request.fragment ? toFragments(events) : [events];
    for (const [i, fragment] of fragments.entries())
      this.#respond({ header, watch_id: this.#id, events: fragment, fragment: i < fragments.length - 1 });
    this.isIdle = false;
  }

  #respond(response: Response): void {
    this.#stream.call.send(response);
    if (this.traced === undefined) return;
    for (const { kv } of response.events ?? []) this.traced.onEvents(kv?.mod_revision ?? 0, 1);
    this.traced.onProgress(response.header?.revision ?? 0);
  }
}

/** An upper bound on the encoded size of a key-value pair. */
function sizeOf(kv: Pick<Outgoing<'KeyValue'>, 'key' | 'value'> | undefined): number {
  return kv === undefined ? 0 : (kv.key?.length ?? 0) + (kv.value?.length ?? 0) + 64;
}

function toFragments(events: readonly Outgoing<'Event'>[]): readonly (readonly Outgoing<'Event'>[])[] {
  const fragments: Outgoing<'Event'>[][] = [];
  let remainingBytes = -1;
  for (const event of events) {
    const size = sizeOf(event.kv) + sizeOf(event.prev_kv);
    if (size > remainingBytes) {
      fragments.push([]);
      remainingBytes = maxFragmentBytes;
    }
    fragments.at(-1)?.push(event);
    remainingBytes -= size;
  }
  return fragments;
}
