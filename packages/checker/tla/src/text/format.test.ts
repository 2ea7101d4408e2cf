import { expect, test } from 'vitest';
import { counted, thousands } from './format.js';

test('thousands inserts separators', () => {
  expect([0, 12, 999, 1000, 12345, 185369, 1361380, 1e9].map(thousands)).toEqual(
    [0, 12, 999, 1000, 12345, 185369, 1361380, 1e9].map((value) => value.toLocaleString('en-US')),
  );
});

test('counted uses the plural for every count except 1', () => {
  expect([0, 1, 2000].map((count) => counted(count, 'step'))).toEqual(['0 steps', '1 step', '2,000 steps']);
});
