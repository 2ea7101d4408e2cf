// Release baselines: releases/COMMIT/ holds the public interfaces of that release, and samples of the data that it wrote.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** Names in groups, such as the options of each command. */
export type Names = Readonly<Record<string, readonly string[]>>;

type Recorded<Content> = readonly [release: string, content: Content];

export const releasesDir: string = join(import.meta.dirname, 'releases');

export const readSample = (path: string): string => readFileSync(join(releasesDir, path), 'utf8');

/** Returns each release that has this JSON file, with its content. Throws if no release has it, so that no check passes vacuously. */
export function recorded<Content>(file: string): readonly Recorded<Content>[] {
  const releases = readdirSync(releasesDir).filter((name) => existsSync(join(releasesDir, name, file)));
  if (releases.length === 0) throw new Error(`no release in ${releasesDir} has ${file}`);
  return releases.map((name) => [name, JSON.parse(readSample(join(name, file)))]);
}

/** Returns the recorded names that no longer exist, each with its group. */
export function missingNames(before: Names, after: Names): readonly string[] {
  const groups = Object.entries(before);
  if (groups.length === 0 || groups.some(([, names]) => names.length === 0))
    throw new Error('the baseline is empty, or has an empty group');
  return groups.flatMap(([group, names]) =>
    names.filter((name) => !after[group]?.includes(name)).map((name) => `${group}: ${name}`),
  );
}

export const sortedSet = (names: Iterable<string>): readonly string[] => [...new Set(names)].toSorted();
