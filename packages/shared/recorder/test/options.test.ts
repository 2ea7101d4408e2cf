import { fileSink, memorySink, openRecorder, recorder, resumeTrace } from '@synod/recorder';
import { expect, test } from 'vitest';

const header = { trace: 1, spec: 'Paxos' } as const;
const options = { process: 'a1', header, sink: memorySink(), synch: true } as never;

test.each([
  ['recorder', () => recorder(options)],
  ['fileSink', () => fileSink('a1.ndjson', options)],
  ['resumeTrace', () => resumeTrace(new Uint8Array(), options)],
  ['openRecorder', () => openRecorder('a1.ndjson', { process: 'a1', header, synch: true } as never)],
])('%s rejects an unknown option', (name, call) => {
  expect(call).toThrow(expect.objectContaining({ code: 'unknown-option' }));
  expect(call).toThrow(new RegExp(`^${name} has no option "`));
});
