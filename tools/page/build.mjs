// Writes dist/page.html: one file with its program, its worker, its style and the specifications. It asks for nothing from elsewhere.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { build } from 'esbuild';
import { actionTexts } from './action-texts.mjs';
import { judgeLog } from './dist/log-session.js';

const here = import.meta.dirname;
const workspace = resolve(here, '../..');

/** The specifications and cfg files of a folder, by their names. */
const textsIn = (folder) =>
  Object.fromEntries(
    readdirSync(join(workspace, folder))
      .filter((file) => /\.(?:tla|cfg)$/.test(file))
      .map((file) => [file, readFileSync(join(workspace, folder, file), 'utf8')]),
  );

const { outputFiles } = await build({
  absWorkingDir: here,
  entryPoints: { page: 'src/page-main.tsx', worker: 'src/worker-main.ts', style: 'src/page.css' },
  outdir: 'dist',
  write: false,
  bundle: true,
  minify: true,
  format: 'iife',
  platform: 'browser',
  target: ['chrome123', 'firefox128', 'safari17.5'],
  jsx: 'automatic',
  jsxImportSource: 'preact',
  logLevel: 'warning',
  // Only threads of Node ask for it.
  logOverride: { 'empty-import-meta': 'silent' },
});

const textOf = (name) => outputFiles.find(({ path }) => path.endsWith(name)).text;
/** Text within a script element: nothing in it can end the element. */
const inScript = (name) => textOf(name).replace(/<(?=\/script|!--)/gi, '\\x3c');
const policy = [
  "default-src 'none'",
  "style-src 'unsafe-inline'",
  // Specifications are compiled to JavaScript, in a worker that is made of a text.
  "script-src 'unsafe-inline' 'unsafe-eval' blob:",
  'worker-src blob:',
].join('; ');

writeFileSync(
  join(here, 'dist/page.html'),
  `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<title>Synod</title>
<style>${textOf('style.css')}</style>
</head>
<body>
<script type="application/json" id="files">${JSON.stringify(await bundledFiles()).replaceAll('<', '\\u003c')}</script>
<script type="text/plain" id="worker">${inScript('worker.js')}</script>
<script>${inScript('page.js')}</script>
</body>
</html>
`,
);

/** The data that `src/bundled-files.ts` describes. */
async function bundledFiles() {
  // The study asks its questions one by one; here all of them that a state can answer are asked at once.
  const study = Object.entries(textsIn('specs/study')).map(([name, text]) => [
    name,
    text.replace(/^INVARIANTS? .*/m, 'INVARIANTS Agreement Validity'),
  ]);
  const specs = { ...Object.fromEntries(study), ...textsIn('specs') };
  const name = 'paxos-forgotten-promise.ndjson';
  const text = readFileSync(join(workspace, 'traces/executions', name), 'utf8');
  const source = { root: 'MCPaxosTiny', files: specs, cfg: specs['MCPaxosTiny.cfg'] };
  return {
    specs,
    actions: await actionTexts(workspace),
    log: { name, text },
    // The first picture need not wait for the worker.
    judged: await judgeLog([{ name, bytes: Buffer.from(text) }], source),
    offered: offered(),
  };
}

/** The models that people can choose from. */
function offered() {
  const { algorithms } = JSON.parse(readFileSync(join(workspace, 'specs/study/study.json'), 'utf8'));
  const models = [
    [
      'MCPaxosTiny',
      'Paxos',
      'Three acceptors, of which any two are a quorum; two values; the ballots 0 and 1.',
    ],
    ['MCVoting', 'Voting', "Paxos without its messages: acceptors see each other's votes."],
    ['MCConsensus', 'Consensus', 'All that is asked for: one value is chosen.'],
    ['MCMultiPaxosOne', 'MultiPaxos', 'Paxos for the slots of a log.'],
    ['MCReplicatedLog', 'ReplicatedLog', 'The replicated log, as a cluster runs it.'],
    ['MCRaft', 'Raft', 'Another algorithm for a replicated log.'],
  ];
  const failing = algorithms.map(({ model, title, alone = title }) => ({
    root: model,
    title: alone.charAt(0).toUpperCase() + alone.slice(1),
  }));
  return [
    { group: 'Specifications', models: models.map(([root, title, about]) => ({ root, title, about })) },
    { group: 'Simpler algorithms, and how they fail', models: failing },
  ];
}
