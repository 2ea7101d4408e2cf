import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { runInNewContext } from 'node:vm';
import { temporaryDir } from '@synod/testing';
import { build, createLogger } from 'vite';
import { expect, it, vi } from 'vitest';
import { entryPoints } from '../packages.mjs';

const root = resolve(import.meta.dirname, '../../../..');

it("the README's ballot.mjs builds with Vite, and runs without Node's globals", async () => {
  const project = temporaryDir();
  const readme = readFileSync(join(root, 'README.md'), 'utf8');
  const [, example = ''] = /```js ballot\.mjs\n(.*?)```/s.exec(readme) ?? [];
  writeFileSync(join(project, 'ballot.mjs'), example);
  writeFileSync(join(project, 'index.html'), '<script type="module" src="./ballot.mjs"></script>');
  const alias = entryPoints(root).map(({ name, dir, module }) => ({
    find: new RegExp(`^${name}$`),
    replacement: join(root, dir, module),
  }));

  // Vite only warns about an import of one of Node's modules.
  const warn = vi.fn<(message: string) => void>();
  await build({
    root: project,
    logLevel: 'warn',
    customLogger: { ...createLogger('error'), warn, warnOnce: warn },
    resolve: { alias },
    build: { modulePreload: false, rolldownOptions: { output: { entryFileNames: 'bundle.js' } } },
  });
  expect(warn).not.toHaveBeenCalled();

  const bundle = readFileSync(join(project, 'dist/bundle.js'), 'utf8');
  const printed: string[] = [];
  runInNewContext(bundle, { console: { log: (state: unknown) => printed.push(String(state)) } });
  expect(printed).toEqual(['[chosen |-> {"red"}]']);
  expect(bundle.length).toBeLessThan(40_000);
});
