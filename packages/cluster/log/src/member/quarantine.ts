import type { NodeId } from '@synod/roles';
import type { MemberOptions } from './options.js';

/** The members that the application reports as quarantined. */
export function isQuarantined({ options }: Pick<MemberOptions, 'options'>, id: NodeId): boolean {
  return options.quarantined?.().includes(id) === true;
}

/**
 * Whether this member may send its snapshot to another. After a restart, the application knows whether it is
 * quarantined only once it has applied the commands on its disk.
 *
 * @param recoveredIndex the number of commands that the member recovered from its disk
 */
export function maySendSnapshot(context: MemberOptions, recoveredIndex: number): boolean {
  const { options, applyStream } = context;
  if (options.quarantined === undefined) return true;
  return applyStream.index >= recoveredIndex && !isQuarantined(context, options.id);
}
