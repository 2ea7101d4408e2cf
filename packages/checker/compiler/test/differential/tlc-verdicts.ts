import type { Tlc } from '../../../tlc/src/index.js';
import { runTlcOnBatch } from './batch.js';
import type { Specification } from './generate/specification.js';
import { standaloneModel } from './modules.js';
import { tlcError } from './result.js';
import { summarizeRun } from './summary.js';
import { filesOf, tlcRun } from './tlc/tlc.js';
import { endingText, type Verdict } from './verdict.js';

/** TLC's verdicts. The specifications in `standalone` run individually, and the others run in batches. */
export async function tlcVerdicts(
  tlc: Tlc,
  specifications: readonly Specification[],
  standalone: ReadonlySet<number>,
): Promise<ReadonlyMap<number, Verdict>> {
  const verdicts = new Map<number, Verdict>();
  const batches = new Map<string, Specification[]>();
  for (const spec of specifications) {
    if (standalone.has(spec.number)) verdicts.set(spec.number, await runTlcStandalone(tlc, spec));
    else {
      const name = spec.symmetry ?? String(spec.hasView);
      batches.set(name, [...(batches.get(name) ?? []), spec]);
    }
  }
  for (const batch of batches.values()) {
    for (const [number, verdict] of await runTlcOnBatch(tlc, batch)) verdicts.set(number, verdict);
  }
  return verdicts;
}

async function runTlcStandalone(tlc: Tlc, specification: Specification): Promise<Verdict> {
  const run = await tlcRun(tlc, 'Specification', filesOf(standaloneModel(specification)));
  const summary = summarizeRun(run);
  if (summary !== undefined) {
    return { ending: endingText(summary), isConstant: summary.isConstant === true };
  }
  const result = tlcError(run.outcome.errors.join('\n'));
  if (!('error' in result)) throw new Error(run.text);
  return result;
}
