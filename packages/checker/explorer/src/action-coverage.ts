import type { Engine, EngineExploration } from '@synod/compiler/explore/internal';
import type { ActionCoverage } from './result.js';

/** The steps of each action, in the order of the specification. An action's count includes those of the actions inside it. */
export function actionCoverage(
  { actionPaths = [] }: Engine,
  { actionSteps = [] }: EngineExploration,
): readonly ActionCoverage[] {
  const totals = new Map<string, number>();
  for (const [index, path] of actionPaths.entries())
    for (const name of new Set(path)) totals.set(name, (totals.get(name) ?? 0) + (actionSteps[index] ?? 0));
  return Array.from(totals, ([name, steps]) => ({ name, steps }));
}

/**
 * The paths of the actions without a step, except those that occur only inside another such action. Empty unless all states were
 * explored, because an action may be enabled only in the others.
 */
export function neverEnabled(engine: Engine, search: EngineExploration): readonly (readonly string[])[] {
  // An external engine does not count steps.
  if (search.actionSteps === undefined) return [];
  if (search.ending.type !== 'complete' || search.left !== undefined || search.distinct === 0) return [];
  const unused = new Set(
    actionCoverage(engine, search).flatMap(({ name, steps }) => (steps === 0 ? [name] : [])),
  );
  const paths = (engine.actionPaths ?? []).flatMap((path) => {
    const at = path.findIndex((name) => unused.has(name));
    return at < 0 ? [] : [path.slice(0, at + 1)];
  });
  return [...new Map(paths.map((path) => [path.join(), path])).values()];
}
