import type { Tlc } from './find.js';
import { exitMeaning, type RunTlcRequest, runTlc } from './run.js';
import { withScratch } from './scratch.js';

/** The operations that trace validation needs. The conformance package declares the same shape and receives it as an argument. */
export interface TlcRunner {
  readonly withScratch: typeof withScratch;
  readonly run: (request: Omit<RunTlcRequest, 'tlc' | 'stdio'>) => Promise<number>;
  readonly exitMeaning: typeof exitMeaning;
}

export function tlcRunner(tlc: Pick<Tlc, 'jar' | 'java'>): TlcRunner {
  return { withScratch, run: (request) => runTlc({ ...request, tlc, stdio: 'pipe' }), exitMeaning };
}
