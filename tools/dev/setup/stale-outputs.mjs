// The compiler never deletes the output of a renamed source file, so Turborepo would cache it and `npm pack` would ship it.
// The compiler also trusts its .tsbuildinfo even if an output is missing or a source was restored with an old mtime.
import { existsSync, readdirSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { packageDirs } from './packages.mjs';

const outputSuffixes = ['.js', '.js.map', '.d.ts', '.d.ts.map'];

export function removeStaleOutputs(root) {
  for (const dir of packageDirs(root)) {
    const [src, dist] = [join(root, dir, 'src'), join(root, dir, 'dist')];
    if (existsSync(dist)) cleanPackage(src, dist);
  }
}

function cleanPackage(src, dist) {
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
  const sourceStats = sources.map((file) => statSync(join(src, file)));
  for (const file of outputs.filter((name) => name.endsWith('.tsbuildinfo'))) {
    const builtAt = statSync(join(dist, file)).mtimeMs;
    const hasRestoredSource = sourceStats.some(
      ({ mtimeMs, ctimeMs }) => mtimeMs < builtAt && ctimeMs > builtAt,
    );
    if (isIncomplete || hasRestoredSource) rmSync(join(dist, file));
  }
}
