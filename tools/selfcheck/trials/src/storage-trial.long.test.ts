import { expect, test } from 'vitest';
import { difference, entryAt, ledger, logStorage } from './log-storage-trials.js';
import { crashTrial, damageTrial, failureTrial, storageText } from './storage-trial.js';

test('the log of a member forgets nothing: after a crash at any byte, a step that fails, or a byte that is changed', async () => {
  for (const trial of [crashTrial, failureTrial, damageTrial]) {
    const tried = await trial(logStorage, { records: 6 });
    expect(tried).toMatchObject({ wrong: 0, examples: [] });
    expect(tried.tried).toBeGreaterThan(50);
  }
});

test('nor does the ledger of a node, also when it is written anew', async () => {
  const crashed = await crashTrial(ledger, { records: 30 });
  expect(crashed).toMatchObject({ records: 30, refused: 0, wrong: 0, examples: [] });
  // Each byte is written once, and once more when the node starts again.
  expect(crashed.tried).toBeGreaterThan(2 * crashed.bytes);
  const failed = await failureTrial(ledger, { records: 10 });
  expect(failed).toMatchObject({ records: 10, refused: 0, wrong: 0, examples: [] });
  expect(failed.tried).toBeGreaterThan(20);
});

test('a storage that acknowledges what is not durable is found out', async () => {
  const hasty: typeof ledger = {
    ...ledger,
    async use(disk, records, written, rest) {
      written.acknowledged = records;
      await ledger.use(disk, records, written, rest);
    },
  };
  for (const trial of [crashTrial, failureTrial]) {
    const { wrong, examples } = await trial(hasty, { records: 3 });
    expect(wrong).toBeGreaterThan(0);
    expect(examples[0]).toMatch(/^(?:before|after) step 1 .*, 3 acknowledged are gone$/);
  }
});

test('a byte of a ledger that is changed is named, or does no harm', async () => {
  const trial = await damageTrial(ledger, { records: 3, everyValue: true });
  // A line feed at the very end that became a zero may be what a crash has left.
  expect(trial).toMatchObject({ kept: 1, wrong: 0, examples: [] });
  expect(trial.tried).toBe(trial.bytes * 255);
}, 120_000);

test('records that differ, or were never written, are told', () => {
  const entries = Array.from({ length: 9 }, (_, at) => entryAt(at));
  expect(difference(entries)).toBeUndefined();
  expect(difference(entries.slice(0, 4))).toBeUndefined();
  const other = { instance: 'law', record: { type: 'vote', bal: 0, val: 'K' } } as const;
  expect(difference(entries.with(2, other))).toBe(`record 3 is ${JSON.stringify(other)}`);
});

test('the table says how often, and what', () => {
  const figures = { records: 1000, bytes: 71_234, tried: 3, kept: 1, refused: 1, wrong: 1, seconds: 2 };
  const trial = { name: 'a crash', ...figures, examples: ['after 5 bytes, …'] };
  const table = (...parts: unknown[]): string => JSON.stringify(parts[1]);
  expect(storageText([trial], table, (text) => `${text}!`)).toBe(
    '[["a crash","1,000","71,234","3","1","1","1!","2.0 s"]]\n\na crash: after 5 bytes, …',
  );
});
