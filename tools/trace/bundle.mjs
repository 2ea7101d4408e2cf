// Bundles the CLI into a few files in dist/bundle/, because loading hundreds of modules takes longer than running a short command.
// Third-party dependencies stay external, except the decoder of text: nearly every command needs its many small modules.
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { builtinModules } from 'node:module';
import { basename, join, relative, resolve } from 'node:path';
import { build } from 'esbuild';
import { createImportRewriter } from './bundle-imports.mjs';
import { toScripts } from './bundle-scripts.mjs';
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
  'member-process': 'tools/trace/dist/cluster/local/faults/member-process.js',
  'server-process': 'tools/trace/dist/cluster/serve/server-process.js',
  'explore-worker': 'packages/checker/compiler/dist/search/worker.js',
  'walk-worker': 'packages/checker/explorer/dist/simulation/worker.js',
  'load-program': 'packages/checker/compiler/dist/load-program.js',
};

const options = {
  absWorkingDir: workspace,
  outdir: bundle,
  write: false,
  bundle: true,
  platform: 'node',
  // Resolve as Node does, so that zod and re2js load on first use.
  conditions: ['node-addons'],
  target: 'node26',
  logLevel: 'warning',
};
const { outputFiles, metafile } = await build({
  ...options,
  entryPoints: Object.entries(entries).map(([out, file]) => ({ in: file, out })),
  entryNames: '[name]-[hash]',
  format: 'esm',
  splitting: true,
  metafile: true,
  plugins: [{ name: 'synod', setup }],
});
const files = toScripts(new Map(outputFiles.map(({ path, text }) => [`./${basename(path)}`, text])));
// Each entry point is a stub that loads its script: a module, or CommonJS, which starts faster.
for (const [path, { entryPoint, exports }] of Object.entries(metafile.outputs)) {
  const name = Object.keys(entries).find((candidate) => entries[candidate] === entryPoint);
  if (name === undefined) continue;
  files.set(`./${name}.cjs`, `module.exports = require('./load.cjs').load('./${basename(path)}');\n`);
  const required = `process.getBuiltinModule('node:module').createRequire(import.meta.url)('./${name}.cjs')`;
  files.set(`./${name}.js`, `export const { ${exports.join(', ')} } = await ${required};\n`);
}
const loader = await build({
  ...options,
  entryPoints: ['tools/trace/dist/loader/load.js'],
  format: 'cjs',
  define: { 'import.meta.url': '$url' },
  banner: { js: "'use strict';\nconst $url = require('node:url').pathToFileURL(__filename).href;" },
});
files.set('./load.cjs', loader.outputFiles[0].text);
mkdirSync(bundle, { recursive: true });
for (const [name, code] of files) writeFileSync(join(bundle, name), code);
// The root package ships only `dist`, so its binary is this copy of the launcher.
const launcher = readFileSync(join(import.meta.dirname, 'synod.cjs'), 'utf8');
writeFileSync(join(bundle, 'synod.cjs'), launcher.replace('./dist/bundle/', './'), { mode: 0o755 });
for (const name of readdirSync(bundle))
  if (name !== 'synod.cjs' && !files.has(`./${name}`)) rmSync(join(bundle, name));

/** The esbuild hooks that resolve and load modules. */
function setup({ onResolve, onLoad, resolve: resolveImport }) {
  const rewriteImports = createImportRewriter({ onResolve, onLoad, resolveImport });
  onResolve({ filter: /^[^./#]/ }, ({ path, importer, kind }) => {
    if (kind === 'entry-point' || /^@(?:synod|exodus)\//.test(path)) return undefined;
    const name = /^(?:@[^/]+\/)?[^/]+/.exec(path)[0];
    const isAvailable =
      name.startsWith('node:') || builtinModules.includes(name) || Object.hasOwn(dependencies, name);
    if (isAvailable) return { path, external: true };
    const text = `${relative(workspace, importer)} imports ${name}: add it to the dependencies of tools/trace/package.json`;
    return { errors: [{ text }] };
  });
  onResolve({ filter: /\/loader\/load\.js$/ }, () => ({ path: './load.cjs', external: true }));
  const rewriteUrls = createUrlRewriter({ workspace, bundle, entries, dependencies });
  onLoad({ filter: /\.js$/, namespace: 'file' }, async ({ path }) => ({
    contents: await rewriteImports(rewriteUrls(readFileSync(path, 'utf8'), path), path),
  }));
}
