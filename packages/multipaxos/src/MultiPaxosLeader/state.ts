import type { Command } from '../Log/index.js';
import type { Constants as PaxosConstants } from '../MultiPaxos/index.js';

/** The constants of MultiPaxos, and the no-op command. */
export type Constants = PaxosConstants & {
  /** The no-op command, which fills gaps. @spec MultiPaxosLeader!Noop */
  readonly Noop: Command;
};
