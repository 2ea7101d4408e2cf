import type { NodeLog } from '@synod/runtime';
import type { Handshake, ObservedChannel } from '@synod/runtime/internal';
import type { ApplyStream } from '../apply/stream.js';
import type { Members } from '../options.js';
import type { ServiceLogOptions } from '../service-options.js';
import type { LogStore } from '../store.js';
import type { TraceQueue } from '../trace/trace-queue.js';

/** The dependencies of a member for one membership configuration. */
export interface MemberOptions extends Pick<Members, 'cluster'> {
  readonly options: ServiceLogOptions;
  /** The configuration number. */
  readonly configuration: number;
  readonly store: LogStore;
  readonly applyStream: ApplyStream;
  /** Returns the free disk space in bytes, or undefined if it is unknown. */
  readonly freeBytes: () => Promise<number | undefined>;
  readonly channel: ObservedChannel;
  readonly handshake: Handshake;
  readonly log: NodeLog;
  /** Set if the member records a rotating trace. */
  readonly traceQueue?: TraceQueue | undefined;
  readonly fail: (error: unknown) => void;
  /** Called when a reconfiguration seals the log after `index` commands. `next` is the encoded next configuration. */
  readonly onStopExecuted: (index: number, next: Uint8Array) => void;
  /** Called when a peer reports that the next configuration has committed its first slot. */
  readonly onSuccessorActive: () => void;
}
