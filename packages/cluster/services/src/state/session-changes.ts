import type { Unowned } from './application.js';
import type { Sessions } from './service-snapshot.js';

/** The most sessions that have ended whose last commands are remembered. */
const mostEnded = 100_000;

/** Opens, renews and ends sessions for the entry at an index. */
export class SessionsAt implements Unowned {
  index = 0;
  readonly #state: Sessions;
  readonly #ended: (session: number, index: number) => void;

  constructor(state: Sessions, ended: (session: number, index: number) => void) {
    this.#state = state;
    this.#ended = ended;
  }

  open(ttl: number): void {
    const { index } = this;
    this.#state.sessions.set(index, { ttl, activity: index, last: 0, answers: new Map(), bytes: 0 });
  }

  renew(session: number): void {
    const found = this.#state.sessions.get(session);
    if (found !== undefined) found.activity = this.index;
  }

  /** @returns whether it was open */
  close(session: number): boolean {
    const { sessions, ended } = this.#state;
    const found = sessions.get(session);
    if (found === undefined) return false;
    sessions.delete(session);
    ended.set(session, found.last);
    const [oldest = 0] = ended.size > mostEnded ? ended.keys() : [];
    ended.delete(oldest);
    this.#ended(session, this.index);
    return true;
  }
}
