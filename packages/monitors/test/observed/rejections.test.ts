import { join } from 'node:path';
import { openProject } from '@synod/models/internal';
import { temporaryDir } from '@synod/testing';
import { streamBatches } from '@synod/trace-validation/internal';
import { expect, it, vi } from 'vitest';
import { EntryTable } from '../../src/observed/entry-table.js';
import { validateObserved } from '../../src/observed/validate.js';
import { validateTexts } from './validator.js';

const spec = 'ObservedRaft';
const line = (action: string, ...params: unknown[]) => ({ action, params });
const enter = line('Enter', 'a', 1);
const trace = (events: readonly object[], header: object = {}): string =>
  [{ trace: 1, spec, constants: { Voters: ['a'] }, ...header }, ...events]
    .map((value) => `${JSON.stringify(value)}\n`)
    .join('');
const inconclusive = (text: string) => ({ verdict: 'could not tell', reason: expect.stringContaining(text) });

it.each([
  ['FirstIndex: expected an integer', trace([enter], { constants: { FirstIndex: 'one' } })],
  ['no "state" or "derived"', trace([{ ...enter, state: { currentTerm: { a: 2 } } }])],
  ['must be an integer below', trace([line('Commit', 'a', 'one')])],
  ['Voters: expected a non-empty array', trace([enter], { constants: { Voters: 'a' } })],
  ['at most 200 servers', trace(Array.from({ length: 201 }, (_, server) => line('Enter', server, 1)))],
  [
    'Sort the lines',
    trace(
      [1, 0].map((seq) => ({ ...enter, process: 'a', seq, clock: { a: seq + 1 } })),
      { order: 'clock' },
    ),
  ],
  [
    'contradict the order',
    trace(
      ['a', 'b'].map((process) => ({ ...line('Enter', process, 1), process, seq: 0, clock: { a: 1, b: 1 } })),
      { order: 'clock' },
    ),
  ],
])('a run is inconclusive: %s', async (reason, text) => {
  expect(await validateTexts(spec, [text])).toMatchObject(inconclusive(reason));
});

it('reports a server whose last lines are missing, according to the clocks', async () => {
  const events = [
    { ...line('Enter', 'b', 1), process: 'b', seq: 0, clock: { b: 1 } },
    { ...enter, process: 'a', seq: 0, clock: { a: 1, b: 2 } },
  ];
  const { warnings } = await validateTexts(spec, [trace(events, { order: 'clock' })]);
  expect(warnings).toContain('the clocks show that the last lines of b are missing.');
});

/** Validates a file that has the next of these contents each time that it is opened. */
function validateVersions(versions: string[], isExpired: boolean) {
  const file = 'run.ndjson';
  const open = () => streamBatches({ chunks: versions.splice(0, 1), file });
  const context = { openProject: () => openProject(undefined), expired: () => isExpired, progress: () => {} };
  return validateObserved(spec, [{ file, open }], {}, context);
}

it('is inconclusive if a file shrinks between the two passes', async () => {
  const report = await validateVersions([trace([enter, enter]), trace([enter])], false);
  expect(report).toMatchObject(inconclusive('changed while it was being validated'));
});

it('is inconclusive after the deadline', async () => {
  const report = await validateVersions([trace(Array.from({ length: 2000 }, () => enter))], true);
  expect(report).toMatchObject(inconclusive('timed out'));
});

it.each([
  ['a', 'conforms'],
  ['c', 'diverges'],
])(
  'a vote for %s that first appears in a restart is checked like any vote: %s',
  async (candidate, verdict) => {
    // Only a and b have the entry, so b must not vote for c.
    const events = [
      line('Vote', 'a', 'a', 1),
      line('Vote', 'b', 'a', 1),
      line('Store', 'a', 1, 1, 'x'),
      line('Store', 'b', 1, 1, 'x'),
      line('Commit', 'a', 1),
      line('Enter', 'c', 1),
      line('Vote', candidate, candidate, 2),
      line('Restart', 'b', 2, candidate, 1),
    ];
    const text = trace(events, { order: 'total', constants: { Voters: ['a', 'b', 'c'] } });
    expect((await validateTexts(spec, [text])).verdict).toBe(verdict);
  },
);

it('reports that entries cannot be moved to a temporary file', () => {
  const missing = join(temporaryDir(), 'missing');
  for (const name of ['TMPDIR', 'TEMP']) vi.stubEnv(name, missing);
  const table = new EntryTable(1);
  table.set(1, 1, 7, {});
  expect(() => table.set(2, 1, 7, {})).toThrow('needs a temporary file');
});
