import type { LogOptions } from '@synod/log';
import type { SessionStateMachine } from '../state/machine.js';
import type { TraceRecords } from './trace-records.js';

export interface TraceDigests {
  readonly logOptions: Pick<LogOptions, 'rotatingTrace'>;
  /** Receives each digest of the whole state that is computed to detect divergence. */
  readonly onStateDigest: (index: number, digest: number) => void;
}

/** If tracing is enabled, adds digests to this member's trace. Members compare these digests to detect divergence. */
export function traceDigests(
  { rotatingTrace }: Pick<LogOptions, 'rotatingTrace'>,
  machine: Pick<SessionStateMachine, 'digest'>,
  trace: TraceRecords | undefined,
): TraceDigests {
  let state: { readonly index: number; readonly digest: number } | undefined;
  const options = rotatingTrace && { ...rotatingTrace, digests: () => ({ results: machine.digest, state }) };
  return {
    logOptions: options && trace ? { rotatingTrace: options } : {},
    onStateDigest(index, digest) {
      state = { index, digest };
    },
  };
}
