import type { Broadcast, Decision, Rules, Vote } from './protocol.ts';
import type { Tracer } from './trace.ts';

/** Collects the participants' votes and decides the outcome. */
export interface Coordinator {
  readonly begin: () => void;
  readonly receive: (vote: Vote) => void;
  /** Makes the given decision, if the rules allow it. */
  readonly decide: (decision: Decision) => void;
  /** Makes a decision once enough votes have arrived. Call it after each received message. */
  readonly maybeDecide: () => void;
}

/** @param broadcast sends a message to every participant */
export function coordinator(
  participants: readonly string[],
  rules: Rules,
  tracer: Tracer,
  broadcast: (message: Broadcast) => void,
): Coordinator {
  let state: 'idle' | 'waiting' | Decision = 'idle';
  let receivedNo = false;
  const yes = new Set<string>();
  const observe = (): { readonly coordinator: string; readonly yes: unknown } => ({
    coordinator: state,
    yes: { '#set': [...yes] },
  });

  const decide = (decision: Decision): void => {
    if (state !== 'waiting') return;
    if (decision === 'commit' && !rules.mayCommit(yes.size, participants.length)) return;
    state = decision;
    const derived = { Decided: { '#set': [decision] } };
    tracer.step({ action: 'Decide', params: { d: decision }, state: observe(), derived });
    broadcast({ type: 'decision', is: decision });
  };

  return {
    begin() {
      if (state !== 'idle') return;
      state = 'waiting';
      tracer.step({ action: 'AskAll', state: observe() });
      broadcast({ type: 'prepare' });
    },
    receive(vote) {
      if (state !== 'waiting') return;
      if (!rules.isYes(vote)) {
        receivedNo = true;
        return;
      }
      yes.add(vote.from);
      tracer.step({ action: 'CountYes', params: { p: vote.from }, state: observe() });
    },
    decide,
    maybeDecide() {
      decide(receivedNo ? 'abort' : 'commit');
    },
  };
}
