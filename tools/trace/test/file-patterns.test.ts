import { join } from 'node:path';
import { writeFiles } from '@synod/testing';
import { expect, it } from 'vitest';
import { synod } from './synod.js';

const trace = `{"trace":1,"spec":"ObservedPaxos","constants":{"Acceptor":["a"]}}
{"action":"Promise","params":{"node":"a","ballot":1}}
{"action":"Propose","params":{"node":"a","ballot":1,"value":"x"}}
{"action":"Accept","params":{"node":"a","ballot":1,"value":"x"}}
{"action":"Decide","params":{"node":"a","value":"x"}}
`;

it.each([
  ['coverage --model MCConsensus', '*.ndjson', 'the directory, or each file'],
  ['coverage --merge', '*.json', 'each file'],
  ['history --object register', '*.edn', 'each file'],
  ['translate', '*.tla', 'each file'],
  ['page', '*.ndjson', 'each file'],
])('synod %s says that %s was not expanded', async (command, name, remedy) => {
  const pattern = join(writeFiles({ 'run1.ndjson': trace }), name);
  const { status, stderr } = await synod([...command.split(' '), pattern]);
  expect(stderr).toContain(`did not expand the pattern ${pattern}: name ${remedy}`);
  expect(status).toBe(2);
});

it.each(['validate', 'validate --shard 1/2', 'validate --together', 'check'])(
  'synod %s expands a pattern',
  async (command) => {
    const dir = writeFiles({ 'run1.ndjson': trace });
    expect((await synod([...command.split(' '), join(dir, 'run?.ndjson')])).status).toBe(0);
    const none = await synod([...command.split(' '), dir, join(dir, '*.none')]);
    expect(none).toMatchObject({ status: 2, stderr: expect.stringContaining('no file matches') });
  },
);

it.each([
  [0, trace],
  [2, 'not JSON\n'],
])('a file whose name looks like a pattern is read, with exit code %i', async (exitCode, text) => {
  const { status, stderr } = await synod(['validate', join(writeFiles({ '*.ndjson': text }), '*.ndjson')]);
  expect(stderr).not.toContain('did not expand');
  expect(status).toBe(exitCode);
});
