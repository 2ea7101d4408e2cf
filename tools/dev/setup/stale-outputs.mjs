// The compiler never deletes the output of a renamed source file, so Turborepo would cache it and `npm pack` would ship it.
// The compiler also trusts its .tsbuildinfo even if an output is missing, and `tsc -b` skips a source that is older than
// that file: one that was saved during the last compilation, or restored with its old mtime.
import { existsSync, readdirSync, rmSync, statSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { packageDirs } from './packages.mjs';

const outputSuffixes = ['.js', '.js.map', '.d.ts', '.d.ts.map'];

/** @param changed the packages in which the compiler must compare the sources' contents instead of their times */
export function removeStaleOutputs(root, changed = []) {
  for (const dir of packageDirs(root)) {
    const [src, dist] = [join(root, dir, 'src'), join(root, dir, 'dist')];
    if (existsSync(dist)) cleanPackage(src, dist, changed.includes(dir));
  }
}

function cleanPackage(src, dist, isChanged) {
  const outputs = readdirSync(dist, { recursive: true });
  const sources = readdirSync(src, { recursive: true }).filter((file) => /(?<!\.test|\.d)\.tsx?$/.test(file));
  const modules = new Set(sources.map((file) => file.replace(/\.tsx?$/, '')));
  // Only the compiler writes declarations, so this leaves bundles alone.
  const compiled = outputs
    .filter((file) => file.endsWith('.d.ts'))
    .map((file) => file.replace(/\.d\.ts$/, ''));
  for (const orphan of compiled.filter((module) => !modules.has(module))) {
    for (const suffix of outputSuffixes) rmSync(join(dist, orphan + suffix), { force: true });
  }

  const isIncomplete = [...modules].some((module) => !existsSync(join(dist, `${module}.js`)));
  const buildInfo = outputs.filter((name) => name.endsWith('.tsbuildinfo'));
  const isUnreliable = isIncomplete || (isChanged && wasInterrupted(dist, modules, buildInfo));
  for (const file of buildInfo) {
    if (isUnreliable) rmSync(join(dist, file));
    else if (isChanged) utimesSync(join(dist, file), 1, 1);
  }
}

/** The compiler writes its build info last. A module without a source map is one that a build script has replaced. */
function wasInterrupted(dist, modules, buildInfo) {
  const changedAt = (file) => statSync(join(dist, file)).ctimeMs;
  const finishedAt = Math.max(...buildInfo.map(changedAt));
  return [...modules].some(
    (module) => changedAt(`${module}.js`) > finishedAt && existsSync(join(dist, `${module}.js.map`)),
  );
}
