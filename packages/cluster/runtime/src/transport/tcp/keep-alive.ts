/** Detects a dead connection with periodic pings. */
export interface KeepAlive {
  /** Call it for every received frame. */
  onActivity(): void;
  /** Sends a ping. Resolves with whether any frame arrives within the timeout and before `stop`. */
  probe(timeoutMs: number): Promise<boolean>;
  stop(): void;
}

/** The number of consecutive pings that may go unanswered. A process that was paused answers late. */
const maxMissedPings = 2;

export function startKeepAlive(
  intervalMs: number,
  { sendPing, onDead }: { readonly sendPing: () => void; readonly onDead: () => void },
): KeepAlive {
  let missedPings = 0;
  let probes: ((alive: boolean) => void)[] = [];
  const settle = (alive: boolean): void => {
    const settled = probes;
    probes = [];
    for (const resolve of settled) resolve(alive);
  };
  const pingTimer = setInterval(() => {
    if (missedPings >= maxMissedPings) return onDead();
    missedPings += 1;
    sendPing();
  }, intervalMs);
  return {
    onActivity() {
      missedPings = 0;
      settle(true);
    },
    probe(timeoutMs) {
      return new Promise((resolve) => {
        const timer = setTimeout(() => resolve(false), timeoutMs);
        probes.push((alive) => {
          clearTimeout(timer);
          resolve(alive);
        });
        sendPing();
      });
    },
    stop() {
      clearInterval(pingTimer);
      settle(false);
    },
  };
}
