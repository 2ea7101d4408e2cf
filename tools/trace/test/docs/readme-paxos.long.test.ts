// @module-tag tlc
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeFiles } from '@synod/testing';
import { expect, it } from 'vitest';
import { root, synod } from '../synod.js';

const readme = readFileSync(join(root, 'README.md'), 'utf8');
const [, trace = '', script = ''] = /```ndjson run.ndjson\n(.*?)```\s+```sh\n(.*?)```/s.exec(readme) ?? [];
const commands = Array.from(script.matchAll(/^synod (.*?) +#/gm), ([, args = '']) => args.split(' '));

it.each([
  ['spec', commands[0]],
  ['tlc', commands[1]],
])("the README's run conforms on the %s engine, but not without the second promise", async (engine, args) => {
  const check = (text) => synod(args, { cwd: writeFiles({ 'run.ndjson': text }) });
  expect(await check(trace)).toMatchObject({
    status: 0,
    stdout: expect.stringMatching(`6  ${engine} .* conforms`),
  });
  expect(await check(trace.replace(/.*"node":"west".*\n/, ''))).toMatchObject({
    status: 1,
    stdout: expect.stringContaining('run.ndjson:3: Propose'),
  });
});
