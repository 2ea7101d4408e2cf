import { afterEach, expect, it } from 'vitest';
import { type JobPool, type JobPoolOptions, jobPool } from './job-pool.js';

interface Job {
  readonly type: 'count' | 'list' | 'memory' | 'reject' | 'crash' | 'exit' | 'hang';
  readonly name?: string;
}

const worker = new URL('../../test/job-pool-worker.mjs', import.meta.url);
let pool: JobPool<Job, unknown, string>;

function open(options: Partial<JobPoolOptions<Job>> = {}): typeof pool {
  pool = jobPool({ worker, most: 1, ...options });
  return pool;
}

const count = (name: string): Job => ({ type: 'count', name });

afterEach(() => pool.end());

it('runs each job once on up to the maximum number of threads, and delivers progress messages', async () => {
  const { run, each } = open({ most: 2, data: 'job' });
  const names = ['a', 'b', 'c', 'd', 'e'];
  const messages: string[] = [];
  const results = names.map((name) => run(count(name), (message) => messages.push(message)));
  expect(await Promise.all(results)).toEqual(names);
  expect(messages.toSorted()).toEqual(names.map((name) => `job ${name}`));
  const lists = (await each({ type: 'list' })) as string[][];
  expect(lists).toHaveLength(2);
  expect(lists.flat().toSorted()).toEqual(names);
});

it("passes the thread's previous job to the pick callback", async () => {
  const previousJobs: (string | undefined)[] = [];
  const { run, each } = open({
    pick(waiting, before, runningElsewhere) {
      previousJobs.push(before?.name);
      expect(runningElsewhere).toEqual([]);
      return waiting.at(-1) as Job;
    },
  });
  await Promise.all(['a', 'b', 'c'].map((name) => run(count(name))));
  expect(previousJobs).toEqual([undefined, 'c', 'b']);
  expect(await each({ type: 'list' })).toEqual([['c', 'b', 'a']]);
});

it('transfers buffers, rethrows an InputError, and keeps using the same thread', async () => {
  const { run } = open();
  await run(count('a'));
  expect(await run({ type: 'memory' })).toEqual(new Uint8Array(8));
  await expect(run({ type: 'reject' })).rejects.toMatchObject({
    name: 'InputError',
    code: 'bad-job',
    message: 'invalid job',
    place: { file: 'a.tla', line: 3 },
  });
  expect(await run({ type: 'list' })).toEqual(['a']);
});

it('fails the job of a thread that crashes or exits, and starts a new thread for the queued jobs', async () => {
  const { run } = open();
  const jobs: readonly Job[] = [{ type: 'crash' }, { type: 'exit' }, count('a'), { type: 'list' }];
  expect(await Promise.allSettled(jobs.map((job) => run(job)))).toMatchObject([
    { reason: { name: 'TypeError', message: 'a bug' } },
    { reason: { message: 'a worker thread exited with code 3 while running a job' } },
    { value: 'a' },
    { value: ['a'] },
  ]);
});

it('fails a job that times out', async () => {
  await expect(open({ timeout: 0.01 }).run({ type: 'hang' })).rejects.toMatchObject({
    code: 'job-timeout',
    message: 'a job timed out after 0.01 seconds',
  });
});
