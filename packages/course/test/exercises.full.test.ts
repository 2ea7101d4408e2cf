import { describe, expect, it } from 'vitest';
import { exercises } from '../src/internal.js';
import { gradeExercise } from '../src/node/internal.js';
import { type Answer, answers, submit } from './answers.js';

describe.each(exercises)('$number $name', { timeout: 300_000 }, (exercise) => {
  const { start, right, wrong } = answers[exercise.name] ?? expect.unreachable();
  const grade = (answer: Answer) => gradeExercise(exercise, submit(exercise, answer));

  it('fails the starting file', async () => {
    expect(await grade((text) => text)).toMatchObject({
      verdict: 'failed',
      message: expect.stringMatching(start),
    });
  });

  it('passes each solution', async () => {
    expect(right).not.toEqual([]);
    for (const answer of right) {
      const { verdict, message } = await grade(answer);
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
