import { memorySink, openRecorder, type Recorder, recorder, type VectorClock } from '@synod/recorder';

const header = { trace: 1, spec: 'Paxos', constants: { Acceptor: ['a1', 'a2', 'a3'] } } as const;

/** An acceptor records a promise once it is durable. The returned clock is sent with its reply. */
function promise(
  trace: Recorder,
  ballot: number,
  received: VectorClock | undefined,
): VectorClock | undefined {
  trace.receive(received);
  trace.record({ action: 'Phase1b', params: { a: 'a1' }, state: { maxBal: { a1: ballot } } });
  trace.flush();
  return trace.stamp();
}

/** Records in memory, for a test that runs everything in one process. */
export function inMemory(): string {
  const sink = memorySink();
  promise(recorder({ process: 'a1', header, sink }), 0, { p0: 1 });
  return sink.text;
}

/** Records in a file, and resumes it if it exists. Returns the clock for the next message. */
export function inFile(path: string): VectorClock | undefined {
  let promised = -1;
  const { recorder: trace } = openRecorder(path, {
    process: 'a1',
    header,
    // Called for each event already in the file. If a durable step is missing, record it first.
    onEvent: ({ state }) => {
      promised = (state as { maxBal: { a1: number } }).maxBal.a1;
    },
    slow: { limit: 100, now: () => performance.now(), onSlow: (ms) => console.warn(`waited ${ms} ms`) },
  });
  const clock = promise(trace, promised + 1, undefined);
  trace.close();
  return clock;
}
