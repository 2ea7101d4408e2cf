import { content } from '#content';
import type { Files } from './exercise.js';

/** Returns an embedded text, such as `specs/Voting.tla`. */
export function textOf(path: string): string {
  const text = content[path];
  if (text === undefined) throw new Error(`the course has no file ${path}`);
  return text;
}

/** Returns embedded texts, keyed by their names without the directory. */
export function filesOf(...paths: readonly string[]): Files {
  return Object.fromEntries(paths.map((path) => [path.slice(path.indexOf('/') + 1), textOf(path)]));
}

/** The paths of the embedded texts in a directory. */
export function pathsIn(dir: string): readonly string[] {
  return Object.keys(content).filter((path) => path.startsWith(`${dir}/`));
}
