import type { LogOptions } from '@synod/log';
import type { SessionStateMachine } from '../state/machine.js';

export interface TraceDigests {
  readonly logOptions: Pick<LogOptions, 'rotatingTrace'>;
  /** Receives each digest of the whole state that the consistency check computes. */
  readonly onStateDigest: (index: number, digest: number) => void;
}

/** Passes the digests of the consistency check to the member's trace, if it records one. */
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
