import type { NumberedExercise } from '@synod/course/internal';

export interface CourseExercise extends Omit<NumberedExercise, 'grader'> {
  /** The text of the starting file. */
  readonly start: string;
  readonly needsNode: boolean;
}

/** The course. Pages are named without `.md`. */
export interface Course {
  readonly pages: { readonly [name: string]: string };
  readonly exercises: readonly CourseExercise[];
}
