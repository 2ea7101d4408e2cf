import { expect } from 'vitest';
import type { ModelSource } from '../src/types.js';
import { Explainer } from '../src/worker/explain.js';
import { ModelSession } from '../src/worker/model-session.js';

/** Takes the steps of a path without some guards, and explains each. */
export async function explainRun(source: ModelSource, path: readonly string[], off: readonly string[] = []) {
  const explainer = await Explainer.open(source, off);
  const run = (await ModelSession.open(explainer.weakened)).replay({ path });
  expect(run).toHaveLength(path.length);
  const steps = run.map((step, index) => explainer.explain(run[index - 1]?.state, step));
  return { outline: explainer.outline, run, steps };
}
