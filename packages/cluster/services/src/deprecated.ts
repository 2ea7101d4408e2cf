// Translates the names of earlier releases in what a program passes in. `index.ts` lists the deprecated exports.
/* oxlint-disable typescript/no-deprecated */
import type { ReplicateOptions } from './server/options.js';

/** If an option is given under both names, the new one wins. */
export function withCurrentOptionNames(options: ReplicateOptions): ReplicateOptions {
  const { figures, remember, gauges = figures, sessionRetentionMs = remember, ...rest } = options;
  return {
    ...rest,
    ...(gauges && { gauges }),
    ...(sessionRetentionMs !== undefined && { sessionRetentionMs }),
  };
}
