/** A health problem of a store. */
export interface Problem {
  /** Identifies the problem for as long as it lasts. */
  readonly key: string;
  readonly text: string;
  /** The message to print when the problem is resolved. Omitted if another message already implies the resolution. */
  readonly resolved?: string;
}
