import { describe, expect, it } from 'vitest';
import { memorySink, recorder, resumeTrace, traceResumer } from './index.js';

const header = { trace: 1, spec: 'P' } as const;
const headerLine = '{"trace":1,"spec":"P","order":"clock"}\n';
const event = (seq: number, ownClock: number = seq + 1, process = 'a'): string =>
  `${JSON.stringify({ process, seq, clock: { b: 2, [process]: ownClock }, action: 'Ä' })}\n`;
const resume = (text: string): ReturnType<typeof resumeTrace> =>
  resumeTrace(Buffer.from(text), { file: 't.ndjson' });
const advice = ' The trace is corrupt: keep it for diagnosis, and start a new trace file.';

describe('resuming a trace', () => {
  it('returns its header, its events, and the next sequence number', () => {
    const text = headerLine + event(0) + event(1, 5);
    const { events, ...resumed } = resume(text);
    expect(resumed).toEqual({
      header: { trace: 1, spec: 'P', order: 'clock' },
      process: 'a',
      seq: 2,
      clock: { a: 5, b: 2 },
      kept: Buffer.byteLength(text),
      cut: 0,
    });
    expect(events.map(({ seq }) => seq)).toEqual([0, 1]);
  });

  it('accepts an empty trace, and one that continues another file', () => {
    expect(resume('')).toMatchObject({ header: undefined, seq: 0, clock: {}, kept: 0, process: undefined });
    expect(resume(headerLine + event(7, 9))).toMatchObject({ seq: 8, clock: { a: 9 } });
  });

  it('drops a torn last line, at whichever byte it was cut', () => {
    const whole = Buffer.from(headerLine + event(0) + event(1) + event(2));
    const ends = [...whole.entries()].filter(([, byte]) => byte === 10).map(([offset]) => offset + 1);
    for (let size = 0; size <= whole.length; size += 1) {
      const resumed = resumeTrace(whole.subarray(0, size));
      const completeBytes = ends.findLast((end) => end <= size) ?? 0;
      expect(resumed).toMatchObject({ kept: completeBytes, cut: size - completeBytes });
      expect(resumed.events).toHaveLength(Math.max(0, ends.filter((end) => end <= size).length - 1));
      // The resumed trace must be identical to one that was never cut.
      const sink = memorySink();
      const a = recorder({ process: 'a', header, sink, resume: resumed });
      a.receive({ b: 2 });
      for (let seq = resumed.seq; seq < 3; seq += 1) a.record({ action: 'Ä' });
      a.close();
      expect(whole.subarray(0, completeBytes).toString() + sink.text).toBe(whole.toString());
    }
  });

  it('gives the same result for any chunk size', () => {
    const whole = Buffer.from(`${headerLine + event(0) + event(1)}{"proc`);
    for (let size = 1; size < whole.length; size += 1) {
      const seen: number[] = [];
      const resumer = traceResumer(({ seq }) => void seen.push(seq));
      const buffer = Buffer.alloc(size);
      for (let offset = 0; offset < whole.length; offset += size) {
        const length = whole.copy(buffer, 0, offset, offset + size);
        resumer.push(buffer.subarray(0, length));
      }
      expect(seen).toEqual([0, 1]);
      expect(resumer.end()).toMatchObject({ seq: 2, cut: 6, kept: whole.length - 6 });
    }
  });
});

describe('a trace is rejected', () => {
  it.each([
    [`${headerLine + event(0)}{"proc\n${event(1)}`, ':3: this line is complete, but is not JSON.'],
    [`${headerLine}\n`, ':2: this line is complete, but is not JSON.'],
    [`${headerLine}null\n`, ':2: expected an event with process, seq and clock.'],
    [
      `${headerLine}{"process":"a","seq":0,"clock":{"a":-1}}\n`,
      ':2: expected an event with process, seq and clock.',
    ],
    [event(0), ':1: expected a version 1 trace header.'],
    ['{"trace":2,"spec":"P"}\n', ':1: expected a version 1 trace header.'],
    [headerLine + event(0) + event(2), ':3: seq 2 follows seq 0.'],
    [
      headerLine + event(1) + event(2, 2),
      ":3: the process's own clock entry does not increase: 2 follows 2.",
    ],
  ])('%j', (text, message) => {
    expect(() => resume(text)).toThrow(`t.ndjson${message}${advice}`);
  });

  it('if it belongs to another process', () => {
    const message = /:3: this event belongs to process c, but the trace belongs to a\. Use a separate/u;
    expect(() => resume(headerLine + event(0) + event(1, 2, 'c'))).toThrow(message);
    expect(() => resumeTrace(Buffer.from(headerLine + event(0)), { process: 'c' })).toThrow(
      'line 2: this event belongs to process a, but the trace belongs to c. Use a separate file for each process.',
    );
  });

  it('if it is not UTF-8, or a line is too long', () => {
    const bytes = Buffer.concat([Buffer.from(headerLine), Buffer.from([0xc3, 0x28, 10])]);
    expect(() => resumeTrace(bytes)).toThrow(`line 2: this line is not valid UTF-8.${advice}`);
    const resumer = traceResumer(() => undefined);
    const zeros = new Uint8Array(1024 * 1024);
    expect(() => {
      for (let i = 0; i < 17; i += 1) resumer.push(zeros);
    }).toThrow('line 1: this line is longer than 16 MiB.');
  });
});
