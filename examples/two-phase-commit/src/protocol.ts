export type Decision = 'commit' | 'abort';

/** A participant's vote. */
export type Vote = { readonly type: 'yes' | 'no'; readonly from: string };

/** A message that the coordinator broadcasts to all participants. */
export type Broadcast = { readonly type: 'prepare' } | { readonly type: 'decision'; readonly is: Decision };

/** The rules on which the protocol's safety depends. */
export interface Rules {
  /** Whether the coordinator counts a vote as a yes. */
  readonly isYes: (vote: Vote) => boolean;
  /** Whether there are enough yes votes to commit. */
  readonly mayCommit: (yes: number, participants: number) => boolean;
  /** What a participant that voted yes does when the decision is late. */
  readonly onTimeout: 'wait' | Decision;
}

export const rules: Rules = {
  isYes: ({ type }) => type === 'yes',
  mayCommit: (yes, participants) => yes === participants,
  onTimeout: 'wait',
};

/** Variants of the protocol with one bug each. */
export const broken: Readonly<Record<string, Rules>> = {
  /** Commits when all but one participant have voted yes. */
  'hasty-coordinator': { ...rules, mayCommit: (yes, participants) => yes >= participants - 1 },
  /** Counts every vote as a yes. */
  'deaf-coordinator': { ...rules, isYes: () => true },
  /** Aborts unilaterally after voting yes, to release its locks. */
  'impatient-participant': { ...rules, onTimeout: 'abort' },
  /** Commits after voting yes, without being told to. */
  'optimistic-participant': { ...rules, onTimeout: 'commit' },
};

/** Options for a run. */
export interface Options {
  readonly participants: readonly string[];
  /** The participants that cannot commit, and so vote no. */
  readonly unable: readonly string[];
  readonly rules: Rules;
  /** The directory for the traces. */
  readonly out: string;
  readonly seed: number;
}
