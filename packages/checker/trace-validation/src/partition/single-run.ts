import type { TraceHeader } from '@synod/state-space/internal';
import { InputError } from '@synod/tla';

/**
 * Rejects a partitioned log, for code that would take all its instances for one run.
 *
 * @param owner the function or engine, for the message
 */
export function assertSingleRun({ partition, place }: TraceHeader, owner: string): void {
  if (partition === undefined) return;
  const message = `partitionBy: ${owner} validates a single run, but this log has one run per key. Use "synod validate" with the engine spec, graph or model; in a program, use reportTrace or splitInstances.`;
  throw new InputError('partitioned', message, place);
}
