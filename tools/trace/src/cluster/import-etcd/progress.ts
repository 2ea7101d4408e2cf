import type { EtcdImportProgress } from '@synod/services';
import { counted, thousands } from '@synod/tla/internal';
import { terminalProgress } from '../../terminal/progress.js';

/** In a file or a pipe, a phase prints its first and last line, and otherwise one line per interval. */
const lineIntervalMs = 5000;

/** Shows the progress of an import. A terminal has one status line, and only retries remain visible. */
export function importProgress(stream: NodeJS.WriteStream = process.stderr): {
  readonly onProgress: (progress: EtcdImportProgress) => void;
  readonly done: () => void;
} {
  const status = terminalProgress(stream);
  let last = { type: '', time: 0 };
  const onProgress = (progress: EtcdImportProgress): void => {
    const { type } = progress;
    const isRetry = type === 'retry' || type === 'restart';
    if (stream.isTTY && !isRetry) return status(describe(progress));
    const time = performance.now();
    const isPartial = 'done' in progress && progress.done < progress.total;
    if (isPartial && type === last.type && time - last.time < lineIntervalMs) return;
    last = { type, time };
    status.done();
    stream.write(`synod: ${describe(progress)}\n`);
  };
  return { onProgress, done: () => status.done() };
}

function describe(progress: EtcdImportProgress): string {
  switch (progress.type) {
    case 'leases':
      return `read ${thousands(progress.done)} of ${counted(progress.total, 'lease')}`;
    case 'keys':
      return `read ${thousands(progress.done)} of ${counted(progress.total, 'key')} at revision ${thousands(progress.revision)}`;
    case 'retry':
      return `${progress.reason}; retrying in ${progress.delayMs / 1000} s (${progress.retry} of ${progress.maxRetries})`;
    case 'restart':
      return `${progress.reason}; starting again at the current revision (${progress.retry} of ${progress.maxRetries})`;
    case 'writing':
      return `writing the data directory (${counted(progress.bytes, 'byte')})`;
  }
}
