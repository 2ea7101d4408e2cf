import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

interface StudyIndex {
  readonly algorithms: readonly { readonly model: string; readonly fails: object }[];
}

/**
 * Says what an algorithm of the study is known to violate. Its cfg file lists only the invariants that hold, so that its
 * whole state space can be exported, and a bare pass would mislead.
 *
 * @param file the module of a bundled model in `specs/study`
 */
export function studyNote(file: string): string | undefined {
  const name = basename(file, '.tla');
  const index = join(dirname(file), 'study.json');
  if (!existsSync(index)) return undefined;
  const { algorithms } = JSON.parse(readFileSync(index, 'utf8')) as StudyIndex;
  const violated = Object.keys(algorithms.find(({ model }) => model === name)?.fails ?? {});
  if (violated.length === 0) return undefined;
  return `${name} violates ${violated.join(', ')}, which its cfg file leaves out; run "synod study ${name}"`;
}
