import { compileModel, exploreEngine, loadModules } from '@synod/compiler';
import { parseConfig } from '@synod/tla';
import { checkLiveness } from '../../../../../tools/trace/src/checker/explore/liveness.js';
import { type Live, liveModel } from './generate/temporal.js';

/** Whether the property of a specification holds, as `synod explore` finds it. */
export async function holdsHere(one: Live): Promise<boolean> {
  const { root, texts, cfg } = liveModel([one]);
  const modules = await loadModules(root, async (name) => texts[name]);
  const model = compileModel({ modules, root, config: parseConfig(cfg) });
  const found = await exploreEngine(model.engine, { steps: true });
  if (found.ending.type === 'property') return false;
  const { ending, unchecked } = checkLiveness(model, found, { unfair: false, deadline: undefined });
  for (const { why } of unchecked) throw new Error(why);
  return ending === undefined;
}
