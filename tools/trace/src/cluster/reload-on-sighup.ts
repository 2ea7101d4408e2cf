import type { NodeLog } from '@synod/runtime';

/**
 * Runs a node, and reloads its certificates on SIGHUP. The signal has no effect until the node has called `logTo`,
 * which it does before it reads its certificates.
 */
export async function reloadOnSighup<T>(run: (logTo: (log: NodeLog) => void) => Promise<T>): Promise<T> {
  let log: NodeLog | undefined;
  const reload = async (): Promise<void> => {
    const { reloadCertificates } = await import('@synod/runtime/internal');
    if (log !== undefined) reloadCertificates(log);
  };
  const onSignal = (): void => void reload();
  process.on('SIGHUP', onSignal);
  try {
    return await run((nodeLog) => {
      log = nodeLog;
    });
  } finally {
    process.off('SIGHUP', onSignal);
  }
}
