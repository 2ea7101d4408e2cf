/**
 * Internal API. What every member process of a fault-injection test does. It imports nothing, so that a member can patch the
 * clocks first.
 *
 * @packageDocumentation
 */

/** The argument of a member process. Members that run an earlier release read it too, so its property names must not change. */
export interface MemberTask {
  readonly id: string;
  /** The file to which the member writes all its commands or keys when it stops, one per line. */
  readonly commands: string;
  readonly options: {
    /** The `HOST:PORT` of each member. */
    readonly members: Readonly<Record<string, string>>;
    readonly data: string;
    readonly trace?: string;
    readonly snapshotEvery: number;
    /** The disk space that the member must keep free, in bytes. */
    readonly reserve?: number;
    /** The number of log slots retained before the latest snapshot. A member that lags further behind receives the snapshot. */
    readonly limits?: { readonly kept: number };
  };
}

/**
 * Runs a member, whose task is this process's only argument, as JSON. The process exits when standard input closes, so it
 * never outlives its parent.
 */
export async function runMember(run: (task: never) => Promise<void>): Promise<void> {
  // Ctrl-C in a terminal signals the whole process group. The parent decides when this process stops.
  process.on('SIGINT', () => {});
  try {
    await run(JSON.parse(process.argv[2] ?? '') as never);
    process.stdin.pause().unref();
  } catch (error) {
    const isExpected = error instanceof Error && 'code' in error;
    console.error(isExpected ? `synod: ${error.message.replace(/\s*\n\s*/g, ' ')}` : error);
    process.exit(2);
  }
}

/**
 * Announces that the member is ready, and waits until it is stopped.
 *
 * @throws the member's fatal error, if any
 */
export async function untilStopped(
  { id, options }: MemberTask,
  member: { readonly stop: () => Promise<void>; readonly stopped: Promise<void> },
): Promise<void> {
  const stop = (): void => void member.stop().catch(() => {});
  process.on('SIGTERM', stop);
  process.stdin.once('end', stop).once('error', stop).resume();
  // The parent may have exited already.
  if (process.stdin.readableEnded) stop();
  console.log(`${id} is ready at ${options.members[id]}`);
  await member.stopped;
}
