import { expect, it } from 'vitest';
import { synod } from '../../synod.js';
import { createFixture, slow } from '../validate/fixtures.js';

const { dir, write } = createFixture();
const stored = createFixture();
const run = (vote: string): string[] =>
  [
    { trace: 1, spec: 'ObservedRaft', order: 'total', constants: { Voters: ['a', 'b', 'c'] } },
    { action: 'Restart', params: ['a', 0, 'None', 0] },
    { action: 'Vote', params: ['a', 'a', 1] },
    { action: 'Vote', params: ['b', 'a', 1] },
    { action: 'Restart', params: ['b', 1, vote, 0] },
  ].map((line) => JSON.stringify(line));
write('kept.ndjson', run('a'));
write('lost.ndjson', run('None'));

it('counts the situations of the Raft traces that conform', slow, async () => {
  const { status, stdout, stderr } = await synod(['coverage', '.', '--json'], { cwd: dir });
  const { runs, situations } = JSON.parse(stdout) as { runs: number; situations: { count: number }[] };
  expect([status, runs]).toEqual([1, 1]);
  expect(stderr).toContain('lost.ndjson: excluded from coverage');
  expect(situations.filter(({ count }) => count > 0)).toEqual([
    { name: 'a restart after a vote', count: 1, runs: 1 },
    { name: 'a restart', count: 1, runs: 1 },
  ]);
});

it.each(['check', 'validate', 'coverage'])('%s takes the voters from --constant', slow, async (command) => {
  stored.write('run.ndjson', ['{"trace":1,"spec":"ObservedRaft","order":"total"}', ...run('a').slice(1)]);
  const args = [command, 'run.ndjson', '--allow', 'nothing-to-check'];
  const { status, stdout, stderr } = await synod(args, { cwd: stored.dir });
  expect([status, stdout + stderr]).toEqual([2, expect.stringContaining(`--constant 'Voters=["a","b"]'`)]);
  expect(await synod([...args, '--constant', 'Voters={a, b, c}'], { cwd: stored.dir })).toMatchObject({
    status: 0,
  });
});

it('refuses a threshold instead of ignoring it', slow, async () => {
  const result = await synod(['coverage', 'kept.ndjson', '--min-actions', '100'], { cwd: dir });
  expect(result).toMatchObject({ status: 2, stderr: expect.stringContaining('need a model') });
});
