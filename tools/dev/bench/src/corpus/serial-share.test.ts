import { expect, it } from 'vitest';
import { serialShare } from './serial-share.js';

/** A profile with a single stack, and these numbers of samples in its frames. */
const stack = (frames: Record<string, number>) =>
  Object.entries(frames).map(([functionName, hitCount], id) => ({
    id,
    hitCount,
    children: [id + 1],
    callFrame: { functionName, scriptId: '', url: '', lineNumber: 0, columnNumber: 0 },
  }));

it('counts growing the seen set as serial, even within an expansion, and ignores waiting', () => {
  expect(serialShare(stack({ step: 1, expand: 2, emit: 4, reserve: 0, grow: 1, waitFor: 50 }))).toBe(0.25);
});

it('rejects a profile without a search', () => {
  expect(() => serialShare(stack({ compile: 5 }))).toThrow('no sample');
});
