import { parentPort, type Transferable, Worker } from 'node:worker_threads';
import { InputError, type Place, SynodError } from '../error.js';

/** A pool of worker threads. Each runs a file that calls {@link serveJobs}. */
export interface JobPool<Job, Result, Progress = never> {
  /**
   * Queues a job for the next idle thread.
   *
   * @param onProgress receives the progress messages that the job sends before its result
   * @throws InputError if the job threw one; SynodError `job-timeout`; any other error that terminated the thread
   */
  readonly run: (job: Job, onProgress?: (progress: Progress) => void) => Promise<Result>;
  /** Runs a job on every started thread, typically to collect per-thread results. All threads must be idle. */
  readonly each: (job: Job) => Promise<readonly Result[]>;
  /** Terminates all threads. The promises of pending jobs never settle. */
  readonly end: () => Promise<void>;
}

/** Options of {@link jobPool}. */
export interface JobPoolOptions<Job> {
  /** The file that the threads run. */
  readonly worker: URL;
  /** Passed to each thread as `workerData`. */
  readonly data?: unknown;
  /** The maximum number of threads. A new thread is started only if a job is submitted while no thread is idle. */
  readonly most: number;
  /** The size of V8's young generation, in megabytes. Allocation-heavy jobs run faster with a larger one. */
  readonly nursery?: number;
  /** The time limit of a job, in seconds. When it expires, the job fails and its thread is replaced. */
  readonly timeout?: number;
  /**
   * Selects a thread's next job. The default is first in, first out.
   *
   * @param previous this thread's previous job
   * @param otherThreads the current or most recent jobs of the other threads
   */
  readonly pick?: (waiting: readonly Job[], previous: Job | undefined, otherThreads: readonly Job[]) => Job;
}

/** A queued or running job, with the callbacks of its promise. */
interface PendingJob<Job, Result, Progress> {
  readonly job: Job;
  readonly onProgress?: ((progress: Progress) => void) | undefined;
  readonly resolve: (result: Result) => void;
  readonly reject: (error: unknown) => void;
}

interface Thread<Job, Result, Progress> {
  /** The thread's current or most recent job. */
  last: Job | undefined;
  start(pending: PendingJob<Job, Result, Progress>): void;
  end(): Promise<unknown>;
}

type WorkerMessage<Result, Progress> =
  | { readonly type: 'progress'; readonly progress: Progress }
  | { readonly type: 'result'; readonly result: Result }
  | { readonly type: 'input-error'; readonly code: string; readonly message: string; readonly place: Place };

/** Creates a pool. Threads are started on demand. */
export function jobPool<Job, Result, Progress = never>(
  options: JobPoolOptions<Job>,
): JobPool<Job, Result, Progress> {
  type PoolThread = Thread<Job, Result, Progress>;
  const { most: maxThreads, pick = ([first]) => first as Job } = options;
  const waiting: PendingJob<Job, Result, Progress>[] = [];
  const threads = new Set<PoolThread>();
  const idle = new Set<PoolThread>();

  const start = (): void => {
    const thread = startThread<Job, Result, Progress>(options, next, replaceThread);
    threads.add(thread);
    // Defer until all jobs submitted in this tick are queued, so that `pick` can choose among them.
    setImmediate(next, thread);
  };
  const next = (thread: PoolThread): void => {
    if (!threads.has(thread)) return;
    idle.add(thread);
    if (waiting.length === 0) return;
    const jobs = waiting.map(({ job }) => job);
    const otherThreads = [...threads].flatMap((other) =>
      other === thread || other.last === undefined ? [] : [other.last],
    );
    const [pending] = waiting.splice(jobs.indexOf(pick(jobs, thread.last, otherThreads)), 1);
    if (pending !== undefined) assign(thread, pending);
  };
  const assign = (thread: PoolThread, pending: PendingJob<Job, Result, Progress>): void => {
    idle.delete(thread);
    thread.start(pending);
  };
  const replaceThread = (thread: PoolThread): void => {
    idle.delete(thread);
    if (threads.delete(thread) && waiting.length > 0) start();
  };
  return {
    run: (job, onProgress) =>
      new Promise((resolve, reject) => {
        waiting.push({ job, onProgress, resolve, reject });
        const [first] = idle;
        if (first !== undefined) next(first);
        else if (threads.size < maxThreads) start();
      }),
    each(job) {
      if (idle.size < threads.size) throw new Error('a worker thread is still running another job');
      const results = Array.from(
        idle,
        (thread) => new Promise<Result>((resolve, reject) => assign(thread, { job, resolve, reject })),
      );
      return Promise.all(results);
    },
    async end() {
      const all = [...threads];
      threads.clear();
      idle.clear();
      waiting.length = 0;
      await Promise.all(all.map((thread) => thread.end()));
    },
  };
}

