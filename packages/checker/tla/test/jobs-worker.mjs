// The threads that jobs.test.ts starts. Each knows what it has done.
import { workerData } from 'node:worker_threads';
// Only these two files: through the entry points, each thread would load the whole package.
import { InputError } from '../dist/error.js';
import { serveJobs } from '../dist/node/jobs.js';

const done = [];

/** The tasks that a job can ask for. */
const work = {
  count: async ({ name }, say) => {
    say(`${workerData} ${name}`);
    done.push(name);
    return name;
  },
  list: () => done,
  memory: () => new Uint8Array(8),
  refuse: () => {
    throw new InputError('bad-job', 'nobody can do this', { file: 'a.tla', line: 3 });
  },
  break: () => {
    throw new TypeError('a defect');
  },
  leave: () => process.exit(3),
  // Not until somebody ends the thread.
  never: () => new Promise(() => {}),
};

serveJobs(
  (job, say) => work[job.what](job, say),
  (answer) => (answer instanceof Uint8Array ? [answer.buffer] : []),
);
