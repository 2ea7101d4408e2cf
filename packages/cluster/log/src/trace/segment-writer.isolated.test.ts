import { expect, onTestFinished, test, vi } from 'vitest';
import { SegmentWriter } from './segment-writer.js';
import { TraceQueue } from './trace-queue.js';
import { createCommandRunner } from './writer-commands.js';

/** A writer, its queue and the logic of the writer process, on a disk in memory. */
class Setup {
  readonly segments: string[] = [];
  readonly events: string[] = [];
  readonly queue: TraceQueue;
  writer!: SegmentWriter;
  error: string | undefined;
  isHung = false;
  pipe = '';
  processes = 0;
  exit: (reason: string) => void = () => {};
  #run: (bytes: Buffer) => void = () => {};

  constructor(segmentBytes = 1e9) {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const change = (operation: () => void): void => {
      if (this.error !== undefined) throw new Error(this.error);
      operation();
    };
    const files = {
      open: (header: string) => change(() => this.segments.push(header)),
      write: (lines: Uint8Array) =>
        change(() => this.segments.push(`${this.segments.pop()}${Buffer.from(lines).toString()}`)),
      close() {},
    };
    const queuedLength = (): number => this.pipe.length;
    this.queue = new TraceQueue(segmentBytes, (onReply, onExit) => {
      this.processes += 1;
      this.#run = createCommandRunner(() => files, onReply);
      this.exit = onExit;
      if (!this.isHung) queueMicrotask(() => onReply({ type: 'ready', clocks: { 1: 7 } }));
      return {
        write: (text) => void (this.pipe += text),
        get queuedLength() {
          return queuedLength();
        },
        end: () => {
          this.deliver();
          if (!this.isHung) queueMicrotask(() => onExit('done'));
        },
        kill() {},
      };
    });
  }

  async start(): Promise<this> {
    await this.queue.start();
    const header = (cause: object): string => `${Object.values(cause).join(' ')}:`;
    this.writer = new SegmentWriter(this.queue.channel(1), header, ({ event }) => this.events.push(event));
    this.writer.start();
    this.deliver();
    return this;
  }

  /** Passes the queue to the writer process, in pieces that split lines. */
  deliver(): void {
    if (this.isHung) return;
    const bytes = Buffer.from(this.pipe);
    this.pipe = '';
    const size = bytes.length > 10_000 ? 65_536 : 7;
    for (let at = 0; at < bytes.length; at += size) this.#run(bytes.subarray(at, at + size));
  }

  write(...lines: string[]): void {
    for (const line of lines) {
      this.writer.add(`{${line}}\n`);
      this.writer.flush();
    }
    this.deliver();
  }

  wait(ms: number): void {
    for (let waited = 0; waited < ms; waited += 50) {
      vi.advanceTimersByTime(50);
      this.writer.flush();
      this.deliver();
    }
  }
}

test('on a full disk, lines are dropped, the error is logged once, and the next segment header records it', async () => {
  const setup = await new Setup().start();
  setup.write('a');
  setup.error = 'ENOSPC';
  setup.write('b');
  setup.wait(1000);
  setup.write('c');
  setup.error = undefined;
  setup.write('d');
  setup.wait(1000);
  setup.write('e');
  expect(setup.segments).toEqual(['start:{a}\n', 'gap ENOSPC:{e}\n']);
  expect(setup.events).toEqual(['trace-gap', 'trace-resumed']);
});

test('a rotation that was queued before a failure was known does not hide the gap', async () => {
  const setup = await new Setup(12).start();
  setup.error = 'EIO';
  setup.isHung = true;
  setup.write('a');
  const failing = setup.pipe;
  setup.pipe = '';
  setup.write('b', 'c');
  const later = setup.pipe;
  setup.isHung = false;
  setup.pipe = failing;
  setup.deliver();
  setup.error = undefined;
  setup.pipe = later;
  setup.wait(1000);
  expect(setup.segments).toEqual(['start:', 'gap EIO:']);
});

test('a short pause of the disk loses nothing, and a long one is a gap', async () => {
  const setup = await new Setup().start();
  for (const [line, ms] of [
    ['a', 1500],
    ['b', 3000],
  ] as const) {
    setup.isHung = true;
    setup.write(line);
    setup.wait(ms);
    setup.write(`after ${line}`);
    setup.isHung = false;
    setup.wait(300);
  }
  setup.wait(1000);
  setup.write('c');
  expect(setup.segments).toEqual([
    'start:{a}\n{after a}\n{b}\n',
    'gap the disk has not responded for 2 s:{c}\n',
  ]);
  expect(setup.events).toEqual(['trace-gap', 'trace-resumed']);
});

test('the queue is bounded', async () => {
  const setup = await new Setup().start();
  setup.isHung = true;
  for (let i = 0; i < 100; i += 1) setup.write('x'.repeat(100_000));
  setup.wait(5000);
  expect(setup.pipe.length).toBeLessThan(4_400_000);
  expect(setup.events).toEqual(['trace-gap']);
});

test('a writer process that exits is restarted after a gap', async () => {
  const setup = await new Setup().start();
  setup.exit('killed');
  setup.write('a');
  setup.wait(5100);
  setup.write('b');
  expect([setup.processes, setup.segments]).toEqual([2, ['start:', 'gap killed:{b}\n']]);
});

test('a hanging disk delays neither startup nor shutdown for more than 2 s', async () => {
  const setup = new Setup();
  setup.isHung = true;
  // Advance synchronously: a turn of the event loop would let leftovers of other files add timers to the count.
  const started = setup.start();
  vi.advanceTimersByTime(2000);
  await started;
  expect(setup.queue.channel(1).clockUpperBound).toBe(0);
  const closed = setup.queue.close();
  vi.advanceTimersByTime(2000);
  const error = await closed;
  expect(error).toContain('has not responded');
  expect(vi.getTimerCount()).toBe(0);
});

test('a gap is recorded at shutdown, and an event gets the time every 5 s', async () => {
  const setup = await new Setup().start();
  expect(setup.queue.channel(1).clockUpperBound).toBe(7);
  setup.wait(5000);
  setup.write('a', 'b');
  setup.error = 'EIO';
  setup.write('c');
  setup.error = undefined;
  setup.writer.close();
  expect(await setup.queue.close()).toBeUndefined();
  expect(setup.segments).toEqual([`start:{a,"wallTime":${Date.now()}}\n{b}\n`, 'gap EIO:']);
});
