// Runs of several processes with vector clocks.
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Event, Random } from './event-streams.js';
import type { Workload } from './long-traces.js';

type Clock = Readonly<Record<string, number>>;

/** Returns a function that logs a step of a process, after it has heard of some events. */
function recorder(): (process: string, action: string, params: object, heard?: readonly Event[]) => Event {
  const clocks = new Map<string, Clock>();
  return (process, action, params, heard = []) => {
    const clock = { ...clocks.get(process) };
    for (const [name, time] of heard.flatMap((event) => Object.entries(event.clock ?? {})))
      clock[name] = Math.max(time, clock[name] ?? 0);
    const seq = clock[process] ?? 0;
    clock[process] = seq + 1;
    clocks.set(process, clock);
    return { process, seq, clock, action, params };
  };
}

/** A worker finishes a job that does not exist, starts that of another worker, or submits its own again. */
export interface JobFault {
  readonly action: 'Finish' | 'Start' | 'Submit';
  /** The index of the wrong event. */
  readonly index: number;
}

export function jobs(workers: number, fault?: JobFault): Workload {
  function* events(below: Random): Generator<Event> {
    const log = recorder();
    const queued: Event[] = [];
    const finished: Event[] = [];
    const running = new Map<string, Event>();
    const wrong = ({ action }: JobFault): Event => {
      const [owner, submission] = [...running].at(-1) as [string, Event];
      const other = owner === 'w0' ? 'w1' : 'w0';
      if (action === 'Finish') return log(other, action, { job: 99_999_999 });
      return log(action === 'Start' ? other : owner, action, submission.params, [submission]);
    };
    for (let index = 0; ; index++) {
      const worker = `w${below(workers)}`;
      const job = running.get(worker) ?? queued[0];
      if (index === fault?.index) yield wrong(fault);
      else if (job === undefined || (queued.length < workers && below(3) === 0)) {
        queued.push(log('boss', 'Submit', { job: index }, finished.splice(0)));
        yield queued.at(-1) as Event;
      } else if (running.delete(worker)) {
        finished.push(log(worker, 'Finish', job.params));
        yield finished.at(-1) as Event;
      } else {
        running.set(worker, queued.shift() as Event);
        yield log(worker, 'Start', job.params, [job]);
      }
    }
  }
  return { description: `${workers} workers`, module: 'Jobs', header: { order: 'clock' }, events };
}

/** The producer never hears of the consumer, so only the specification keeps it from running ahead. */
export const pipe: Workload = {
  description: 'a producer and a consumer',
  module: 'Pipe',
  header: { order: 'clock' },
  *events() {
    const log = recorder();
    for (let item = 0; ; item++) {
      const put = log('producer', 'Put', { item });
      yield* [put, log('consumer', 'Take', { item }, [put])];
    }
  },
};

/** @param wrongAt the index of an event that logs a wrong version */
export function broadcasts(module: 'Channels' | 'MessageBag', order: string, wrongAt?: number): Workload {
  function* events(below: Random): Generator<Event> {
    const log = recorder();
    const sites = Array.from({ length: 8 }, () => ({
      version: 0,
      inbox: [] as { from: number; value: number; sent: Event }[],
    }));
    for (let index = 0; ; index++) {
      const site = 1 + below(sites.length);
      const own = sites[site - 1] as (typeof sites)[number];
      const [message] =
        below(10) > 0 ? own.inbox.splice(module === 'Channels' ? 0 : below(own.inbox.length), 1) : [];
      own.version = message ? Math.max(own.version, message.value) : own.version + 1;
      const event = message
        ? log(`s${site}`, 'Receive', { site, from: message.from, value: message.value }, [message.sent])
        : log(`s${site}`, 'Publish', { site });
      for (const other of message ? [] : sites)
        if (other !== own) other.inbox.push({ from: site, value: own.version, sent: event });
      yield { ...event, state: { version: { [site]: own.version + Number(index === wrongAt) } } };
    }
  }
  const description = `8 sites broadcast, with ${module === 'Channels' ? 'FIFO channels' : 'a bag of messages'}`;
  return { description, module, header: { order }, events };
}

/** Replaces a directory by one with a file for each process or node of a trace. */
export function splitByProcess(trace: string, directory: string): void {
  const [header = '', ...lines] = readFileSync(trace, 'utf8').trimEnd().split('\n');
  const logs = new Map<unknown, string>();
  for (const line of lines) {
    const { params, process = params.node } = JSON.parse(line) as Event & { params: { node?: string } };
    logs.set(process, `${logs.get(process) ?? header}\n${line}`);
  }
  rmSync(directory, { recursive: true, force: true });
  mkdirSync(directory);
  for (const [process, text] of logs)
    writeFileSync(join(directory, `${String(process)}.ndjson`), `${text}\n`);
}
