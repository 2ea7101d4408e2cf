import { decodeData, encodeData } from '../data.js';
import {
  type Application,
  type CommandContext,
  type Result,
  refusalOf,
  type Unowned,
} from './application.js';
import { copyState } from './rehearse.js';

export interface RepeatOptions {
  readonly create: () => Application;
  /**
   * Called with the first command that had another answer the second time. Nothing is repeated after it.
   *
   * @param hasLost whether the second instance had taken back a snapshot of the first, which may have left something out
   */
  readonly differs: (index: number, hasLost: boolean) => void;
  /** Called when the state is too large to be there twice. Nothing is repeated after it. */
  readonly large: () => void;
  /** Called if a state can't be written down, or taken back. Nothing is repeated after it. */
  readonly failed: (error: unknown) => void;
}

/** The largest state that is there twice, in bytes. */
const largest = 16_777_216;

/**
 * The second instance takes back a snapshot of the first after one command, after two, after four, and so on, and at least after
 * so many more.
 */
const mostBetween = 1000;

/**
 * Makes an application that runs each command again a little later, on a second instance. One that asks a clock, chance, or
 * anything else outside of itself is likely to answer differently then. So is one whose snapshot leaves something out: now and
 * then the second instance is one that has its state from there, as each member has after a restart.
 */
export function repeating({ create, differs, large, failed }: RepeatOptions): Application {
  const application = create();
  let [ran, next, last] = [0, 1, 0];
  const asked = questions();
  let hasCopy = false;
  const differ = (index: number, hasLost: boolean): void => {
    second.end();
    differs(index, hasLost);
  };
  /** @param isUpToDate whether the second instance has the same state now, and must have it afterwards */
  const takeBack = async (isUpToDate: boolean): Promise<void> => {
    next = ran + Math.min(Math.max(ran, 1), mostBetween);
    const index = last;
    const isAsBefore = await second.replace(create, async (other, before) => {
      if (!(await copyState(application, other, largest))) {
        second.end();
        large();
        return true;
      }
      return !isUpToDate || asked.areAnsweredAlike(before, other);
    });
    hasCopy = true;
    if (!isAsBefore) differ(index, true);
  };
  const giveUp = (error: unknown): void => {
    if (second.isOver) return;
    second.end();
    failed(error);
  };
  const second: Later = laterOn(create(), () => {
    if (ran >= next) takeBack(true).catch(giveUp);
  });
  return {
    apply(command, context) {
      if (second.isOver) return application.apply(command, context);
      ran += 1;
      last = context.index;
      return applyTwice(application, second, [command, context], () => differ(context.index, hasCopy));
    },
    query(question, context) {
      if (!second.isOver) asked.add(question);
      return application.query(question, context);
    },
    snapshot: () => application.snapshot(),
    async restore(chunks) {
      next = Infinity;
      await application.restore(chunks);
      if (!second.isOver) await takeBack(false).catch(giveUp);
    },
    renumber(by, cause) {
      application.renumber?.(by, cause);
      second.later((on) => on.renumber?.(by, cause));
    },
    ended(session, index) {
      try {
        application.ended?.(session, index);
      } finally {
        // The first instance throws the same, and that is told.
        second.later((on) => void answerOf(() => on.ended?.(session, index)));
      }
    },
    ...unrepeated(application),
  };
}

/** The methods that change no state. */
function unrepeated(application: Application): Pick<Application, 'needsNoRoom' | 'needsUpgrade' | 'follow'> {
  return {
    ...(application.needsNoRoom && { needsNoRoom: application.needsNoRoom.bind(application) }),
    ...(application.needsUpgrade && { needsUpgrade: application.needsUpgrade.bind(application) }),
    ...(application.follow && { follow: application.follow.bind(application) }),
  };
}

/** The first instance has changed the sessions already. */
const unchanged: Unowned = { open() {}, renew() {}, close() {} };

function applyTwice(
  application: Application,
  second: Later,
  [command, context]: readonly [command: unknown, context: CommandContext],
  differ: () => void,
): unknown {
  // The application may change the command, and ask which sessions are open now.
  const bytes = encodeData(command);
  const open = new Map<number, boolean>();
  const isOpen = (session: number): boolean => {
    const is = context.isOpen(session);
    open.set(session, is);
    return is;
  };
  const first = answerOf(() => application.apply(command, { ...context, isOpen }));
  second.later((on) => {
    const sessions = context.sessions && unchanged;
    const known = { ...context, sessions, isOpen: (of: number) => open.get(of) === true };
    const again = answerOf(() => on.apply(decodeData(bytes), known));
    if (!isSame(first, again)) differ();
  });
  if ('thrown' in first) throw first.thrown;
  return first.answer;
}

