import { it } from 'vitest';
import { decodeData } from '../../src/protocol/data.js';
import { encodeEntry } from '../../src/protocol/entry.js';
import type { StateMachine } from '../../src/state/application.js';
import { createStateMachine, type SessionStateMachine } from '../../src/state/machine.js';
import { commandEntry, listApplication } from '../applications.js';
import { expectAllTransitions, restoredCopy } from './all-transitions.js';

/** The constants of MCSessions.cfg. */
const sessions = [1, 2];
const numbers = [1, 2];
const maxIndex = 5;

/** The log entry of each action. Each command appends its own name to a list, and returns its position. */
const entries: { readonly [action: string]: (...params: number[]) => Uint8Array } = {
  Open: () => encodeEntry({ type: 'open', ttl: 1 }),
  Run: (session = 0, number = 0, ackedSequence = 0) =>
    commandEntry(session, number, `${session}.${number}`, ackedSequence),
  Renew: (session = 0) => encodeEntry({ type: 'renew', sessions: [session] }),
  Close: (session = 0) => encodeEntry({ type: 'close', session }),
  Expire: (session = 0, activity = 0) => encodeEntry({ type: 'expire', sessions: [{ session, activity }] }),
  Forget: (session = 0) => encodeEntry({ type: 'forget', sessions: [session] }),
};

it('the state machine takes every step of Sessions.tla, and no other', async () => {
  const application = listApplication as unknown as () => StateMachine;
  let state: SessionStateMachine;
  let index = 0;
  let observed = {};
  await expectAllTransitions('MCSessions', {
    reset() {
      state = createStateMachine(application());
      index = 0;
      observed = observe(state);
    },
    async step(action, params, expected) {
      const parameters = params as unknown as number[];
      // Stay within the model's bound. Also, a session's id must be the index of the entry that opens it.
      if (index === maxIndex || (action === 'Open' && parameters[0] !== index + 1)) return false;
      // Restore from a snapshot before each step, to check that snapshots lose nothing.
      if (expected !== undefined) state = await restoredCopy(state, application());
      state.apply(index + 1, entries[action]?.(...parameters) as Uint8Array);
      const before = observed;
      observed = observe(state);
      // An entry that changes nothing is a stuttering step, not an action.
      if (JSON.stringify(observed) === JSON.stringify(before)) return false;
      index += 1;
      return true;
    },
    observe: () => ({ index, ...observed }),
  });
});

/** The variables of Sessions.tla, except for `index`. */
function observe(state: SessionStateMachine): object {
  const { sessions: open, ended } = state;
  const executed = String(state.query('')).split(' ').filter(Boolean);
  return {
    ran: executed.map((name) => name.split('.').map(Number)),
    state: sessions.map((id) => (open.has(id) ? 'open' : ended.has(id) ? 'ended' : 'unknown')),
    alive: sessions.map((id) => open.get(id)?.activity ?? 0),
    last: sessions.map((id) => open.get(id)?.lastSequence ?? ended.get(id) ?? 0),
    answers: sessions.map((id) => numbers.map((number) => cachedResult(state, id, number))),
  };
}

/** The result that a retry of this command would get; 0 if there is none. */
function cachedResult(state: SessionStateMachine, session: number, number: number): unknown {
  const outcome = state.outcomeOf(maxIndex, entries['Run']?.(session, number) as Uint8Array);
  return outcome.type === 'answered' ? (decodeData(outcome.answer) as { answer: unknown }).answer : 0;
}
