import type { Broadcast, Decision, Rules, Vote } from './protocol.ts';
import type { Log } from './trace.ts';

/** Votes, then follows the coordinator's decision. */
export interface Participant {
  readonly receive: (message: Broadcast) => void;
  /** Lets time pass while the participant holds its locks. */
  readonly wait: () => void;
}

/**
 * @param canCommit returns whether the participant can commit its part
 * @param reply sends a message to the coordinator
 */
export function participant(
  name: string,
  canCommit: () => boolean,
  rules: Rules,
  log: Log,
  reply: (vote: Vote) => void,
): Participant {
  let state: 'working' | 'prepared' | Decision = 'working';
  const become = (next: typeof state, action: string, params: Readonly<Record<string, string>>): void => {
    state = next;
    log.step({ action, params, state: { participant: { [name]: state } } });
  };

  const vote = (): void => {
    if (!canCommit()) {
      become('abort', 'VoteNo', { p: name });
      reply({ type: 'no', from: name });
      return;
    }
    become('prepared', 'VoteYes', { p: name });
    reply({ type: 'yes', from: name });
  };

  const finish = (decision: Decision): void => {
    if (state === 'working' || state === 'prepared') become(decision, 'Finish', { p: name, d: decision });
  };

  return {
    receive(message) {
      if (message.type === 'decision') finish(message.is);
      else if (state === 'working') vote();
    },
    wait() {
      if (state === 'prepared' && !rules.waits) finish('abort');
    },
  };
}