/** The questions that are remembered. */
const mostQuestions = 16;

/** The last questions that somebody asked: two instances with the same state must answer them alike. */
function questions(): {
  readonly add: (question: unknown) => void;
  readonly areAnsweredAlike: (one: Application, other: Application) => boolean;
} {
  const all = new Map<string, Uint8Array>();
  return {
    add(question) {
      // One may ask for nothing, and within a process also with what is no plain data.
      const bytes = encoded({ answer: question });
      if (bytes.length === 0) return;
      const name = Buffer.from(bytes).toString('latin1');
      all.delete(name);
      all.set(name, bytes);
      const [oldest = ''] = all.size > mostQuestions ? all.keys() : [];
      all.delete(oldest);
    },
    areAnsweredAlike(one, other) {
      return [...all.values()].every((bytes) => {
        const ask = (of: Application): Answer =>
          answerOf(() => of.query((decodeData(bytes) as { readonly answer?: unknown }).answer));
        const answer = ask(one);
        // An answer may depend on something else than the state: then one instance gives two.
        return isSame(answer, ask(other)) || !isSame(answer, ask(one));
      });
    },
  };
}

type Answer = { readonly answer: unknown } | { readonly thrown: unknown };

function answerOf(work: () => unknown): Answer {
  try {
    return { answer: work() };
  } catch (thrown) {
    return { thrown };
  }
}

function isSame(first: Answer, again: Answer): boolean {
  return Buffer.compare(encoded(first), encoded(again)) === 0;
}

function encoded(given: Answer): Uint8Array {
  const result: Result = 'thrown' in given ? refusalOf(given.thrown) : given;
  try {
    return encodeData(result);
  } catch {
    // Nobody gets such an answer, whatever it is: see `resultOf`.
    return new Uint8Array();
  }
}

/** A second instance of an application, which does everything a little later than the first. */
interface Later {
  /** Does something on the instance a little later, and in the order of the calls. */
  later(work: (on: Application) => void): void;
  /**
   * Puts another instance in its place. What comes meanwhile waits for that one.
   *
   * @param prepare gives it its state. `before` is the instance until now
   * @returns the result of `prepare`
   */
  replace<T>(
    create: () => Application,
    prepare: (other: Application, before: Application) => Promise<T>,
  ): Promise<T>;
  end(): void;
  readonly isOver: boolean;
}

/** The milliseconds after which something is done, and how much may wait for it. */
const delay = 5;
const mostWaiting = 1000;

/** @param caughtUp called when the instance has done everything, and so has the state of the first one */
function laterOn(first: Application, caughtUp: () => void): Later {
  let application: Application | undefined = first;
  /** The instance before: a member that is far behind takes a snapshot into an old state, too. */
  let spare: Application | undefined;
  let waiting: ((on: Application) => void)[] = [];
  let timer: ReturnType<typeof setTimeout> | undefined;
  /** Settled when another instance has taken the place. */
  let replacing: Promise<unknown> | undefined;
  const catchUp = (): void => {
    clearTimeout(timer);
    timer = undefined;
    for (const next of waiting.splice(0)) if (application !== undefined) next(application);
  };
  const work = (): void => {
    if (replacing !== undefined) return;
    catchUp();
    if (application !== undefined) caughtUp();
  };
  return {
    later(next) {
      if (application === undefined) return;
      waiting.push(next);
      if (waiting.length >= mostWaiting) work();
      else timer ??= setTimeout(work, delay).unref();
    },
    async replace(create, prepare) {
      if (replacing !== undefined) await replacing;
      catchUp();
      const before = application ?? create();
      const other = spare ?? create();
      const prepared = prepare(other, before);
      replacing = prepared.catch(() => {});
      try {
        const result = await prepared;
        if (application !== undefined) [application, spare] = [other, before];
        return result;
      } finally {
        replacing = undefined;
        clearTimeout(timer);
        timer = waiting.length > 0 ? setTimeout(work, delay).unref() : undefined;
      }
    },
    end() {
      application = undefined;
      spare = undefined;
      waiting = [];
      clearTimeout(timer);
    },
    get isOver() {
      return application === undefined;
    },
  };
}
