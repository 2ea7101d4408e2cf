/** Lets the application keep out a node that could not apply the log. */
export interface JoinGuard {
  /** The version of the application, which this node reports while it waits to be added. */
  readonly version: number;
  /**
   * Called on the leader. It either makes the change, or throws.
   *
   * @param version the version that the node reports. Releases up to 1.1.0 report none
   */
  admit<T>(id: string, version: number | undefined, change: () => Promise<T>): Promise<T>;
}
