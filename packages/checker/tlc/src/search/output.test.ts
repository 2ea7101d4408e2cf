import { expect, it } from 'vitest';
import { type SearchOutput, SearchReader } from './output.js';

const frame = (code: number, text: string, severity = 0): string =>
  `@!@!@STARTMSG ${code}:${severity} @!@!@\n${text}\n@!@!@ENDMSG ${code} @!@!@`;
const successText = 'Model checking completed. No error has been found.';
const countsText = (left: number): string =>
  `9 states generated, 5 distinct states found, ${left} states left on queue.`;
const [success, counts, finished] = [
  frame(2193, successText),
  frame(2199, countsText(0)),
  frame(2186, 'Finished'),
];
const complete = [success, counts, finished];
const lost = frame(7006, 'TLC worker connection lost rmi://a:1/0 (now)');
const removed = frame(7002, 'TLC worker rmi://a:1/0 disconnected (now)');

function read(messages: readonly string[], exitCode = 0): SearchOutput {
  const ignore = (): void => {};
  const listener = {
    onProgress: ignore,
    onStatus: ignore,
    onCheckpoint: ignore,
    onError: ignore,
    onUnsound: ignore,
  };
  const reader = new SearchReader(listener);
  for (const line of messages.join('\n').split('\n')) reader.line(line);
  return reader.finish(exitCode);
}

const failureOf = (messages: readonly string[], exitCode = 0): string | undefined =>
  read(messages, exitCode).failure;

it.each([
  ['3.1E-9', []],
  ['.042', [expect.stringContaining('probability of 0.042')]],
])('reports a collision probability of %s only if it matters', (value, warnings) => {
  const estimate = frame(2193, `${successText}\n  calculated (optimistic):  val = ${value}`);
  expect(read([estimate, counts, finished])).toMatchObject({ failure: undefined, warnings });
});

it('accepts a complete search, even after a failed call to a worker', () => {
  expect(failureOf(complete)).toBeUndefined();
  expect(failureOf([lost, removed, ...complete])).toBeUndefined();
});

it.each<[string, readonly string[], number, RegExp]>([
  ['no output', [], 0, /not recognised/],
  ['unframed messages', [successText, countsText(0), 'Finished'], 0, /not recognised/],
  ['truncated output', [success, counts], 0, /not recognised/],
  ['a killed process', [success], 137, /signal/],
  ['states left on the queue', [success, frame(2199, countsText(1)), finished], 0, /stopped before/],
  ['an error before the success', [frame(1000, 'lost', 1), ...complete], 0, /lost/],
  ['a trace without an error', [frame(2217, '1: <Init>\nx = 1', 4), ...complete], 0, /worker of TLC failed/],
  ['a worker that the timer removed', [removed, lost, ...complete], 0, /can miss states/],
  ['a block that was sent again', [frame(7007, 'Trying to limit'), ...complete], 0, /can miss states/],
])('rejects %s', (_, messages, exitCode, reason) => {
  expect(failureOf(messages, exitCode)).toMatch(reason);
});
