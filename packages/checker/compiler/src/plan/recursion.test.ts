import { describe, expect, it } from 'vitest';
import { compiledUnits } from '../../test/support.js';
import { exploreEngine } from '../index.js';

const recursive = (body: string, next: string): string =>
  `RECURSIVE R(_, _)\nR(n, A) == IF n = 0 THEN A ELSE ${body}\nNext == ${next}`;

describe('a recursive action', () => {
  it('labels its steps with its outermost call', async () => {
    const { engine } = await compiledUnits(String.raw`Set(n) == x' = n /\ y' = y
RECURSIVE Down(_)
Down(n) == n > 0 /\ (Set(n) \/ Down(n - 1))
Next == Down(2) \/ Set(0)`);
    const labels: string[] = [];
    engine.init(() => undefined);
    engine.next(engine.successor.slice(), 0, (label) => labels.push(engine.label(label).key));
    expect(labels).toEqual(['Down(2)', 'Down(2)', 'Set(0)']);
  });

  it.each([
    ['leaves a variable unassigned', 'R(n - 1, A)', "R(2, x' = 1)", 'y is not assigned'],
    ['reads a variable too early', "y' = 0 /\\ x' > 0 /\\ R(n - 1, A)", "R(2, x' = 1)", "x' is used before"],
    ['does not terminate', 'R(n + 1, A)', "R(2, x' = 1 /\\ y' = 1)", 'the recursion is too deep'],
  ])('is an error if it %s', async (_, body, next, message) => {
    const { ending } = await exploreEngine((await compiledUnits(recursive(body, next))).engine);
    expect('error' in ending && ending.error.message).toContain(message);
  });

  it.each([
    ["R(n - 1, A \\/ x' = n)", 'passes itself a new action'],
    ['A \\cdot R(n - 1, A)', '`\\cdot` in the recursive operator `R`'],
  ])('is rejected before the search if it recurses as %s', async (body, message) => {
    await expect(compiledUnits(recursive(body, "R(2, x' = 1 /\\ y' = 1)"))).rejects.toMatchObject({
      code: 'tla-unsupported',
      message: expect.stringContaining(message),
    });
  });

  it.each(['ENABLED Try(n - 1)', 'Can(n - 1)'])('is rejected if it tests %s about itself', async (test) => {
    const units = String.raw`RECURSIVE Try(_)
Can(n) == ENABLED Try(n)
Try(n) == x' = n /\ y' = y /\ (n > 0 => ${test})
Next == Try(2)`;
    await expect(compiledUnits(units)).rejects.toMatchObject({
      code: 'tla-unsupported',
      message: expect.stringContaining('`Try`, a recursive action that calls itself inside ENABLED'),
    });
  });
});
