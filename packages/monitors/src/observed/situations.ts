// The situations that `synod coverage` lists. They are also the evidence that an optional property was checked.

export const raftSituations = [
  'several candidates in a term',
  'a new leader that inherits entries',
  'a snapshot over conflicting entries',
  'a restart after a vote',
  'a restart of a leader',
  'a restart that loses buffered entries',
  'a membership change by a later leader',
  'voters that two servers report',
  'changed voters in a snapshot',
  'a truncated membership change',
  'voters that are reported after a truncation',
  'a restart after a membership change',
] as const;

export const logSituations = ['an overwritten value'] as const;

export const commonSituations = [
  'a restart',
  'a restart with a snapshot',
  'a truncation',
  'a saved snapshot',
  'an installed snapshot',
  'a membership change',
  'a commit index',
  'an applied entry',
  'a compared digest',
  'a compared digest after a snapshot',
  'a compared digest after a restart',
  'an executed request',
  'an acknowledged request',
  'a read after a write',
  'a read on a server that is behind',
] as const;

/** The last two are not listed, and only explain a remark. */
export type Situation =
  | (typeof raftSituations | typeof logSituations | typeof commonSituations)[number]
  | 'a read'
  | 'a read of unknown order';

export class Situations {
  readonly #counts = new Map<Situation, number>();

  note(situation: Situation, isReached: boolean = true): void {
    if (isReached) this.#counts.set(situation, this.count(situation) + 1);
  }

  count(situation: Situation): number {
    return this.#counts.get(situation) ?? 0;
  }
}
