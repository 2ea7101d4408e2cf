import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import * as synod from '../src/index.js';

const program = `
  import { Session } from 'node:inspector';
  import ${JSON.stringify(new URL('../dist/index.js', import.meta.url))};
  const session = new Session();
  session.connect();
  session.on('Debugger.scriptParsed', ({ params }) => console.log(params.url));
  session.post('Debugger.enable');
`;

it('loads no store, solver or optional dependency', () => {
  const loaded = execFileSync(process.execPath, ['--input-type=module', '-e', program], { encoding: 'utf8' });
  expect(loaded).toContain('/explorer/dist/');
  expect(
    loaded.match(/packages\/cluster.*|node_modules\/(?:z3-solver|vitest|fast-check|pino)\b/g),
  ).toBeNull();
});

it('exports the functions that the manual lists', () => {
  const page = readFileSync(new URL('../../../docs/reference/api.md', import.meta.url), 'utf8');
  const listed = /^\| `synod` (.*)/m.exec(page)?.[1]?.match(/(?<=`)\w+(?=`)/g);
  expect(Object.keys(synod).toSorted()).toEqual(listed?.toSorted());
});
