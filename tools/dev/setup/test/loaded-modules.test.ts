import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, relative } from 'node:path';
import { expect, it } from 'vitest';
import { root } from './run.js';

/** The workspace's modules that importing a built module loads. It ignores `import()`, which loads on demand. */
function loadedModules(entry: string): readonly string[] {
  const files = new Set([join(root, entry)]);
  const staticImport = /^(?:import|export)\s(?:[^;'"]*\sfrom )?['"]((?:\.|@synod\/)[^'"]+)['"]/gm;
  // Iterating a set also visits the elements added meanwhile.
  for (const file of files) {
    for (const [, specifier = ''] of readFileSync(file, 'utf8').matchAll(staticImport))
      files.add(createRequire(file).resolve(specifier));
  }
  return Array.from(files, (file) => relative(root, file));
}

// One import from a package's main entry point is enough to load all of it, with its dependencies.
it.each([
  ['text', /\/(?:compiler|spec|model-testing)\/|\/search\//],
  ['fast-check/index', /\/(?:tlc-comparison|coverage)\//],
  ['vitest/index', /\/tlc-comparison\//],
])('the entry point %s of conformance loads nothing that matches %s', (entry, unneeded) => {
  const modules = loadedModules(`packages/checker/conformance/dist/${entry}.js`);
  expect(modules).toContain('packages/checker/tla/dist/index.js');
  expect(modules.filter((module) => unneeded.test(module))).toEqual([]);
});
