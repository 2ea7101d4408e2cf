/**
 * Internal API: for Synod's own packages. It can change in any release.
 *
 * @packageDocumentation
 */

const terminationSignals: readonly NodeJS.Signals[] = ['SIGINT', 'SIGTERM', 'SIGHUP'];

/**
 * Runs a task that must clean up before the process exits. SIGINT, SIGTERM and SIGHUP abort the task's AbortSignal.
 * Once the task has settled, the OS signal is raised again, so the process still terminates with the usual status.
 *
 * @param outer the AbortSignal of an enclosing call; if it is given, that call handles the OS signals instead
 * @param signals the signals that interrupt the task, if not all three
 */
export async function untilInterrupted<T>(
  work: (signal: AbortSignal) => Promise<T>,
  outer?: AbortSignal,
  signals: readonly NodeJS.Signals[] = terminationSignals,
): Promise<T> {
  if (outer !== undefined) return work(outer);
  const controller = new AbortController();
  let received: NodeJS.Signals | undefined;
  const onSignal = (name: NodeJS.Signals): void => {
    received ??= name;
    controller.abort();
  };
  for (const name of signals) process.on(name, onSignal);
  try {
    return await work(controller.signal);
  } finally {
    for (const name of signals) process.off(name, onSignal);
    if (received !== undefined) process.kill(process.pid, received);
  }
}
