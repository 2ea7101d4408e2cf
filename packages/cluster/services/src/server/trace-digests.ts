import type { LogOptions } from '@synod/log';
import type { SessionStateMachine } from '../state/machine.js';

export interface TraceDigests {
  readonly logOptions: Pick<LogOptions, 'rotatingTrace'>;
  /** Receives each digest of the whole state that is computed to detect divergence. */
  readonly onStateDigest: (index: number, digest: number) => void;
}

/** Adds the digests that members compare to detect divergence to this member's trace, if tracing is enabled. */
export function traceDigests(
  { rotatingTrace }: Pick<LogOptions, 'rotatingTrace'>,
  machine: Pick<SessionStateMachine, 'digest'>,
): TraceDigests {
  let state: { readonly index: number; readonly digest: number } | undefined;
  return {
    logOptions: rotatingTrace
      ? { rotatingTrace: { ...rotatingTrace, digests: () => ({ results: machine.digest, state }) } }
      : {},
    onStateDigest(index, digest) {
      state = { index, digest };
    },
  };
}
