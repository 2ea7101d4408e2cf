import { expect, test } from 'vitest';
import { entryAt, firstMismatch, walStorage } from './ledger.js';
import { logStorage } from './log.js';
import { storageText, testCorruption, testCrashes, testIoErrors } from './recovery.js';

test('log storage loses nothing after a crash at any byte, any I/O error or any corrupt byte', async () => {
  for (const runFaultTest of [testCrashes, testIoErrors, testCorruption]) {
    const result = await runFaultTest(logStorage, { records: 6 });
    expect(result).toMatchObject({ wrong: 0, examples: [] });
    expect(result.tried).toBeGreaterThan(50);
  }
});

test('the WAL loses nothing after a crash or an I/O error, even while it is rewritten', async () => {
  const crashed = await testCrashes(walStorage, { records: 30 });
  expect(crashed).toMatchObject({ records: 30, refused: 0, wrong: 0, examples: [] });
  // Each byte is written once, and again when the node restarts.
  expect(crashed.tried).toBeGreaterThan(2 * crashed.bytes);
  const failed = await testIoErrors(walStorage, { records: 10 });
  expect(failed).toMatchObject({ records: 10, refused: 0, wrong: 0, examples: [] });
  expect(failed.tried).toBeGreaterThan(20);
});

test('detects a storage layer that acknowledges writes before they are durable', async () => {
  const acknowledgesEarly: typeof walStorage = {
    ...walStorage,
    async write(disk, records, written, rest) {
      written.acknowledged = records;
      await walStorage.write(disk, records, written, rest);
    },
  };
  for (const runFaultTest of [testCrashes, testIoErrors]) {
    const { wrong, examples } = await runFaultTest(acknowledgesEarly, { records: 3 });
    expect(wrong).toBeGreaterThan(0);
    expect(examples[0]).toMatch(
      /^(?:before|after an I\/O error at) step 1\b.*, 3 acknowledged records were lost$/,
    );
  }
});

test('a corrupt WAL byte is either reported or harmless', async () => {
  const result = await testCorruption(walStorage, { records: 3, everyValue: true });
  // A final line feed that became a zero is indistinguishable from a torn write.
  expect(result).toMatchObject({ kept: 1, wrong: 0, examples: [] });
  expect(result.tried).toBe(result.bytes * 255);
});

test('reports a record that differs from the one written', () => {
  const entries = Array.from({ length: 9 }, (_, at) => entryAt(at));
  expect(firstMismatch(entries)).toBeUndefined();
  expect(firstMismatch(entries.slice(0, 4))).toBeUndefined();
  const other = { instance: 'law', record: { type: 'vote', bal: 0, val: 'K' } } as const;
  expect(firstMismatch(entries.with(2, other))).toBe(`record 3 was recovered as ${JSON.stringify(other)}`);
});

test('formats the counts and the examples of failures', () => {
  const counts = { records: 1000, bytes: 71_234, tried: 3, kept: 1, refused: 1, wrong: 1, seconds: 2 };
  const result = { name: 'a crash', ...counts, examples: ['after 5 bytes, …'] };
  const table = (...parts: unknown[]): string => JSON.stringify(parts[1]);
  expect(storageText([result], table, (text) => `${text}!`)).toBe(
    '[["a crash","1,000","71,234","3","1","1","1!","2.0 s"]]\n\na crash: after 5 bytes, …',
  );
});
