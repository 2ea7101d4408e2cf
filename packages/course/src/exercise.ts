/** Texts, keyed by file name. */
export type Files = { readonly [file: string]: string };

/** The source of a model. `root` is the name of its root module. */
export interface ModelSource {
  readonly root: string;
  readonly files: Files;
  readonly cfg: string;
}

/** A behaviour that shows why an answer is wrong, in the form that the web UI opens. */
export interface Counterexample {
  readonly source: ModelSource;
  /** The label of the step that leads to each state. The first is empty. */
  readonly path: readonly string[];
  /** The value of each variable in each state, formatted as TLA+. */
  readonly states?: readonly Files[];
  readonly violation?: {
    readonly headline: string;
    readonly conditions: readonly [];
    readonly reasons: readonly string[];
    readonly loop?: {
      readonly start: number;
      readonly stuttering: boolean;
      readonly action: string | undefined;
    };
  };
}

/** The result of grading one exercise. It is plain data, so that a worker can send it. */
export interface Grade {
  /** `inconclusive` means that grading reached a limit of time or memory. */
  readonly verdict: 'passed' | 'failed' | 'inconclusive';
  /** Why the answer did not pass, or what was checked. */
  readonly message: string;
  /** The line of the answer file that the message is about. */
  readonly line?: number | undefined;
  readonly counterexample?: Counterexample | undefined;
  /** The seed of the simulated run that failed. */
  readonly seed?: number | undefined;
}

/** What a grader receives: the learner's file, and the course's own copy of the given files. */
export interface Submission {
  readonly file: string;
  readonly text: string;
  /** The given files, the learner's file, and the earlier answers that it uses. */
  readonly files: Files;
}

/**
 * Returns a sentence that says what was checked.
 *
 * @throws Rejection if the answer does not pass
 */
export type Grader = (submission: Submission) => Promise<string>;

/** One exercise. The task is stated at the top of its starting file, `exercises/FILE`. */
export interface Exercise {
  readonly name: string;
  readonly title: string;
  /** The file that the learner edits. */
  readonly file: string;
  /** Files that the learner reads, but must not change. */
  readonly given: Files;
  /** The files of earlier exercises that run with this one. */
  readonly uses?: readonly string[];
  /** The states that a quiz asks about, each with the ballot in question. */
  readonly diagrams?: readonly { readonly state: Files; readonly ballot: number }[];
  /** The release that added it, unless every course directory has it. */
  readonly since?: string;
  /** From the gentlest to the most specific. */
  readonly hints: readonly string[];
  /** Absent for the proof, which needs Node. `node/grade.ts` has its grader. */
  readonly grader?: Grader;
}

/** Ends grading with a grade other than `passed`. */
export class Rejection extends Error {
  readonly grade: Grade;

  constructor(message: string, details: Partial<Omit<Grade, 'message'>> = {}) {
    super(message);
    this.grade = { verdict: 'failed', message, ...details };
  }
}