function startThread<Job, Result, Progress>(
  { worker: file, data, nursery: youngGenerationMb, timeout: timeoutSeconds }: JobPoolOptions<Job>,
  onIdle: (thread: Thread<Job, Result, Progress>) => void,
  onCrash: (thread: Thread<Job, Result, Progress>) => void,
): Thread<Job, Result, Progress> {
  const resourceLimits =
    youngGenerationMb === undefined ? {} : { maxYoungGenerationSizeMb: youngGenerationMb };
  const worker = new Worker(file, { workerData: data, resourceLimits, execArgv: [] });
  let current: PendingJob<Job, Result, Progress> | undefined;
  let timer: NodeJS.Timeout | undefined;
  let isTerminated = false;
  const finishJob = (): typeof current => {
    clearTimeout(timer);
    const finished = current;
    current = undefined;
    return finished;
  };
  const fail = (error: unknown): void => {
    if (isTerminated) return;
    const pending = finishJob();
    void thread.end();
    onCrash(thread);
    // An error in an idle thread is a bug, and must not be swallowed.
    if (pending === undefined) throw error;
    pending.reject(error);
  };
  const thread: Thread<Job, Result, Progress> = {
    last: undefined,
    start(pending) {
      current = pending;
      thread.last = pending.job;
      worker.postMessage(pending.job);
      if (timeoutSeconds === undefined) return;
      const timeoutError = new SynodError('job-timeout', `a job timed out after ${timeoutSeconds} seconds`);
      timer = setTimeout(fail, timeoutSeconds * 1000, timeoutError);
    },
    end() {
      isTerminated = true;
      finishJob();
      return worker.terminate();
    },
  };
  worker.on('message', (message: WorkerMessage<Result, Progress>) => {
    if (message.type === 'progress') return current?.onProgress?.(message.progress);
    const pending = finishJob();
    if (message.type === 'result') pending?.resolve(message.result);
    else pending?.reject(new InputError(message.code, message.message, message.place));
    onIdle(thread);
  });
  worker.on('error', fail);
  worker.on('exit', (code) => {
    if (current !== undefined)
      fail(new Error(`a worker thread exited with code ${code} while running a job`));
  });
  return thread;
}

/**
 * Serves the jobs of a {@link jobPool}. Call it in the worker file. An InputError is passed to the job's caller; any
 * other error is treated as a bug and terminates the thread.
 *
 * @param transferList returns the buffers of a result to transfer instead of copying
 */
// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- They match the type parameters of JobPool.
export function serveJobs<Job, Result, Progress = never>(
  work: (job: Job, report: (progress: Progress) => void) => Result | Promise<Result>,
  transferList: (result: Result) => readonly Transferable[] = () => [],
): void {
  const post = (message: WorkerMessage<Result, Progress>, transfer: readonly Transferable[] = []): void =>
    parentPort?.postMessage(message, [...transfer]);
  const serve = async (job: Job): Promise<void> => {
    try {
      const result = await work(job, (progress) => post({ type: 'progress', progress }));
      post({ type: 'result', result }, transferList(result));
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      // Structured cloning does not preserve an error's class.
      post({ type: 'input-error', code: error.code, message: error.message, place: error.place });
    }
  };
  parentPort?.on('message', (job: Job) => void serve(job));
}
