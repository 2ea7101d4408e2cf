import { encodeServiceResponse } from '../protocol/messages.js';

/** The clients that are connected to a member. */
export interface ConnectedClients {
  /** Call this for each request. */
  register(respond: (bytes: Uint8Array) => void, disconnected: AbortSignal): void;
  /** Notifies the clients of a new leader. They request the status and reconnect. */
  notifyLeaderChange(): void;
  /**
   * Resolves when all clients have disconnected, or after a timeout: some clients are busy, and older clients ignore
   * the leader-change notification.
   */
  drained(): Promise<void>;
}

/** How long to wait for clients to reconnect to the new leader. Their requests are forwarded meanwhile. */
const drainTimeoutMs = 500;

export function trackClients(): ConnectedClients {
  const clients = new Map<AbortSignal, (bytes: Uint8Array) => void>();
  let onDrained: (() => void) | undefined;
  return {
    register(respond, disconnected) {
      if (clients.has(disconnected) || disconnected.aborted) return;
      clients.set(disconnected, respond);
      disconnected.addEventListener('abort', () => {
        clients.delete(disconnected);
        if (clients.size === 0) onDrained?.();
      });
    },
    notifyLeaderChange() {
      for (const respond of clients.values())
        respond(encodeServiceResponse({ type: 'leader-changed', id: 0 }));
    },
    drained: () =>
      new Promise((resolve) => {
        const timer = setTimeout(resolve, drainTimeoutMs);
        onDrained = () => {
          clearTimeout(timer);
          resolve();
        };
        if (clients.size === 0) onDrained();
      }),
  };
}
