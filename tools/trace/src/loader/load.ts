// Loads the bundle. Its chunks are scripts (see bundle-scripts.mjs), because Node cannot cache the bytecode of a module.
import { createRequire } from 'node:module';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { workerData } from 'node:worker_threads';
import { type CodeCache, openCodeCache } from './code-cache.js';
import { withDefaultFlags } from './v8-flags.js';

export { setV8Flags } from './v8-flags.js';

/** A chunk resolves to its exports. */
type Chunk = (load: (specifier: string) => Promise<unknown>, meta: typeof importMeta) => Promise<unknown>;

const require = createRequire(import.meta.url);
const importMeta = {
  url: import.meta.url,
  resolve: (specifier: string): string => pathToFileURL(require.resolve(specifier)).href,
};

/** This module, and those that every command needs. They load faster without the wrapper that `import()` makes. */
const commonJs = /^(?:node:|\.\/load\.cjs$|commander$|picocolors$|fastest-levenshtein$)/;

const modules = new Map<string, Promise<unknown>>();
let cache: CodeCache | undefined;

/** Like `import()`. The first chunk that a thread loads, and the command, select its cache file. */
export function load(specifier: string): Promise<unknown> {
  let module = modules.get(specifier);
  if (module === undefined) {
    module = evaluate(specifier);
    modules.set(specifier, module);
  }
  return module;
}

async function evaluate(specifier: string): Promise<unknown> {
  if (commonJs.test(specifier)) {
    const value = require(specifier) as object;
    return Object.create(value, { default: { value } });
  }
  if (!specifier.startsWith('./')) return import(specifier);
  const filename = fileURLToPath(new URL(specifier, import.meta.url));
  const script = withDefaultFlags(() => (cache ??= openFor(filename)).compile(filename));
  return (script.runInThisContext() as Chunk)(load, importMeta);
}

function openFor(entry: string): CodeCache {
  const { argv = process.argv } = (workerData ?? {}) as { readonly argv?: readonly string[] };
  const command = argv.slice(2).find((word) => /^[a-z][a-z-]*$/.test(word));
  process.on('exit', saveCompiledCode);
  return openCodeCache(`${entry} ${command}`);
}

/** Each thread saves its bytecode when it exits. It must do so earlier if another thread may change V8's flags. */
export function saveCompiledCode(): void {
  withDefaultFlags(() => cache?.save());
}
