import type { NodeId } from '@synod/roles';
import type { ByteChannel, ByteRequestHandler } from './transport.js';

/**
 * The key of a channel's optional listener for the loss of a connection. The peer may come back as another release, so
 * the bytes that were queued for it are dropped before the call.
 */
export const onDisconnect: unique symbol = Symbol('on disconnect');

export type ObservedChannel = ByteChannel & { [onDisconnect]?: (peer: NodeId) => void };

/** The handlers that the connections call. Nothing is delivered while the node is not running. */
export interface ChannelInput {
  /** Returns whether the node has a handler for byte messages from peers. */
  readonly onReceive: (from: NodeId, bytes: Uint8Array) => boolean;
  /** Returns whether the node has a handler for byte requests from clients. */
  readonly onRequest: (...request: Parameters<ByteRequestHandler>) => boolean;
}

/** Both ends of a byte channel: `channel` for the application, and `input` for the transport's connections. */
export interface ChannelEnds {
  readonly channel: ObservedChannel;
  readonly input: ChannelInput;
}

/**
 * Creates a byte channel with no handlers set.
 *
 * @param isRunning whether the node currently sends and receives
 */
export function createByteChannel(send: ByteChannel['send'], isRunning: () => boolean): ChannelEnds {
  const channel: ByteChannel = {
    send(to, bytes) {
      if (isRunning()) send(to, bytes);
    },
    onReceive: noHandler,
    onRequest: undefined,
  };
  return {
    channel,
    input: {
      onReceive(from, bytes) {
        if (isRunning()) channel.onReceive(from, bytes);
        return channel.onReceive !== noHandler;
      },
      onRequest(...request) {
        if (isRunning()) channel.onRequest?.(...request);
        return channel.onRequest !== undefined;
      },
    },
  };
}

function noHandler(): void {}
