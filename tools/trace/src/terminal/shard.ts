import { thousands } from '@synod/tla/internal';
import type { ShardReport } from '@synod/validate';

/** Says which part of the input a run had. */
export function shardText({ index, count, selected, total }: ShardReport, items: 'files' | 'seeds'): string {
  return `shard ${index}/${count} has ${thousands(selected)} of ${thousands(total)} ${items}`;
}
