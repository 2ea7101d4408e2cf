import { expect, it } from 'vitest';
import { listApplication } from '../../test/applications.js';
import type { StateMachine } from './application.js';
import { checkSnapshotRoundTrip } from './snapshot-round-trip.js';

const snapshotFailed = 'the state machine failed to create a snapshot: ';
const badChunks =
  '"snapshot" must return an array or a generator of strings or Uint8Arrays. Deploy code with a corrected "snapshot".';

it.each<[string, Record<string, unknown>, string | undefined]>([
  ['no error in a correct application', {}, undefined],
  ['a chunk that is a number instead of a string', { snapshot: () => [5] }, snapshotFailed + badChunks],
  [
    'a snapshot that is a string instead of an iterable of chunks',
    { snapshot: () => '5' },
    snapshotFailed + badChunks,
  ],
  ['a snapshot that is a promise', { snapshot: async () => ['[]'] }, snapshotFailed + badChunks],
  [
    'a state that cannot be restored',
    { snapshot: () => ['{'] },
    expect.stringMatching(/^the state machine failed to restore a snapshot: .*JSON/),
  ],
])('finds %s', async (_, overrides, message) => {
  expect(
    await checkSnapshotRoundTrip(
      () => listApplication(overrides as Partial<StateMachine<string>>) as StateMachine,
    ),
  ).toEqual(message);
});
