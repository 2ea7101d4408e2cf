import type { Tlc } from './find.js';
import { exitMeaning, type RunTlcRequest, runTlc } from './run.js';
import { withScratch } from './scratch.js';

/** The TLC operations for trace validation. Injected into the conformance package, which declares the same interface. */
export interface TlcRunner {
  readonly withScratch: typeof withScratch;
  readonly run: (request: Omit<RunTlcRequest, 'tlc' | 'stdio'>) => Promise<number>;
  readonly exitMeaning: typeof exitMeaning;
}

export function tlcRunner(tlc: Pick<Tlc, 'jar' | 'java'>): TlcRunner {
  return { withScratch, run: (request) => runTlc({ ...request, tlc, stdio: 'pipe' }), exitMeaning };
}
