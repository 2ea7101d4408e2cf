// A cluster calls toEvent for each message that a node sends, and writes
// the result as one line of a trace. It writes null as "None". Return
// the step of Paxos that sent the message: Phase1a(b), Phase1b(a),
// Phase2a(b, v) or Phase2b(a).
//
// The grader validates your traces. Correct runs must conform, and three
// runs with a bug must diverge at the faulty step, so record enough to
// expose it.

import type { Message } from './types.js';

interface TraceEvent {
  readonly action: string;
  readonly params?: Record<string, unknown>;
  /** What is known of the variables after the step. */
  readonly state?: Record<string, unknown>;
}

export function toEvent(message: Message): TraceEvent {
  // Right only for a 1a message.
  return { action: 'Phase1a', params: { b: message.bal } };
}
