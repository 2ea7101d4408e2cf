import { joinTraces, orderEvents, readTrace } from '@synod/conformance/internal';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type Recorder, resumeTrace, type Sink, type VectorClock } from '../src/index.js';
import { batchingRecorder } from '../src/recorder.js';

const header = { trace: 1, spec: 'P' } as const;
const names = ['a1', 'constructor', 'p 0'];

/** The next step of the process with index `of`. `message` is an index into the sent messages, modulo their number. */
type Operation =
  | { readonly type: 'event'; readonly of: number; readonly lines: number }
  | { readonly type: 'send'; readonly of: number }
  /** Receives any earlier message, possibly duplicated, delayed, or meant for another process. */
  | { readonly type: 'receive'; readonly of: number; readonly message: number }
  /** The process crashes while it writes events, and only some of their bytes are written. */
  | { readonly type: 'crash'; readonly of: number; readonly lines: number; readonly kept: number };

const processIndex = fc.nat(names.length - 1);
const operation: fc.Arbitrary<Operation> = fc.oneof(
  fc.record({ type: fc.constant('event' as const), of: processIndex, lines: fc.integer({ min: 1, max: 3 }) }),
  fc.record({ type: fc.constant('send' as const), of: processIndex }),
  fc.record({ type: fc.constant('receive' as const), of: processIndex, message: fc.nat(20) }),
  fc.record({ type: fc.constant('crash' as const), of: processIndex, lines: fc.nat(3), kept: fc.nat(400) }),
);

/** The explicit set of all events that happened before a given point. A vector clock must describe the same set. */
type Predecessors = ReadonlySet<string>;

/** A simulated process: its trace file (`text`) and its in-memory state. */
interface Process {
  text: string;
  /** The number of bytes that the next write accepts before the process crashes. */
  crashAfterBytes: number;
  recorder: Recorder;
  predecessors: Predecessors;
  /** For each event of the process, the events that happened before it. */
  readonly before: Map<string, Predecessors>;
}

function startProcess(name: string, text: string, before: Process['before']): Process {
  const { header: resumedHeader, kept, seq, clock } = resumeTrace(Buffer.from(text));
  const process = { text: Buffer.from(text).subarray(0, kept).toString(), crashAfterBytes: Infinity, before };
  const sink: Sink = {
    write(lines) {
      process.text += Buffer.from(lines).subarray(0, process.crashAfterBytes).toString();
      if (process.crashAfterBytes < Infinity) throw new Error('dead');
    },
    close() {},
  };
  for (const key of before.keys()) if (Number(key.split('#')[1]) >= seq) before.delete(key);
  const last = `${name}#${seq - 1}`;
  const predecessors = new Set(before.get(last));
  if (seq > 0) predecessors.add(last);
  return Object.assign(process, {
    predecessors,
    recorder: batchingRecorder({
      process: name,
      header,
      sink,
      resume: { header: resumedHeader, seq, clock },
    }),
  });
}

/** Runs the processes. The result has their traces, and the events that came before each event. */
function execute(operations: readonly Operation[]): readonly Process[] {
  const processes = names.map((name) => startProcess(name, '', new Map()));
  const messages: { readonly clock: VectorClock | undefined; readonly predecessors: Predecessors }[] = [];
  const events = (process: Process, name: string, lines: number): void => {
    for (let line = 0; line < lines; line += 1) {
      const key = `${name}#${process.before.size}`;
      process.recorder.record({ action: 'A', params: { key } });
      process.before.set(key, process.predecessors);
      process.predecessors = new Set([...process.predecessors, key]);
    }
  };
  for (const next of operations) {
    const [process, name] = [processes[next.of] as Process, names[next.of] as string];
    if (next.type === 'event') {
      events(process, name, next.lines);
      process.recorder.flush();
    } else if (next.type === 'send') {
      messages.push({ clock: process.recorder.stamp(), predecessors: process.predecessors });
    } else if (next.type === 'receive') {
      const message = messages[next.message % Math.max(1, messages.length)];
      process.recorder.receive(message?.clock);
      process.predecessors = new Set([...process.predecessors, ...(message?.predecessors ?? [])]);
    } else {
      events(process, name, next.lines);
      process.crashAfterBytes = next.kept;
      try {
        process.recorder.flush();
      } catch {
        // The process has crashed.
      }
      processes[next.of] = startProcess(name, process.text, process.before);
    }
  }
  return processes;
}

test('the merged traces order exactly the events that are related by happens-before', async () => {
  await fc.assert(
    fc.property(fc.array(operation, { maxLength: 40, size: 'max' }), async (operations) => {
      const processes = execute(operations).filter(({ before }) => before.size > 0);
      const read = processes.map(({ text }, file) =>
        readTrace({ chunks: [text], file: `${file}`, part: true }),
      );
      if (read.length === 0) return;
      const order = orderEvents(joinTraces(await Promise.all(read)));
      const counts = processes.map(({ before }) => before.size).toSorted();
      expect(order.logs.map((log) => log.length).toSorted()).toEqual(counts);
      for (const { before } of processes) {
        for (const [key, predecessors] of before) {
          const [name, seq] = key.split('#') as [string, string];
          const needs = order.needs(order.processes.indexOf(name), Number(seq));
          const earlier = order.processes.flatMap((other, i) =>
            Array.from({ length: needs[i] as number }, (_, index) => `${other}#${index}`),
          );
          expect(new Set(earlier)).toEqual(predecessors);
        }
      }
    }),
  );
});
