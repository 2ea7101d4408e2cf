import { outcomeReader, type TlcOutcome } from '@synod/tla';
import type { Tlc } from './find.js';
import { runTlc } from './run.js';

/** Checks a model with TLC. One worker and a fixed fingerprint function make the outcome reproducible. */
export async function checkWithTlc(
  tlc: Tlc,
  model: string,
  { cwd, signal, cfg }: { readonly cwd: string; readonly signal: AbortSignal; readonly cfg?: string },
): Promise<TlcOutcome & { readonly exitCode: number }> {
  const reader = outcomeReader();
  const config = cfg === undefined ? [] : ['-config', cfg];
  const args = ['-tool', '-workers', '1', '-fp', '0', ...config, model];
  const exitCode = await runTlc({ tlc, arguments: args, cwd, signal, stdio: 'pipe', onLine: reader.line });
  reader.end();
  return { ...reader.outcome(), exitCode };
}
