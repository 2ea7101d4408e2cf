import { withoutGuards } from '@synod/compiler/internal';
import type { ModelSource } from '../types.js';
import type { RefinementInfo } from './types.js';

/**
 * The model without some guards. Its search checks only the refinements, because an invariant would often fail first,
 * and end the run before the step that has no counterpart.
 */
export function weakenedModel(
  { root, cfg, files }: ModelSource,
  { guards, levels }: RefinementInfo,
  removed: readonly string[],
): ModelSource {
  const chosen = guards.filter(({ id }) => removed.includes(id));
  const edited = Array.from(new Set(chosen.map(({ span }) => span.file)), (file) => {
    const inFile = chosen.filter(({ span }) => span.file === file);
    return [file, withoutGuards(files[file] ?? '', inFile)] as const;
  });
  const onlyProperties = [...new Set(levels.flatMap(({ properties }) => properties))];
  return { root, cfg, files: { ...files, ...Object.fromEntries(edited) }, onlyProperties };
}
