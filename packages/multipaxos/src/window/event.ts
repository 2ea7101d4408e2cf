const actions = {
  Phase1a: ['b'],
  Phase1b: ['a', 'b'],
  Phase2a: ['b', 's', 'v'],
  Phase2b: ['a', 'b', 's', 'v'],
  Execute: ['a', 's', 'v'],
  Snapshot: ['a', 's'],
  Install: ['a', 's'],
} as const;

type Formals = typeof actions;

/** The parameters of Phase2a: ballot `b` proposes command `v` for slot `s`. */
export type Proposal = { readonly b: number; readonly s: number; readonly v: string };
/** The parameters of Phase2b. The parameters of every other action are a subset of these. */
export type SlotVote = Proposal & { readonly a: string };

/** An action of ReplicatedLog.tla with all its parameters, named as in the module. */
export type LogEvent = {
  [Action in keyof Formals]: {
    readonly action: Action;
    readonly params: Pick<SlotVote, Formals[Action][number]>;
  };
}[keyof Formals];

/** The parameter names of each action of ReplicatedLog.tla, in the module's order. */
export const formals: { readonly [action in keyof Formals]: readonly (keyof SlotVote)[] } = actions;

/** A guard that is false, as TLA+ text, and an explanation. */
export interface FalseGuard {
  readonly guard: string;
  readonly because: string;
}

/** Why an event cannot be accepted as the next step. */
export type Problem =
  /** The action is not enabled, because these guards are false. */
  | { readonly type: 'refused'; readonly guards: readonly FalseGuard[] }
  /** The action is enabled, but it violates an invariant. */
  | { readonly type: 'violated'; readonly invariant: string; readonly because: string }
  /** Inconclusive: the result depends on a slot that is no longer in the checker's sliding window. */
  | { readonly type: 'unjudged'; readonly because: string };

/** The constants of ReplicatedLog.tla. `Ballot`, `Slot` and `Command` are unbounded. */
export interface LogConstants {
  readonly acceptors: readonly string[];
  /** All quorums. A superset of a quorum is not a quorum unless it is also listed. */
  readonly quorums: readonly (readonly string[])[];
  /** The name of the no-op command. Default: `noop`. */
  readonly noop?: string;
  /** Returns the leader of a ballot. If omitted, any acceptor may lead any ballot. */
  readonly leaderOf?: (ballot: number) => string | undefined;
}

/** An acceptor's state at some point in its trace. */
export interface AcceptorCheckpoint {
  readonly maxBal: number;
  /** The last slot that it has compacted. */
  readonly base: number;
  /** The number of slots that it has executed: `Len(done[a])`. */
  readonly done: number;
  /** Its last vote for each slot above `done`. */
  readonly votes: readonly Proposal[];
  /** Its last proposal, if it has been a leader since its process last started. */
  readonly proposed?: { readonly bal: number; readonly slot: number } | undefined;
}

/** Limits on the sliding window: the range of slots that the trace checker keeps in memory. */
export interface WindowLimits {
  /** How many slots to retain after all acceptors have compacted them. A paused leader may still propose for them. */
  readonly spare: number;
  /**
   * The maximum number of slots. Beyond it, the oldest chosen slots are dropped even if a member has not compacted
   * them. A member that was unreachable for that long catches up from a snapshot.
   */
  readonly most: number;
}
