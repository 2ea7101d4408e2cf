// Gives the learner's acceptor every short sequence of messages, and crashes a durable one after each effect.
// The oracle is the starting file of the durable acceptor, which is correct while it stays up.

import { counted } from '@synod/tla/internal';
import inspect from 'object-inspect';
import { filesOf } from '../content.js';
import { Rejection } from '../exercise.js';
import {
  type AcceptorState,
  acceptors,
  callStep,
  conflict,
  drivenAcceptor,
  requestsOf,
  variables,
} from './acceptor.js';
import { canonical, type Message } from './plain.js';
import { Program, type ProgramGrader, show } from './program.js';

/** Enough to vote, to be interrupted in a second vote, and to write again after the leftovers. */
const maxDeliveries = 3;

/** Ballots 9 and 10 expose a comparison of numbers as strings, which is the default of `sort`. 14 follows a gap. */
const settings = [...acceptors, { id: 'a3', ballots: [9, 10, 14] }];

/** A message, and the number of effects that finish before a crash, if there is one. */
type Delivery = readonly [message: Message, crashAfter?: number];

/** One run of an acceptor with a disk. It throws a Rejection at the first difference from the oracle. */
class Run {
  readonly #program: Program;
  readonly #oracle: Program;
  readonly #id: string;
  readonly #disk: unknown[] = [];
  /** The replies of the steps taken, which may be sent again. */
  readonly #replies = new Set<string>();
  readonly #events: (readonly [text: string, value: unknown])[] = [];
  #state: unknown;
  #expected: AcceptorState;

  constructor(program: Program, oracle: Program, id: string, isDurable: boolean) {
    this.#program = program;
    this.#oracle = oracle;
    this.#id = id;
    this.#expected = oracle.call('recover', id, []) as AcceptorState;
    this.#state = this.#expected;
    if (isDurable)
      this.#recover([this.#expected], 'With an empty disk, recover must return the initial state.');
  }

  /** Equal for runs that have the same state and disk. */
  get key(): string {
    return inspect([this.#state, this.#disk], { depth: Number.POSITIVE_INFINITY });
  }

  /** Returns the number of effects that the acceptor asked for. */
  deliver([message, crashAfter]: Delivery): number {
    const before = this.#expected;
    const specified = callStep(this.#oracle, before, message);
    const after = specified.state as AcceptorState;
    const reply = canonical(specified.effects[0]?.message);
    const { state, effects } = callStep(this.#program, this.#state, message);
    this.#events.push(['received', message]);
    this.#state = state;
    let hasReplied = false;
    for (const { type, message: sent, record } of effects.slice(0, crashAfter)) {
      this.#events.push(type === 'send' ? ['  sent', sent] : ['  wrote', record]);
      if (type !== 'send')
        this.#disk.push(this.#program.guard('Storing the record', () => structuredClone(record)));
      else if (canonical(sent) === reply) hasReplied = true;
      else if (!this.#replies.has(canonical(sent)))
        this.#reject('Your acceptor sent a reply that Paxos does not allow.');
    }
    if (crashAfter === undefined) {
      this.#expect([after], 'step returned a state that is not the one that Paxos specifies.');
      if (!hasReplied && !isSame(before, after)) this.#reject('Your acceptor did not reply.');
    } else {
      this.#events.push(['crashed, with these records on disk:', [...this.#disk]]);
      // Raising only maxBal is a promise whose reply is lost.
      const unannounced = [after, before, { ...before, maxBal: after.maxBal }];
      if (hasReplied)
        this.#recover([after], 'After a crash, your acceptor does not have the state that it replied in.');
      else
        this.#recover(unannounced, 'A crash left your acceptor with neither its old state nor its new one.');
    }
    if (this.#expected === after) this.#replies.add(reply);
    return effects.length;
  }

  #recover(allowed: readonly AcceptorState[], problem: string): void {
    this.#program.restart();
    this.#state = this.#program.call('recover', this.#id, structuredClone(this.#disk));
    this.#events.push(['started as', this.#state]);
    this.#expect(allowed, problem);
  }

  #expect(allowed: readonly AcceptorState[], problem: string): void {
    this.#expected =
      allowed.find((state) => isSame(state, Object(this.#state) as AcceptorState)) ??
      this.#reject(
        problem,
        `Its state is ${show(this.#state)}, but Paxos allows only:`,
        ...new Set(allowed.map((state) => `  ${show(state)}`)),
      );
  }

  #reject(problem: string, ...details: readonly string[]): never {
    const events = this.#events.map(([text, value]) => `  ${text} ${show(value)}`);
    throw new Rejection([problem, `In this run, ${this.#id}`, ...events, ...details].join('\n'));
  }
}

const isSame = (a: AcceptorState, b: AcceptorState): boolean =>
  variables.every((name) => (a[name] ?? null) === (b[name] ?? null));

/** Searches breadth-first, so that a counterexample is a shortest one. Returns the number of runs with a crash. */
function searchRuns(program: Program, { isDurable }: { readonly isDurable: boolean }): number {
  const oracle = new Program('durable-acceptor.ts', filesOf('exercises/durable-acceptor.ts'));
  let crashes = 0;
  for (const setting of settings) {
    const prefixes = new Map<string, readonly Delivery[]>([['', []]]);
    // Each run starts afresh, because the top-level variables of the learner's module cannot be copied.
    const extend = (prefix: readonly Delivery[], last: Delivery): number => {
      const run = new Run(program, oracle, setting.id, isDurable);
      for (const delivery of prefix) run.deliver(delivery);
      const effects = run.deliver(last);
      if (prefix.length + 1 < maxDeliveries && !prefixes.has(run.key))
        prefixes.set(run.key, [...prefix, last]);
      return effects;
    };
    for (const prefix of prefixes.values())
      for (const message of requestsOf(setting)) {
        if (prefix.some(([earlier]) => conflict(earlier, message))) continue;
        const effects = extend(prefix, [message]);
        if (!isDurable) continue;
        for (let finished = 1; finished <= effects; finished++) extend(prefix, [message, finished]);
        crashes += effects;
      }
  }
  return crashes;
}

export const volatileAcceptor: ProgramGrader = async (program) => {
  const summary = await drivenAcceptor(program);
  // The model sees neither the learner's own fields of the state, nor a reply that equals a leader's message.
  searchRuns(program, { isDurable: false });
  return summary;
};

export const durableAcceptor: ProgramGrader = (program) => {
  const crashes = searchRuns(program, { isDurable: true });
  return Promise.resolve(
    `Your acceptor kept its promises and votes in ${counted(crashes, 'run')} with a crash.`,
  );
};
