import { type Exercise, type Grader, Rejection } from '../exercise.js';
import { gradeWith } from '../grade.js';

/** Begins a failure with the earlier exercise that does not pass, if there is one, because that is the likely cause. */
export function blamingEarlier(
  grader: Grader,
  earlier: () => readonly (Exercise & { readonly number: string })[],
): Grader {
  return async (submission) => {
    try {
      return await grader(submission);
    } catch (error) {
      if (!(error instanceof Rejection)) throw error;
      for (const used of earlier()) {
        if (used.grader === undefined) continue;
        const { verdict } = await gradeWith(used.grader, used, submission.files);
        if (verdict === 'passed') continue;
        const { message, ...details } = error.grade;
        throw new Rejection(
          `Start with ${used.number}, ${used.title}, which does not pass yet. With that answer:\n${message}`,
          details,
        );
      }
      throw error;
    }
  };
}
