import type { NumberedExercise } from '@synod/course/internal';
import type { RunRow } from '../components/run-list.js';
import type { BallotMarks, StateText } from '../types.js';

export interface CourseExercise extends Omit<NumberedExercise, 'grader'> {
  /** The text of the starting file. */
  readonly start: string;
  readonly needsNode: boolean;
}

/** A run that a chapter shows. It has one row for each state. */
export interface Figure {
  readonly hasList: boolean;
  readonly rows: readonly RunRow[];
  readonly states: readonly { readonly state: StateText; readonly marks: BallotMarks }[];
}

/** The course. Pages are named without `.md`. */
export interface Course {
  readonly pages: { readonly [name: string]: string };
  readonly exercises: readonly CourseExercise[];
}
