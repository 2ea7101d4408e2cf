import { runInThisContext } from 'node:vm';
import { expect, it } from 'vitest';
import { toScripts } from '../bundle-scripts.mjs';

function load(chunks: Record<string, string>, entry: string) {
  const scripts = toScripts(new Map(Object.entries(chunks)));
  const run = (specifier: string) => runInThisContext(scripts.get(specifier))(run, { url: specifier });
  return run(entry);
}

const counterWith = (assignment: string) =>
  `var count = 0; var step = 1; function next() { ${assignment} } export { count, next, step as by };`;

it.each([
  'count += step',
  'count++',
  '[count] = [step]',
  '({ count = step } = {})',
  'for (count of [step]);',
])('an importer sees the assignment in %s', async (assignment) => {
  const user = `import { count, next as advance, by } from "./chunk-A.js";
    var before = count; await advance(); var seen = [before, count, { count }, by]; export { seen, by };`;
  const chunks = { './chunk-A.js': counterWith(assignment), './user.js': user };
  expect(await load(chunks, './user.js')).toEqual({ seen: [0, 1, { count: 1 }, 1], by: 1 });
});

it('rewrites import() and import.meta, but not in a string', async () => {
  const text = '\nimport { x } from "y";\nimport(import.meta.url)';
  const user = `var { by } = await import("./by.js"); var seen = [by, import.meta.url, \`${text}\`]; export { seen };`;
  const chunks = { './by.js': 'var by = 1; export { by };', './user.js': user };
  expect(await load(chunks, './user.js')).toEqual({ seen: [1, './user.js', text] });
});

it.each([counterWith('count++'), 'import { count } from "./chunk-A.js"; export { count };'])(
  'refuses an entry point that exports a variable that changes: %s',
  (entry) => {
    const chunks = { './chunk-A.js': counterWith('count++'), './entry.js': entry };
    expect(() => load(chunks, './entry.js')).toThrow(/entry\.js exports count/);
  },
);
