/** Shows a status on standard error. */
export interface Progress {
  (status: string): void;
  /** Clears the line of a terminal. */
  done(): void;
}

/** Updates are throttled because terminals are slow. */
const minUpdateIntervalMs = 100;
/** Leaves a margin below a minute for a status that is updated only now and then. */
const logIntervalMs = 50_000;

/** Creates a progress line, which a terminal overwrites. A file or a pipe gets a plain line from time to time. */
export function terminalProgress(stream: NodeJS.WriteStream = process.stderr): Progress {
  const done = (): void => clearStatusLine(stream);
  if (!stream.isTTY) return Object.assign(logProgress(stream), { done });
  let lastUpdate = 0;
  const show = (status: string): void => {
    const now = performance.now();
    if (now - lastUpdate < minUpdateIntervalMs) return;
    lastUpdate = now;
    stream.write(`\r\x1b[K${status.slice(0, Math.max(20, stream.columns - 1))}`);
  };
  return Object.assign(show, { done });
}

export function clearStatusLine(stream: NodeJS.WriteStream = process.stderr): void {
  if (stream.isTTY) stream.write('\r\x1b[K');
}

/** Prints a status about once a minute, so that the log of a job that is killed shows how far it got. */
export function logProgress(stream?: NodeJS.WriteStream): (status: string) => void {
  const start = performance.now();
  let last = start;
  return (status) => {
    const now = performance.now();
    if (now - last < logIntervalMs) return;
    last = now;
    // An unhandled EPIPE would end the run with exit code 1, which means a violation.
    if (process.stderr.listenerCount('error') === 0) process.stderr.on('error', () => undefined);
    (stream ?? process.stderr).write(
      `synod: progress after ${Math.round((now - start) / 1000)} s: ${status}\n`,
    );
  };
}
