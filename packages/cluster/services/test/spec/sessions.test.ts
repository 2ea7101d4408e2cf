import { it } from 'vitest';
import { decodeData } from '../../src/data.js';
import type { Application } from '../../src/state/application.js';
import { encodeEntry } from '../../src/state/entry.js';
import { type Machine, machine } from '../../src/state/machine.js';
import { list, run } from '../applications.js';
import { expectEveryStep, restored } from './every-step.js';

/** The constants of MCSessions.cfg. */
const sessions = [1, 2];
const numbers = [1, 2];
const longest = 5;

/** The entries of the actions. Each command adds its own name to a list, and is answered with its place there. */
const entries: { readonly [action: string]: (...params: number[]) => Uint8Array } = {
  Open: () => encodeEntry({ type: 'open', ttl: 1 }),
  Run: (session = 0, number = 0, forget = 0) => run(session, number, `${session}.${number}`, forget),
  Renew: (session = 0) => encodeEntry({ type: 'renew', sessions: [session] }),
  Close: (session = 0) => encodeEntry({ type: 'close', session }),
  Expire: (session = 0, activity = 0) => encodeEntry({ type: 'expire', sessions: [{ session, activity }] }),
  Forget: (session = 0) => encodeEntry({ type: 'forget', sessions: [session] }),
};

it('the machine takes every step of Sessions.tla, and no other', async () => {
  const application = list as unknown as () => Application;
  let state: Machine;
  let index = 0;
  let shown = {};
  await expectEveryStep('MCSessions', {
    reset() {
      state = machine(application());
      index = 0;
      shown = look(state);
    },
    async step(action, params, expected) {
      const parameters = params as unknown as number[];
      // The model ends here, and a session can only have the number of the entry that opens it.
      if (index === longest || (action === 'Open' && parameters[0] !== index + 1)) return false;
      // Whatever comes next, a member that had a snapshot does the same.
      if (expected !== undefined) state = await restored(state, application());
      state.apply(index + 1, entries[action]?.(...parameters) as Uint8Array);
      const before = shown;
      shown = look(state);
      // The specification has no step for an entry that changes nothing.
      if (JSON.stringify(shown) === JSON.stringify(before)) return false;
      index += 1;
      return true;
    },
    observe: () => ({ index, ...shown }),
  });
});

/** The variables of Sessions.tla but for `index`. */
function look(state: Machine): object {
  const { sessions: open, ended } = state;
  const ran = String(state.query('')).split(' ').filter(Boolean);
  return {
    ran: ran.map((name) => name.split('.').map(Number)),
    state: sessions.map((id) => (open.has(id) ? 'open' : ended.has(id) ? 'ended' : 'unknown')),
    alive: sessions.map((id) => open.get(id)?.activity ?? 0),
    last: sessions.map((id) => open.get(id)?.last ?? ended.get(id) ?? 0),
    answers: sessions.map((id) => numbers.map((number) => answerTo(state, id, number))),
  };
}

/** The answer that a client gets who asks again; 0 if there is none. */
function answerTo(state: Machine, session: number, number: number): unknown {
  const outcome = state.outcomeOf(longest, entries['Run']?.(session, number) as Uint8Array);
  return outcome.type === 'answered' ? (decodeData(outcome.answer) as { answer: unknown }).answer : 0;
}
