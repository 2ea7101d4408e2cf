/** A run of the Paxos kit, as the validator hands it to the web UI. */
export interface PaxosView {
  /** The lines in the order in which they were taken, then the rejected one, then the rest. */
  readonly steps: readonly PaxosStep[];
  readonly allowed: number;
  /** As logged, in ascending order. */
  readonly ballotTexts: readonly string[];
  readonly memberships: readonly { readonly acceptors: readonly string[]; readonly quorum: string }[];
  readonly lastLine: number;
}

export interface PaxosStep {
  readonly file: string;
  readonly line: number;
  readonly text: string;
  readonly process: string;
  /** Absent unless the node is the process that logged the line. */
  readonly seq?: number;
  readonly action: string;
  readonly group: string | undefined;
  /** Absent if the line is not about one slot, and null for a single decree. */
  readonly slot?: string | null;
  /** An index of `ballotTexts`, or -1. */
  readonly ballot: number;
  readonly value: string;
  /** An index of `memberships`. */
  readonly membership: number;
  /** Set for a vote if it and the earlier ones are a quorum. */
  readonly chooses?: true;
  readonly isCause?: true;
}
