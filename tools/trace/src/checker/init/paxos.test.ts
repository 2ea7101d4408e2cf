import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeFiles } from '@synod/testing';
import { validateTraces } from '@synod/validate';
import { expect, it, vi } from 'vitest';
import { initCommand } from './handler.js';
import { paxos } from './paxos.js';

it('writes a trace that conforms until the suggested line is changed, and a workflow', async () => {
  const repository = writeFiles({ '.git/HEAD': '' });
  const log = vi.spyOn(console, 'log').mockImplementation(() => {});
  expect(initCommand('synod', repository, paxos)).toBe(0);
  const line = Number(/"red" to "blue" in line (\d+)/.exec(log.mock.calls.join())?.[1]);

  const file = join(repository, 'synod/example.ndjson');
  expect(await validateTraces([file])).toMatchObject({
    verdict: 'conforms',
    unchecked: [],
  });
  const lines = readFileSync(file, 'utf8').split('\n');
  writeFileSync(
    file,
    lines.map((text, i) => (i === line - 1 ? text.replace('red', 'blue') : text)).join('\n'),
  );
  expect((await validateTraces([file])).executions).toMatchObject([
    { divergence: { first: { line }, rule: { name: 'KeepsEarlierValue' } } },
  ]);
  expect(readFileSync(join(repository, '.github/workflows/synod.yml'), 'utf8')).toContain(
    'check "$PAXOS_TRACES"',
  );
});

it.each([
  ['true | cat', 0],
  ['false | cat', 1],
])('the workflow gives the test command `%s` the exit code %i', (TEST_COMMAND, status) => {
  const repository = writeFiles({ '.git/HEAD': '' });
  vi.spyOn(console, 'log').mockImplementation(() => {});
  initCommand('synod', repository, paxos);
  const workflow = readFileSync(join(repository, '.github/workflows/synod.yml'), 'utf8');
  const [line = ''] = /^.*TEST_COMMAND:\?.*$/m.exec(workflow) ?? [];
  expect(spawnSync('bash', ['-c', line], { env: { ...process.env, TEST_COMMAND } }).status).toBe(status);
});
