// The worker for job-pool.dist.test.ts. Each thread records the jobs it has run.
import { workerData } from 'node:worker_threads';
// Import the two files directly: through the entry points, each thread would load the whole package.
import { InputError } from '../dist/error.js';
import { serveJobs } from '../dist/node/job-pool.js';

const done = [];

/** The job handlers, by name. */
const work = {
  count: async ({ name }, report) => {
    report(`${workerData} ${name}`);
    done.push(name);
    return name;
  },
  list: () => done,
  memory: () => new Uint8Array(8),
  reject: () => {
    throw new InputError('bad-job', 'invalid job', { file: 'a.tla', line: 3 });
  },
  crash: () => {
    throw new TypeError('a bug');
  },
  exit: () => process.exit(3),
  // Runs until the thread is terminated.
  hang: () => new Promise(() => {}),
};

serveJobs(
  (job, report) => work[job.type](job, report),
  (result) => (result instanceof Uint8Array ? [result.buffer] : []),
);
