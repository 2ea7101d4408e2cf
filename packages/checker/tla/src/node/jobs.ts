import { parentPort, type Transferable, Worker } from 'node:worker_threads';
import { InputError, type Place, SynodError } from '../error.js';

/** Some threads that do jobs. Each runs a file that calls {@link serveJobs}. */
export interface JobPool<Job, Answer, Word = never> {
  /**
   * Has a thread do a job as soon as one is free.
   *
   * @param onWord called with each word that the thread says before it answers
   * @throws InputError as the thread threw it; SynodError `job-timeout`; any other error that ended the thread
   */
  readonly run: (job: Job, onWord?: (word: Word) => void) => Promise<Answer>;
  /** Has each thread that was started do this job. All must be free: it asks them for what they have gathered. */
  readonly each: (job: Job) => Promise<readonly Answer[]>;
  /** Ends all threads, whatever they do. Nobody gets an answer any more. */
  readonly end: () => Promise<void>;
}

/** How a pool works. */
export interface JobPoolOptions<Job> {
  /** The file that the threads run. */
  readonly worker: URL;
  /** Each thread has it as its `workerData`. */
  readonly data?: unknown;
  /** The most threads. One is started when a job finds none free. */
  readonly most: number;
  /** The memory for new objects, in megabytes. Threads that make and drop objects by the million are faster with more. */
  readonly nursery?: number;
  /** After so many seconds a job fails, and another thread takes the place of the one that did it. */
  readonly timeout?: number;
  /**
   * Picks a thread's next job: the first that waits, unless given.
   *
   * @param before the job that this thread did last
   * @param elsewhere the jobs that the other threads do now, or did last
   */
  readonly pick?: (waiting: readonly Job[], before: Job | undefined, elsewhere: readonly Job[]) => Job;
}

/** A job that somebody waits for. */
interface Asked<Job, Answer, Word> {
  readonly job: Job;
  readonly onWord?: ((word: Word) => void) | undefined;
  readonly done: (answer: Answer) => void;
  readonly failed: (error: unknown) => void;
}

interface Thread<Job, Answer, Word> {
  /** The job that it does now, or did last. */
  last: Job | undefined;
  take(asked: Asked<Job, Answer, Word>): void;
  end(): Promise<unknown>;
}

type FromThread<Answer, Word> =
  | { readonly type: 'word'; readonly word: Word }
  | { readonly type: 'answer'; readonly answer: Answer }
  | { readonly type: 'refused'; readonly code: string; readonly message: string; readonly place: Place };

/** Opens a pool. It starts no thread before there is a job. */
export function jobPool<Job, Answer, Word = never>(options: JobPoolOptions<Job>): JobPool<Job, Answer, Word> {
  type OneThread = Thread<Job, Answer, Word>;
  const { most, pick = ([first]) => first as Job } = options;
  const waiting: Asked<Job, Answer, Word>[] = [];
  const threads = new Set<OneThread>();
  const free = new Set<OneThread>();

  const start = (): void => {
    const thread = startThread<Job, Answer, Word>(options, next, lost);
    threads.add(thread);
    // By then all jobs are known that come together, and `pick` has a choice.
    setImmediate(next, thread);
  };
  const next = (thread: OneThread): void => {
    if (!threads.has(thread)) return;
    free.add(thread);
    if (waiting.length === 0) return;
    const jobs = waiting.map(({ job }) => job);
    const elsewhere = [...threads].flatMap((other) =>
      other === thread || other.last === undefined ? [] : [other.last],
    );
    const [asked] = waiting.splice(jobs.indexOf(pick(jobs, thread.last, elsewhere)), 1);
    if (asked !== undefined) give(thread, asked);
  };
  const give = (thread: OneThread, asked: Asked<Job, Answer, Word>): void => {
    free.delete(thread);
    thread.take(asked);
  };
  const lost = (thread: OneThread): void => {
    free.delete(thread);
    if (threads.delete(thread) && waiting.length > 0) start();
  };
  return {
    run: (job, onWord) =>
      new Promise((done, failed) => {
        waiting.push({ job, onWord, done, failed });
        const [first] = free;
        if (first !== undefined) next(first);
        else if (threads.size < most) start();
      }),
    each(job) {
      if (free.size < threads.size) throw new Error('a thread still does another job');
      const answers = Array.from(
        free,
        (thread) => new Promise<Answer>((done, failed) => give(thread, { job, done, failed })),
      );
      return Promise.all(answers);
    },
    async end() {
      const all = [...threads];
      threads.clear();
      free.clear();
      waiting.length = 0;
      await Promise.all(all.map((thread) => thread.end()));
    },
  };
}

function startThread<Job, Answer, Word>(
  { worker: file, data, nursery, timeout }: JobPoolOptions<Job>,
  onFree: (thread: Thread<Job, Answer, Word>) => void,
  onLost: (thread: Thread<Job, Answer, Word>) => void,
): Thread<Job, Answer, Word> {
  const resourceLimits = nursery === undefined ? {} : { maxYoungGenerationSizeMb: nursery };
  const worker = new Worker(file, { workerData: data, resourceLimits, execArgv: [] });
  let at: Asked<Job, Answer, Word> | undefined;
  let timer: NodeJS.Timeout | undefined;
  let isOver = false;
  const stop = (): typeof at => {
    clearTimeout(timer);
    const stopped = at;
    at = undefined;
    return stopped;
  };
  const lose = (error: unknown): void => {
    if (isOver) return;
    const asked = stop();
    void thread.end();
    onLost(thread);
    // An error that comes when nobody waits is a defect, and must not go unnoticed.
    if (asked === undefined) throw error;
    asked.failed(error);
  };
  const thread: Thread<Job, Answer, Word> = {
    last: undefined,
    take(asked) {
      at = asked;
      thread.last = asked.job;
      worker.postMessage(asked.job);
      if (timeout === undefined) return;
      const late = new SynodError('job-timeout', `a job has taken longer than ${timeout} seconds`);
      timer = setTimeout(lose, timeout * 1000, late);
    },
    end() {
      isOver = true;
      stop();
      return worker.terminate();
    },
  };
  worker.on('message', (said: FromThread<Answer, Word>) => {
    if (said.type === 'word') return at?.onWord?.(said.word);
    const asked = stop();
    if (said.type === 'answer') asked?.done(said.answer);
    else asked?.failed(new InputError(said.code, said.message, said.place));
    onFree(thread);
  });
  worker.on('error', lose);
  worker.on('exit', (code) => {
    if (at !== undefined) lose(new Error(`a thread has ended with ${code}, and its job with it`));
  });
  return thread;
}

/**
 * Does the jobs of a {@link jobPool}, in the file that its threads run. Who asked is told of an InputError; any other error is a
 * defect and ends the thread.
 *
 * @param handOver the memory in an answer that is handed over and not copied
 */
// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- They are named to be those of the pool.
export function serveJobs<Job, Answer, Word = never>(
  work: (job: Job, say: (word: Word) => void) => Answer | Promise<Answer>,
  handOver: (answer: Answer) => readonly Transferable[] = () => [],
): void {
  const tell = (said: FromThread<Answer, Word>, transfer: readonly Transferable[] = []): void =>
    parentPort?.postMessage(said, transfer);
  const serve = async (job: Job): Promise<void> => {
    try {
      const answer = await work(job, (word) => tell({ type: 'word', word }));
      tell({ type: 'answer', answer }, handOver(answer));
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      // Errors lose their class on the way to another thread.
      tell({ type: 'refused', code: error.code, message: error.message, place: error.place });
    }
  };
  parentPort?.on('message', (job: Job) => void serve(job));
}
