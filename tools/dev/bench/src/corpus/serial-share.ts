import type { Profiler } from 'node:inspector';

export interface SearchProfile {
  readonly generated: number;
  /** The CPU time of all threads, including those of V8. */
  readonly totalSeconds: number;
  readonly serialSeconds: number;
}

type Activity = 'serial' | 'parallel' | 'waiting';

/** The innermost of these functions on a stack decides. Any other work, including garbage collection, counts as serial. */
const activities: ReadonlyMap<string, Activity> = new Map([
  ['expand', 'parallel'],
  ['checkRows', 'parallel'],
  ['reserve', 'serial'],
  ['receive', 'serial'],
  ['waitFor', 'waiting'],
  ['(idle)', 'waiting'],
]);

/** The part of the main thread's CPU time that no worker could take over. */
export function serialShare(nodes: readonly Profiler.ProfileNode[]): number {
  const byId = new Map(nodes.map((node) => [node.id, node]));
  const samples = { serial: 0, parallel: 0, waiting: 0 };
  const visit = (node: Profiler.ProfileNode | undefined, outer: Activity): void => {
    if (node === undefined) return;
    const activity = activities.get(node.callFrame.functionName) ?? outer;
    samples[activity] += node.hitCount ?? 0;
    for (const id of node.children ?? []) visit(byId.get(id), activity);
  };
  visit(nodes[0], 'serial');
  if (samples.parallel === 0) throw new Error('the profile has no sample of a search');
  return samples.serial / (samples.serial + samples.parallel);
}
