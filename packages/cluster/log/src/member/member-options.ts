import type { ByteChannel, NodeLog } from '@synod/runtime';
import type { Acquaintances } from '@synod/runtime/internal';
import type { LogOptions, Members } from '../log-options.js';
import type { LogStore } from '../log-store.js';
import type { Program } from '../program/entries.js';

/** Everything that a member is given in one configuration of its log. */
export interface MemberOptions extends Pick<Members, 'cluster'> {
  readonly options: LogOptions;
  readonly configuration: number;
  readonly store: LogStore;
  readonly program: Program;
  /** The bytes that are free on the disk. */
  readonly free: () => Promise<number | undefined>;
  readonly channel: ByteChannel;
  readonly others: Acquaintances;
  readonly log: NodeLog;
  readonly fail: (error: unknown) => void;
  /** Called when the log has ended after so many commands. `next` names the members that go on. */
  readonly ended: (index: number, next: Uint8Array) => void;
  /** Called when another member says that those who go on have chosen something. */
  readonly goneOn: () => void;
}
