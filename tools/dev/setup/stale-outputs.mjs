// The compiler never deletes the output of a renamed source file, so Turborepo would cache it and `npm pack` would ship it.
// The compiler also trusts its .tsbuildinfo even if an output is missing, and `tsc -b` skips a source that is older than
// that file: one that was saved during the last compilation, or restored with its old mtime.
import { existsSync, readdirSync, rmSync, utimesSync } from 'node:fs';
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
  for (const file of outputs.filter((name) => name.endsWith('.tsbuildinfo'))) {
    if (isIncomplete) rmSync(join(dist, file));
    else if (isChanged) utimesSync(join(dist, file), 1, 1);
  }
}
