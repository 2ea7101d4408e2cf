import type { IdentityGreeting, NodeId } from '@synod/roles';
import { isSameGreeting } from '@synod/roles/internal';
import type { GreetingFrames } from './transport.js';
import { decodeFrame, encodeFrame, headerLength } from './wire/codec.js';

/** Carries a node's greetings in TCP's own frames if both ends have those, and otherwise in ordinary messages. */
export interface GreetingCarrier {
  /** @param isSilent whether to use a message in any case, because a wrapper at either end may hide the frames */
  greet(to: NodeId, isSilent?: boolean): void;
  /** Call it before each message that depends on the WAL position in the greeting. */
  beforeSend(to: NodeId): void;
  /** Handles a greeting that has arrived in a message. A malformed one counts as lost. */
  receive(from: NodeId, frame: Uint8Array): void;
}

/** @param send sends an encoded greeting in an ordinary message, which releases up to 1.6.0 must ignore */
export function carryGreetings(
  transport: GreetingFrames,
  send: (to: NodeId, frame: Buffer) => void,
  greetingFor: (to: NodeId) => IdentityGreeting,
  onGreeting: NonNullable<GreetingFrames['onGreeting']>,
): GreetingCarrier {
  const withoutFrames = new Set<NodeId>();
  const lastSent = new Map<NodeId, IdentityGreeting>();
  const sendIfChanged = (to: NodeId): void => {
    if (transport.greet !== undefined && !withoutFrames.has(to)) return;
    const greeting = greetingFor(to);
    if (isSameGreeting(greeting, lastSent.get(to))) return;
    lastSent.set(to, greeting);
    send(to, encodeFrame({ type: 'greeting', ...greeting }).subarray(headerLength));
  };
  transport.greeting = greetingFor;
  transport.onGreeting = (from, greeting) => {
    withoutFrames.delete(from);
    onGreeting(from, greeting);
  };
  return {
    greet(to, isSilent = false) {
      transport.greet?.(to);
      if (isSilent) withoutFrames.add(to);
      // The last message may have been lost.
      lastSent.delete(to);
      sendIfChanged(to);
    },
    beforeSend: sendIfChanged,
    receive(from, bytes) {
      const frame = decodeFrame(bytes);
      if (frame.type !== 'greeting') return;
      if (frame.asks === true) withoutFrames.add(from);
      onGreeting(from, frame);
    },
  };
}
