import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';

/** Changes that `restore-process.ts` cannot undo, and measurements that other files would disturb. */
const needsOwnProcess = [
  // The module cache.
  /\bvi\s*\.(?:mock|doMock|resetModules)\(/,
  /\bsyncBuiltinESMExports\(/,
  /\.prototype\.\w+ = /,
  // This never ends if an earlier file has left a loop that sets timers.
  /\.runAllTimers(?:Async)?\(/,
  // V8's flags, the heap and the open handles.
  /['"]node:v8['"]/,
  /\b(?:memoryUsage|getActiveResourcesInfo)\(/,
  // After `perform`, a search sets breakpoints in all the code that the process has run.
  /\bspawn, (?:pause, )?perform\b|\bperform, (?:pause, )?spawn\b/,
];

/**
 * The test files that need a process of their own, judging by their source and that of the helpers that they import
 * from `test` directories. Paths are relative to `root`.
 */
export function filesToIsolate(root: string, testFiles: readonly string[]): readonly string[] {
  const sources = new Map<string, { readonly matches: boolean; readonly helpers: readonly string[] }>();
  const inspect = (file: string) => {
    const source = sources.get(file) ?? readSource(root, file);
    sources.set(file, source);
    return source;
  };
  return testFiles.filter((testFile) => {
    const reached = new Set([join(root, testFile)]);
    for (const file of reached) for (const helper of inspect(file).helpers) reached.add(helper);
    return [...reached].some((file) => inspect(file).matches);
  });
}

function readSource(root: string, file: string) {
  const text = readFileSync(file, 'utf8');
  const helpers = Array.from(text.matchAll(/(?:from |import\(?\s*)'(\.[^']*)'/g), ([, path = '']) =>
    resolve(dirname(file), path.replace(/\.js$/, '.ts')),
  ).filter((path) => /[/\\]test[/\\].*\.(?:ts|mjs)$/.test(path.slice(root.length)) && existsSync(path));
  return { matches: needsOwnProcess.some((pattern) => pattern.test(text)), helpers };
}
