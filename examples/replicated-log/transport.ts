import type { ByteChannel, LogTransport } from 'synod/log';

/** Connects members in the threads of one process. For a message bus, replace the `BroadcastChannel` with its client. */
export function broadcastTransport(cluster: string, id: string): LogTransport {
  let bus: BroadcastChannel | undefined;
  const channel: ByteChannel = {
    send: (to, bytes) => bus?.postMessage({ from: id, to, bytes: Uint8Array.from(bytes) }),
    // The log replaces this handler before it calls `start`.
    onReceive() {},
  };
  return {
    channel,
    async start() {
      bus = new BroadcastChannel(cluster);
      bus.addEventListener('message', ({ data: { from, to, bytes } }) => {
        if (to === id) channel.onReceive(from, bytes);
      });
    },
    async stop() {
      bus?.close();
      bus = undefined;
    },
  };
}
