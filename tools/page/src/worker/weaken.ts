import { type Guard, withoutGuards } from '@synod/compiler/internal';
import type { ModelSource } from '../types.js';

/** The model with each of these guards replaced by TRUE. */
export function weakenedModel(source: ModelSource, guards: readonly Guard[]): ModelSource {
  const edited = Array.from(new Set(guards.map(({ span }) => span.file)), (file) => {
    const inFile = guards.filter(({ span }) => span.file === file);
    return [file, withoutGuards(source.files[file] ?? '', inFile)] as const;
  });
  return { ...source, files: { ...source.files, ...Object.fromEntries(edited) } };
}
