import { assert, describe, expect, it } from 'vitest';
import { exercises, findExercise, startingText } from '../src/internal.js';
import { gradeExercise } from '../src/node/internal.js';
import { type Answer, answers, faultyParts, submit } from './answers.js';

describe.each(exercises)('$number $name', { timeout: 300_000 }, (exercise) => {
  const { start, right, wrong } = answers[exercise.name] ?? expect.unreachable();
  const grade = (answer: Answer, solution?: number) =>
    gradeExercise(exercise, submit(exercise, answer, solution));

  it('fails the starting file', async () => {
    expect(await grade((text) => text)).toMatchObject({
      verdict: 'failed',
      message: expect.stringMatching(start),
    });
  });

  it('passes each solution', async () => {
    expect(right).not.toEqual([]);
    for (const [index, answer] of right.entries()) {
      const { verdict, message } = await grade(answer, index);
      expect(verdict, message).toBe('passed');
    }
  });

  it.each(wrong.map(([answer, message]) => ({ answer, message })))(
    'fails with $message',
    async ({ answer, message }) => {
      expect(await grade(answer)).toMatchObject({
        verdict: 'failed',
        message: expect.stringMatching(message),
      });
    },
  );
});

it.each(faultyParts)(
  '%s exposes a fault in %s (%#)',
  { timeout: 300_000 },
  async (name, file, part, message) => {
    const exercise = findExercise(name);
    const used = exercises.find((other) => other.file === file);
    const solution = answers[name]?.right[0];
    assert(exercise && used && solution);
    const files = submit(exercise, solution);
    expect(await gradeExercise(exercise, { ...files, [file]: part(startingText(used)) })).toMatchObject({
      verdict: 'failed',
      message: expect.stringMatching(message),
      line: undefined,
    });
  },
);
