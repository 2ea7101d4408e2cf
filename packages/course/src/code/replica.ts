// Gives the learner's replica the entries of a log in many orders.
import { counted } from '@synod/tla/internal';
import { Rejection } from '../exercise.js';
import { frozen, type Program, type ProgramGrader, show } from './program.js';

/** As in log-types.ts. */
export type Command = { readonly type: string; readonly id?: string; readonly amount?: number };
export type Entry = { readonly slot: number; readonly command: Command };
export type Vote = Entry & { readonly bal: number };

export const noop: Command = { type: 'noop' };
export const add = (id: number, amount: number): Command => ({ type: 'add', id: `c${id}`, amount });
export const reset = (id: number): Command => ({ type: 'reset', id: `c${id}` });

export const commandText = ({ type, id, amount }: Command): string =>
  `${type}${amount === undefined ? '' : ` ${amount}`}${id === undefined ? '' : ` (${id})`}`;

/** The commands of a log, up to its first gap. */
export function executable(log: ReadonlyMap<number, Command>): readonly Command[] {
  const commands: Command[] = [];
  for (let next = log.get(0); next !== undefined; next = log.get(commands.length)) commands.push(next);
  return commands;
}

/** One replica, which must always have the value of the entries that it can execute. */
export class Replica {
  readonly #program: Program;
  readonly #log = new Map<number, Command>();
  #state: unknown;

  constructor(program: Program) {
    this.#program = program;
    this.#state = program.call('start');
  }

  /** Returns what is wrong afterwards, if anything. */
  receive(entry: Entry): string | undefined {
    this.#log.set(entry.slot, entry.command);
    this.#state = this.#program.call('step', frozen(this.#state), frozen(structuredClone(entry)));
    const { value } = Object(this.#state) as { readonly value?: unknown };
    if (value === undefined)
      return `The replica's state must have a field value, but it is ${show(this.#state)}.`;
    const commands = executable(this.#log);
    const firsts = commands.filter(
      ({ id }, slot) => id === undefined || commands.findIndex((first) => first.id === id) === slot,
    );
    const expected = firsts.reduce((sum, { type, amount = 0 }) => (type === 'reset' ? 0 : sum + amount), 0);
    if (value === expected) return undefined;
    return [
      `Your replica's value is ${show(value)}, but must be ${expected}.`,
      commands.length > 0 && `Its log begins with ${commands.map(commandText).join(', ')}.`,
      firsts.length < commands.length && 'Each id counts once.',
      commands.length < this.#log.size &&
        `It has not received slot ${commands.length}, which may hold a reset, so it cannot execute a later one.`,
    ]
      .filter(Boolean)
      .join(' ');
  }
}

/** The commands are told apart by their ids alone, and a repeated reset is a duplicate like any other. */
const logs: readonly (readonly Command[])[] = [
  [add(1, 1), reset(2), add(3, 10), add(4, 10)],
  [noop, add(1, 1), noop, add(2, -5)],
  [add(1, 1), noop, noop, add(2, 10)],
  [add(1, 1), add(2, 10), add(1, 1), add(3, 100)],
  [add(1, 1), reset(2), add(1, 1), add(3, 10)],
  [reset(1), add(2, 1), reset(1), add(3, 10)],
];

/** Every order of up to five deliveries, shortest first, and then slots with two digits. */
function* deliveries(): Iterable<readonly Entry[]> {
  for (const log of logs) {
    const runs: (readonly Entry[])[] = [[]];
    for (const run of runs)
      if (run.length < 5) runs.push(...log.map((command, slot) => [...run, { slot, command }]));
    yield* runs;
  }
  yield Array.from({ length: 12 }, (_, slot) => ({
    slot,
    command: slot === 5 ? reset(slot) : add(slot, slot),
  })).toReversed();
}

export const orderedReplica: ProgramGrader = (program) => {
  let count = 0;
  for (const entries of deliveries()) {
    const replica = new Replica(program);
    for (const [index, entry] of entries.entries()) {
      const problem = replica.receive(entry);
      if (problem === undefined) continue;
      const received = entries
        .slice(0, index + 1)
        .map(({ slot, command }) => `  slot ${slot}: ${commandText(command)}`);
      throw new Rejection([problem, 'In this run, it received:', ...received].join('\n'));
    }
    count++;
  }
  return Promise.resolve(
    `In ${counted(count, 'run')}, your replica executed each command once, in order and without delay.`,
  );
};
