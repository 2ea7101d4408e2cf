// Writes dist/page.html: a self-contained file with the script, worker, styles and specifications. It makes no network
// requests.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { build } from 'esbuild';
import { actionTexts, transcriptions } from './action-texts.mjs';
import { figures } from './dist/learn/figure-runs.js';
import { Explainer } from './dist/worker/explain.js';
import { validateTraceFiles } from './dist/worker/validate-trace.js';

const packageDir = import.meta.dirname;
const workspace = resolve(packageDir, '../..');
const studyIndex = JSON.parse(readFileSync(join(workspace, 'specs/study/study.json'), 'utf8'));

/** Reads the .tla and .cfg files of a directory, keyed by file name. */
const readSpecs = (dir) =>
  Object.fromEntries(
    readdirSync(join(workspace, dir))
      .filter((file) => /\.(?:tla|cfg)$/.test(file))
      .map((file) => [file, readFileSync(join(workspace, dir, file), 'utf8')]),
  );

const shims = join(packageDir, 'src/worker/node-shims.ts');

/** The internal entry points also export code for Node. Only the graders' and the Paxos kit's is used, so the rest is dropped with its imports. */
const dropNodeImports = {
  name: 'drop-node-imports',
  setup: ({ onResolve }) =>
    onResolve({ filter: /^node:/ }, ({ importer }) =>
      /\/validate\/dist\/paxos\/(?!tlc)|\/state-space\/dist\/program\/(?:event-text|object-contents)/.test(
        importer.replaceAll('\\', '/'),
      )
        ? { path: shims }
        : { external: true, sideEffects: false },
    ),
};

/** A search in a browser has one thread. */
const dropThreads = {
  name: 'drop-threads',
  setup(bundler) {
    bundler.onLoad({ filter: /[\\/]search[\\/](?:rounds|worker-pool)\.js$/ }, () => ({
      contents: 'export let Rounds, WorkerPool;',
    }));
  },
};

const { outputFiles, metafile } = await build({
  absWorkingDir: packageDir,
  entryPoints: { page: 'src/main.tsx', worker: 'src/worker/main.ts', style: 'src/style.css' },
  outdir: 'dist',
  write: false,
  metafile: true,
  plugins: [dropNodeImports, dropThreads],
  inject: [shims],
  bundle: true,
  minify: true,
  charset: 'utf8',
  format: 'iife',
  platform: 'browser',
  target: ['chrome145', 'firefox144', 'safari26.2'],
  jsx: 'automatic',
  jsxImportSource: 'preact',
  logLevel: 'warning',
  // Only the code for Node's worker threads uses `import.meta`.
  logOverride: { 'empty-import-meta': 'silent' },
});

const nodeImports = Object.values(metafile.outputs).flatMap(({ imports }) => imports.map(({ path }) => path));
if (nodeImports.length > 0)
  throw new Error(`the page must not need Node, but it imports ${nodeImports.join(', ')}`);

const outputText = (name) => outputFiles.find(({ path }) => path.endsWith(name)).text;
/** Escapes an output file so that it cannot close the script element that contains it. */
const inlineScript = (name) => outputText(name).replace(/<(?=\/script|!--)/gi, '\\x3c');
const policy = [
  "default-src 'none'",
  "style-src 'unsafe-inline'",
  // Specifications are compiled to JavaScript, in a worker that is created from a blob.
  "script-src 'unsafe-inline' 'unsafe-eval' blob:",
  'worker-src blob:',
].join('; ');

writeFileSync(
  join(packageDir, 'dist/page.html'),
  `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<title>Synod</title>
<style>${outputText('style.css')}</style>
</head>
<body>
<script type="application/json" id="files">${JSON.stringify(await bundledFiles()).replace(/<(?=\/|!--)/g, '\\u003c')}</script>
<script type="text/plain" id="worker">${inlineScript('worker.js')}</script>
<script>${inlineScript('page.js')}</script>
</body>
</html>
`,
);

/** Builds the `BundledFiles` of `src/bundled-files.ts`. */
async function bundledFiles() {
  // `synod study` checks its properties one at a time. The page checks all the state invariants together.
  const study = Object.entries(readSpecs('specs/study')).map(([name, text]) => [
    name,
    text.replace(
      /^INVARIANTS? .*/m,
      `INVARIANTS Agreement Validity${name === 'MCEndlessPaxos.cfg' ? '\nPROPERTY DecidesWhenNobodyFails' : ''}`,
    ),
  ]);
  const specs = { ...Object.fromEntries(study), ...readSpecs('specs'), ...readSpecs('tools/page/models') };
  const name = 'paxos-forgotten-promise.ndjson';
  const text = readFileSync(join(workspace, 'traces/executions', name), 'utf8');
  const source = { root: 'MCPaxosTiny', files: specs, cfg: specs['MCPaxosTiny.cfg'] };
  return {
    specs,
    studyModels: Object.keys(readSpecs('specs/study')).flatMap((file) => /^(.*)\.cfg$/.exec(file)?.[1] ?? []),
    actions: await actionTexts(workspace),
    mappings: transcriptions(workspace, await mappingNames(specs)),
    exampleTrace: { name, text },
    // Validated at build time, so that the initial render does not wait for the worker.
    exampleResult: await validateTraceFiles([{ name, bytes: Buffer.from(text) }], source),
    modelGroups: modelGroups(),
    figures: await figures(specs),
    storyModels: Object.fromEntries(
      [...studyIndex.algorithms, ...studyIndex.models].flatMap(({ story, model }) =>
        story === undefined ? [] : [[story, model]],
      ),
    ),
  };
}

/** The definitions that the refinement mappings of the menu's specifications use, such as `Paxos!votes`. */
async function mappingNames(specs) {
  const names = new Set();
  for (const { root } of modelGroups()[0].models) {
    const { levels } = (await Explainer.open({ root, files: specs, cfg: specs[`${root}.cfg`] })).outline;
    for (const { definition } of levels.flatMap(({ mapping }) => mapping))
      if (definition !== undefined) names.add(`${definition.module}!${definition.name}`);
  }
  return names;
}

/** The models in the specification menu. */
function modelGroups() {
  const models = [
    ['MCPaxosTiny', 'Paxos', 'Proposers and acceptors choose a value by exchanging messages.'],
    ['MCPaxosThree', 'Paxos with three ballots', 'A quorum can report two different votes.'],
    ['MCVoting', 'Voting', "Paxos without messages: acceptors read each other's votes directly."],
    ['MCConsensus', 'Consensus', 'The consensus problem itself: a single value is chosen.'],
    ['MCMultiPaxosOne', 'MultiPaxos', 'One Paxos instance for each slot of a log.'],
    ['MCReplicatedLog', 'ReplicatedLog', 'The replicated log, as implemented by the cluster.'],
    ['MCRaft', 'Raft', 'An alternative algorithm for log replication.'],
  ];
  return [
    {
      group: 'Specifications',
      models: models.map(([root, title, description]) => ({ root, title, description })),
    },
    { group: 'Algorithms that fail', isFailing: true, models: studyMenu(true) },
    { group: 'Algorithms that work under an assumption', models: studyMenu(false) },
  ];
}

/** The algorithms of the study that violate a property, or those that violate none. */
function studyMenu(isFailing) {
  return studyIndex.algorithms
    .filter(({ fails }) => Object.keys(fails).length > 0 === isFailing)
    .map(({ model, title, alone: standaloneTitle = title }) => ({
      root: model,
      title: standaloneTitle.charAt(0).toUpperCase() + standaloneTitle.slice(1),
    }));
}
