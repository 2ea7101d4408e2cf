import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { TransitionDeduplicator } from './deduplicate.js';

type Step = readonly [from: number, label: number, to: number];

/** Returns the transitions emitted for these lines, and the states that were closed too early. */
function deduplicate(lines: readonly Step[], window: number, scattered: ReadonlySet<number> = new Set()) {
  const emitted: string[] = [];
  const steps = new TransitionDeduplicator({
    window,
    scattered,
    onTransition: (...step) => void emitted.push(step.join(' ')),
  });
  for (const [from, label, to] of lines) steps.add(from, label, to);
  steps.finish();
  return { found: emitted.toSorted(), reopened: steps.reopened };
}

const distinct = (lines: readonly Step[]): readonly string[] =>
  [...new Set(lines.map((step) => step.join(' ')))].toSorted();

const small = fc.nat({ max: 5 });
const anyLines = fc.array(fc.tuple(small, fc.nat({ max: 2 }), small), { maxLength: 80 });
const anyWindow = fc.integer({ min: 1, max: 12 });

describe('transition deduplication', () => {
  it('emits each transition once, or reports its source state as reopened', async () => {
    await fc.assert(
      fc.property(anyLines, anyWindow, (lines, window) => {
        const { found, reopened } = deduplicate(lines, window);
        const withoutReopened = (list: readonly string[]) =>
          list.filter((step) => !reopened.has(Number(step[0])));
        expect(withoutReopened(found)).toEqual(withoutReopened(distinct(lines)));
      }),
    );
  });

  it('emits each transition once if the input is reread with the reopened states kept open', async () => {
    await fc.assert(
      fc.property(anyLines, anyWindow, (lines, window) => {
        const scattered = new Set<number>();
        let last = deduplicate(lines, window, scattered);
        while (last.reopened.size > 0) {
          for (const state of last.reopened) {
            expect(scattered.has(state)).toBe(false);
            scattered.add(state);
          }
          last = deduplicate(lines, window, scattered);
        }
        expect(last.found).toEqual(distinct(lines));
      }),
    );
  });

  it('closes a state after a full window of transitions from other states', () => {
    const otherSteps = (count: number): readonly Step[] =>
      Array.from({ length: count }, (_, i) => [1 + i, 0, 0]);
    expect(deduplicate([[0, 0, 0], ...otherSteps(7), [0, 0, 0]], 4).reopened).toEqual(new Set([0]));
    expect(deduplicate([[0, 0, 0], ...otherSteps(4), [0, 0, 0]], 4).reopened).toEqual(new Set());
  });

  it('keeps a state open while its transitions continue beyond the window', () => {
    const steps: readonly Step[] = Array.from({ length: 1000 }, (_, i) => [0, 0, i]);
    const { found, reopened } = deduplicate([...steps, ...steps], 10);
    expect(reopened.size).toBe(0);
    expect(found).toHaveLength(1000);
  });
});
