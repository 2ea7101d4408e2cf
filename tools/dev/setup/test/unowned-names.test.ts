// The project owns neither `synod` nor `@synod/*` in a registry, so a command that looks them up there may run someone
// else's code. No option makes npx safe: with `--no`, it still runs a copy that an earlier call left in its cache.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { repositoryFiles } from './repository-files.js';
import { root } from './run.js';

const runner = String.raw`(?:npx|pnpx|bunx|(?:npm|pnpm|yarn|bun)(?: -\S+)* (?:exec|x|dlx|create|install|i|add|global add))`;
// `--prefix synod` names a directory.
const earlierArguments = String.raw`(?: +(?:--prefix \S+|(?!--prefix )[-\w@][\w@./=^:-]*))*?`;
const name = String.raw`["']?(?:synod|@synod/[\w*-]+)(?:@[^\s"'\`]+)?(?![\w./@-])`;
const lookup = new RegExp(
  // Without the second lookahead, sentences such as "npm install puts synod…" would match.
  String.raw`\b${runner}(?! [a-z]+s\b)${earlierArguments}(?: +| +--package=)${name}|(?<![\w/:-])synod@(?:[\d^~]|latest)`,
);

it.each([
  'npx synod init',
  'npx --no -- synod --version',
  'npx -p synod synod',
  'npm exec --package=synod@1 -- other',
  'npm install --save-dev vitest synod',
  'npm i "@synod/tla"',
  'pnpm dlx synod',
  'yarn add @synod/*',
  'SYNOD: synod@1.2.3',
])('recognizes the lookup in: %s', (command) => {
  expect(command).toMatch(lookup);
});

it.each([
  'npm install ./synod-1.0.0.tgz',
  'npm install --prefix synod --no-save "$SYNOD"',
  'npm install git+https://HOST/OWNER/synod.git',
  'npx vitest run synod/tickets.test.ts',
  'uses: <owner>/synod@1f3e9a2',
])('sees no lookup in: %s', (command) => {
  expect(command).not.toMatch(lookup);
});

it('no file has a command that looks up a name of the project in a registry', () => {
  const lines = repositoryFiles(/(?<!\.gz|\.png|\.ndjson|\/unowned-names\.test\.ts)$/).flatMap((file) => {
    const text = readFileSync(join(root, file), 'utf8');
    return text
      .split('\n')
      .filter((line) => line.includes('synod') && lookup.test(line))
      .map((line) => `${file}: ${line}`);
  });
  expect(lines).toEqual([]);
});

it('no manifest depends on a name of the project by version', () => {
  const ranges = repositoryFiles(/(?:^|\/)package\.json$/).flatMap(
    (file) =>
      readFileSync(join(root, file), 'utf8').match(
        /"(?:synod|@synod\/[\w-]+)": "(?!workspace:|file:|\.\/|node ).*/g,
      ) ?? [],
  );
  expect(ranges).toEqual([]);
});
