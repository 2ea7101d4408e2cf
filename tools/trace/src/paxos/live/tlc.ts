import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { cfgDroppingConjunct, type LivenessModel, type Project } from '@synod/models/internal';
import { SynodError } from '@synod/tla';
import { isComplete } from '@synod/tla/internal';
import type { Tlc } from '@synod/tlc';
import { checkWithTlc, exitMeaning, withScratch } from '@synod/tlc/internal';

/** TLC's verdict on a model's liveness property, `Success`. */
export type TlcVerdict = {
  readonly exitCode: number;
  readonly seconds: number;
} & (
  | { readonly holds: true; readonly states: number }
  /** `length` is the number of states in the lasso. */
  | { readonly holds: false; readonly length: number }
);

/**
 * Checks a model's liveness with TLC. If `dropped` names a conjunct of `LiveSpec`, that conjunct is omitted.
 *
 * @throws SynodError if TLC reaches no verdict
 */
export async function tlcVerdict(
  tlc: Tlc,
  project: Project,
  model: LivenessModel,
  dropped: string | undefined,
): Promise<TlcVerdict> {
  const start = performance.now();
  return withScratch(async (dir, signal) => {
    const cfg = join(dir, `${model.entry.name}.cfg`);
    await writeFile(cfg, cfgDroppingConjunct(model, dropped));
    const outcome = await checkWithTlc(tlc, model.entry.name, { cwd: project.specs, signal, cfg });
    const { exitCode } = outcome;
    const common = { exitCode, seconds: (performance.now() - start) / 1000 };
    if (isComplete(outcome, exitCode)) {
      return { ...common, holds: true, states: outcome.counts?.distinct ?? 0 };
    }
    if (exitCode !== 13) {
      const reason = outcome.errors[0]?.replaceAll(/\s+/g, ' ') ?? '';
      const summary = `TLC could not check ${model.entry.name} (${exitMeaning(exitCode)})`;
      throw new SynodError('tlc-failed', reason === '' ? summary : `${summary}: ${reason}`);
    }
    // TLC prints the lasso's stuttering step or back edge as if it were another state.
    const length = outcome.trace.filter((state) => !/^\d+: (Stuttering|Back to state)/.test(state)).length;
    return { ...common, holds: false, length };
  });
}
