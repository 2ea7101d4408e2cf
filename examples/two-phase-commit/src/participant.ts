import type { Broadcast, Decision, Rules, Vote } from './protocol.ts';
import type { Tracer } from './trace.ts';

/** Votes, then follows the coordinator's decision. */
export interface Participant {
  readonly receive: (message: Broadcast) => void;
  /** Simulates a timeout while the participant holds its locks and waits for the coordinator's decision. */
  readonly onTimeout: () => void;
}

/**
 * @param canCommit returns whether the participant can commit its part of the transaction
 * @param reply sends a message to the coordinator
 */
export function participant(
  name: string,
  canCommit: () => boolean,
  rules: Rules,
  tracer: Tracer,
  reply: (vote: Vote) => void,
): Participant {
  let state: 'working' | 'prepared' | Decision = 'working';
  const transition = (next: typeof state, action: string, params: Readonly<Record<string, string>>): void => {
    state = next;
    tracer.step({ action, params, state: { participant: { [name]: state } } });
  };

  const vote = (): void => {
    if (!canCommit()) {
      transition('abort', 'VoteNo', { p: name });
      reply({ type: 'no', from: name });
      return;
    }
    transition('prepared', 'VoteYes', { p: name });
    reply({ type: 'yes', from: name });
  };

  const finish = (decision: Decision): void => {
    if (state === 'working' || state === 'prepared') transition(decision, 'Finish', { p: name, d: decision });
  };

  return {
    receive(message) {
      if (message.type === 'decision') finish(message.is);
      else if (state === 'working') vote();
    },
    onTimeout() {
      if (state === 'prepared' && rules.onTimeout !== 'wait') finish(rules.onTimeout);
    },
  };
}
