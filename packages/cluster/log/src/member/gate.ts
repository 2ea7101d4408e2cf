import { asksToTakePartInLog, defaultReplicaTiming, type LogInput, type Outcome } from '@synod/replica';
import type { Host } from './member-host.js';
import type { MemberOptions } from './member-options.js';

/** Called once with the outcome of a request. */
export type Settle = (outcome: Outcome) => void;

/** The requests of this member's clients, in this process and over TCP. */
export interface Requests {
  /** Remembers a request. @returns its id, which is higher than all before */
  add(settle: Settle): number;
  answer(id: number, outcome: Outcome): void;
  /** Whether somebody waits for an answer. */
  readonly isBusy: boolean;
  /** Answers everybody who waits that the outcome is unknown. */
  giveUp(): void;
}

export function requests(): Requests {
  const waiting = new Map<number, Settle>();
  let last = 0;
  const answer = (id: number, outcome: Outcome): void => {
    const settle = waiting.get(id);
    waiting.delete(id);
    settle?.(outcome);
  };
  return {
    add(settle) {
      last += 1;
      waiting.set(last, settle);
      return last;
    },
    answer,
    get isBusy() {
      return waiting.size > 0;
    },
    giveUp() {
      for (const id of waiting.keys()) answer(id, { type: 'unknown' });
    },
  };
}

/** Decides which inputs reach the member. */
export interface Gate {
  give(input: LogInput): void;
  /** A fixed time has gone by. */
  tick(): void;
  readonly isPaused: boolean;
}

type ClientInput = LogInput & { readonly type: 'propose' | 'barrier' };

/**
 * Keeps inputs from a member that must not take part yet, because the others do not know its ledger, or because it has no
 * state: if all who have it went, votes of such members would make a log without its beginning. And it keeps them from one
 * whose program is too far behind, or whose disk is nearly full. That one stands still, as if its process had been stopped: the others go on, and it
 * catches up later. So commands that no program reads cannot fill the memory.
 *
 * @param isAside whether the member's disk is so full that it leaves the work to others
 * @param hasState whether the member has the state that its log begins with
 */
export function gate(
  { others, program, options }: MemberOptions,
  host: Host,
  clients: Requests,
  { isAside, hasState }: Readonly<Record<'isAside' | 'hasState', () => boolean>>,
): Gate {
  const { outcome } = { ...defaultReplicaTiming, ...options.timing };
  let held: { readonly input: ClientInput; readonly since: number }[] = [];
  let now = 0;
  let isPaused = false;
  /** Who has a state never loses it. */
  let isReady = false;

  const pauseOrGoOn = (): void => {
    const isNow = program.isBehind || isAside();
    if (isPaused === isNow) return;
    isPaused = isNow;
    if (isPaused) clients.giveUp();
  };
  const give = (input: LogInput): void => {
    pauseOrGoOn();
    isReady ||= hasState();
    const isClient = input.type === 'propose' || input.type === 'barrier';
    if (isPaused) {
      if (isClient) clients.answer(input.id, { type: 'not-executed' });
    } else if (isReady && (others.takesPart || !asksToTakePartInLog(input))) host.take(input);
    else if (isClient) held.push({ input, since: now });
  };
  const letIn = (): void => {
    if (held.length === 0) return;
    const waiting = held;
    held = [];
    for (const one of waiting) {
      if (others.takesPart && hasState()) give(one.input);
      else if (now - one.since < outcome) held.push(one);
      else clients.answer(one.input.id, { type: 'not-executed' });
    }
  };
  return {
    give,
    tick() {
      now += 1;
      give({ type: 'tick', chance: Math.random() });
      letIn();
    },
    get isPaused() {
      pauseOrGoOn();
      return isPaused;
    },
  };
}
