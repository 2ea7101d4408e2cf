import type { Answer, Broadcast, Decision, Rules } from './protocol.ts';
import type { Log } from './trace.ts';

/** Votes, then follows the coordinator's decision. */
export interface Participant {
  readonly receive: (message: Broadcast) => void;
  /** Lets time pass while the participant holds its locks. */
  readonly wait: () => void;
}

/**
 * @param able returns whether the participant can commit its part
 * @param answer sends a message to the coordinator
 */
export function participant(
  name: string,
  able: () => boolean,
  rules: Rules,
  log: Log,
  answer: (answer: Answer) => void,
): Participant {
  let state: 'working' | 'prepared' | Decision = 'working';
  const become = (next: typeof state, action: string, params: Readonly<Record<string, string>>): void => {
    state = next;
    log.step({ action, params, state: { participant: { [name]: state } } });
  };

  const vote = (): void => {
    if (!able()) {
      become('abort', 'VoteNo', { p: name });
      answer({ type: 'no', from: name });
      return;
    }
    become('prepared', 'VoteYes', { p: name });
    answer({ type: 'yes', from: name });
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
