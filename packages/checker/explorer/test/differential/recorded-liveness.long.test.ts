import { expect, it } from 'vitest';
import { livenessSpec } from '../../../compiler/test/differential/generate/temporal.js';
import { holdsInSynod } from './liveness.js';

// TLC's recorded verdicts for generated specifications, by number. `liveness.full.test.ts` runs TLC on others.
const holding = [
  200, 203, 204, 206, 208, 209, 211, 212, 213, 220, 221, 223, 226, 229, 230, 231, 233, 237, 247, 251, 252,
  253, 256, 259, 260, 261, 263, 265, 266, 267, 268, 269, 275, 277, 280, 282, 283, 284, 287, 289, 292, 294,
  296, 299, 300, 303, 306, 308, 311, 313, 315, 317, 319,
];
const violated = [
  201, 202, 205, 207, 210, 214, 215, 216, 217, 218, 219, 222, 224, 225, 227, 228, 232, 234, 235, 236, 238,
  239, 240,
];

it("agrees with TLC's recorded liveness verdicts", async () => {
  const wrong: number[] = [];
  for (const number of [...holding, ...violated]) {
    if ((await holdsInSynod(livenessSpec(1, number))) !== holding.includes(number)) wrong.push(number);
  }
  expect(wrong).toEqual([]);
});
