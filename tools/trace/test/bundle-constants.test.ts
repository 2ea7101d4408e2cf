import { expect, it } from 'vitest';
import { withConstantBindings } from '../bundle-constants.mjs';

const urlOf = (code: string) => `data:text/javascript;base64,${btoa(code)}`;

it.each([
  'count += step',
  'count++',
  '[count] = [step]',
  '({ count = step } = {})',
  'for (count of [step]);',
])('an importer sees the assignment in %s', async (assignment) => {
  const counter = `var count = 0; var step = 1; function next() { ${assignment} } export { count, next, step as by };`;
  const user = `import { count, next as advance, by } from "./counter.js";
    var before = count; await advance(); var seen = [before, count, by, \`\nvar text\`]; export { seen, by };`;
  const chunks = withConstantBindings(
    new Map(Object.entries({ './counter.js': counter, './user.js': user })),
  );
  expect(chunks.get('./counter.js')).toContain('const step');
  const linked = chunks.get('./user.js').replace('./counter.js', urlOf(chunks.get('./counter.js')));
  expect({ ...(await import(urlOf(linked))) }).toEqual({ seen: [0, 1, 1, '\nvar text'], by: 1 });
});
