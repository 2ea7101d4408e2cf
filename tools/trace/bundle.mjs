// Bundles the CLI into a few files in dist/bundle/, because loading hundreds of modules takes longer than running a short command.
// Third-party dependencies stay external.
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { builtinModules } from 'node:module';
import { basename, join, relative, resolve } from 'node:path';
import { build } from 'esbuild';
import { withConstantBindings } from './bundle-constants.mjs';
import { createImportRewriter } from './bundle-imports.mjs';
import { createUrlRewriter } from './bundle-urls.mjs';

const workspace = resolve(import.meta.dirname, '../..');
const bundle = join(import.meta.dirname, 'dist/bundle');
const { dependencies } = JSON.parse(readFileSync(join(import.meta.dirname, 'package.json'), 'utf8'));

/** The entry points: the CLI, and the worker threads and child processes that it often starts. */
const entries = {
  main: 'tools/trace/dist/main.js',
  run: 'tools/trace/dist/run.js',
  'command-thread': 'tools/trace/dist/command-thread.js',
  'supervised-process': 'tools/trace/dist/supervised-process.js',
  'check-worker': 'tools/trace/dist/paxos/check/worker.js',
  'simulate-worker': 'tools/trace/dist/paxos/simulate/worker.js',
  'learn-worker': 'tools/trace/dist/paxos/learn/worker.js',
  'node-process': 'tools/trace/dist/cluster/local/node-process.js',
  'member-process': 'tools/selfcheck/trials/dist/member-process.js',
  'server-process': 'tools/trace/dist/cluster/serve/server-process.js',
  'explore-worker': 'packages/checker/compiler/dist/search/worker.js',
  'walk-worker': 'packages/checker/explorer/dist/simulation/worker.js',
  'load-program': 'packages/checker/compiler/dist/load-program.js',
};

/** Matches the chunks that have the inner loops of a search, by the comment that esbuild puts before each module. */
const hotCode =
  /^\/\/ packages\/checker\/(?:liveness|compiler\/dist\/(?:values|builtins|memo|search|walks))\//m;

const { outputFiles } = await build({
  absWorkingDir: workspace,
  entryPoints: Object.entries(entries).map(([out, file]) => ({ in: file, out })),
  outdir: bundle,
  write: false,
  bundle: true,
  splitting: true,
  format: 'esm',
  platform: 'node',
  target: 'node20.19',
  logLevel: 'warning',
  plugins: [{ name: 'synod', setup }],
});
mkdirSync(bundle, { recursive: true });
const chunks = outputFiles.map(({ path, text }) => [`./${basename(path)}`, text]);
const optimized = withConstantBindings(new Map(chunks.filter(([, code]) => hotCode.test(code))));
for (const [name, code] of chunks) writeFileSync(join(bundle, name), optimized.get(name) ?? code);
// The root package ships only `dist`, so its binary is this copy of the launcher.
const launcher = readFileSync(join(import.meta.dirname, 'synod.cjs'), 'utf8');
writeFileSync(join(bundle, 'synod.cjs'), launcher.replace('./dist/bundle/', './'), { mode: 0o755 });
const written = new Set(['synod.cjs', ...outputFiles.map(({ path }) => basename(path))]);
for (const name of readdirSync(bundle)) if (!written.has(name)) rmSync(join(bundle, name));

/** The esbuild hooks that resolve and load modules. */
function setup({ onResolve, onLoad, resolve: resolveImport }) {
  const rewriteImports = createImportRewriter({ onResolve, onLoad, resolveImport });
  onResolve({ filter: /^[^./#]/ }, ({ path, importer, kind }) => {
    if (kind === 'entry-point' || path.startsWith('@synod/')) return undefined;
    const name = /^(?:@[^/]+\/)?[^/]+/.exec(path)[0];
    const isAvailable =
      name.startsWith('node:') || builtinModules.includes(name) || Object.hasOwn(dependencies, name);
    if (isAvailable) return { path, external: true };
    const text = `${relative(workspace, importer)} imports ${name}: add it to the dependencies of tools/trace/package.json`;
    return { errors: [{ text }] };
  });
  const rewriteUrls = createUrlRewriter({ workspace, bundle, entries, dependencies });
  onLoad({ filter: /\.js$/, namespace: 'file' }, async ({ path }) => ({
    contents: await rewriteImports(rewriteUrls(readFileSync(path, 'utf8'), path), path),
  }));
}
