// Release baselines: releases/COMMIT/ holds samples of the data that a release wrote, unless an earlier one wrote the same.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

type Recorded<Content> = readonly [release: string, content: Content];

export const releasesDir: string = join(import.meta.dirname, 'releases');

export const readSample = (path: string): string => readFileSync(join(releasesDir, path), 'utf8');

export const releasesWith = (file: string): readonly string[] =>
  readdirSync(releasesDir).filter((name) => existsSync(join(releasesDir, name, file)));

/** Returns each release that has this JSON file, with its content. Throws if no release has it, so that no check passes vacuously. */
export function recorded<Content>(file: string): readonly Recorded<Content>[] {
  const releases = releasesWith(file);
  if (releases.length === 0) throw new Error(`no release in ${releasesDir} has ${file}`);
  return releases.map((name) => [name, JSON.parse(readSample(join(name, file)))]);
}
