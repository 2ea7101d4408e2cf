// The host of exercise 10.3: acceptors, a network and a client for the learner's leaders and replicas.
import { counted } from '@synod/tla';
import { Rejection } from '../exercise.js';
import { callStep } from './acceptor.js';
import { canonical, type Message } from './plain.js';
import { type Program, type ProgramGrader, show } from './program.js';
import { add, type Command, commandText, executable, noop, Replica, reset, type Vote } from './replica.js';
import { acceptors, RunLog } from './run-log.js';
import { assertRunsPass, type Pick, runCount, type World } from './simulation.js';

/** The client's commands. It sends the last only after the last change of leader. */
const commands = [add(1, 1), add(2, 10), reset(3), add(4, 100), add(5, 100), add(6, 1000)];
const maxLeaders = 6;

/** A message is known by the sentence that describes its delivery. */
type Move = 'elect' | 'request' | { readonly message: string; readonly isDuplicated: boolean };

class Counter implements World<Move> {
  readonly log = new RunLog();
  readonly #program: Program;
  /** The state of the leader of each ballot. One that has been replaced may be only slow. */
  readonly #leaders: unknown[] = [];
  readonly #acceptors = acceptors.map((name) => ({
    name,
    isUp: true,
    maxBal: -1,
    votes: new Map<number, Vote>(),
  }));
  readonly #replicas: readonly Replica[];
  readonly #network = new Map<string, () => void>();
  readonly #voters = new Map<string, Set<string>>();
  readonly #chosen = new Map<number, Command>();
  #requests = 0;
  #cutOff: string | undefined;

  constructor(leader: Program, replica: Program) {
    this.#program = leader;
    this.#replicas = [new Replica(replica), new Replica(replica)];
  }

  /** One acceptor at a time is cut off, because leaders must hear from different quorums for their votes to differ. */
  randomMove(pick: Pick): Move {
    if (this.#cutOff === undefined || pick([...Array<boolean>(11).fill(false), true]) === true)
      this.#cutOff = pick(acceptors);
    const message = pick([...this.#network.keys()].filter((text) => !text.startsWith(this.#cutOff ?? '')));
    const rare = pick([
      'elect',
      'request',
      'request',
      ...Array<undefined>(message === undefined ? 0 : 12),
    ] as const);
    return rare ?? { message: message ?? '', isDuplicated: pick([true, false, false, false]) === true };
  }

  apply(move: Move): void {
    if (move === 'elect') {
      if (this.#leaders.length < maxLeaders - 1) this.#elect();
    } else if (move === 'request') {
      if (this.#leaders.length > 0 && this.#requests < commands.length - 1)
        this.#request(commands[this.#requests++] as Command);
    } else this.#deliver(move.message, move.isDuplicated);
  }

  /** A last leader, with a bare quorum and no loss, must get every command executed. */
  settle(): void {
    this.log.steps.push('a1 crashes, and so does any leader; all messages in flight are lost');
    this.#network.clear();
    for (const acceptor of this.#acceptors) acceptor.isUp = acceptor.name !== 'a1';
    this.#elect();
    const unanswered = (sent: readonly Command[]): readonly Command[] =>
      sent.filter((command) => !executable(this.#chosen).includes(command));
    const sent = commands.slice(0, this.#requests);
    for (const batch of [unanswered(sent), commands.slice(-1)]) {
      for (const command of batch) this.#request(command);
      for (const message of this.#network.keys()) this.#deliver(message, false);
    }
    const [missing] = unanswered([...sent, ...commands.slice(-1)]);
    if (missing === undefined) return;
    const { length } = executable(this.#chosen);
    const reason =
      length < this.#chosen.size
        ? `no command is chosen in slot ${length}, so the replicas wait there`
        : 'it is not in the log';
    throw new Rejection(`${commandText(missing)} is never executed: ${reason}.`);
  }

  #deliver(message: string, isDuplicated: boolean): void {
    const receive = this.#network.get(message);
    if (receive === undefined) return;
    if (!isDuplicated) this.#network.delete(message);
    this.log.steps.push(message);
    receive();
  }

  #elect(): void {
    const bal = this.#leaders.length;
    this.log.steps.push(`leader ${bal} starts ballot ${bal}`);
    this.#leaders.push(this.#program.call('start', bal, acceptors));
    for (const acceptor of this.#acceptors.filter(({ isUp }) => isUp))
      this.#network.set(`${acceptor.name} receives the 1a of ballot ${bal}`, () => {
        if (bal <= acceptor.maxBal) return this.log.add('and ignores it');
        acceptor.maxBal = bal;
        const votes = [...acceptor.votes.values()];
        const reported = votes.map(({ slot, bal: ballot, command }) => ({
          slot,
          ballot,
          value: commandText(command),
        }));
        this.log.record('PromiseAll', { node: acceptor.name, ballot: bal, reported });
        const reports = reported.map(
          ({ slot, ballot, value }) => `${value} in slot ${slot} of ballot ${ballot}`,
        );
        this.log.add(`and promises, reporting ${reports.join(' and ') || 'no vote'}`);
        this.#network.set(`leader ${bal} receives the promise of ${acceptor.name}`, () =>
          this.#lead(bal, { type: '1b', acc: acceptor.name, bal, votes }),
        );
      });
  }

  #request(command: Command): void {
    const bal = this.#leaders.length - 1;
    this.log.steps.push(`leader ${bal} receives the request ${commandText(command)}`);
    this.#lead(bal, { type: 'request', command });
  }

  #lead(bal: number, input: object): void {
    const { state, effects } = callStep(this.#program, this.#leaders[bal], structuredClone(input) as Message);
    this.#leaders[bal] = state;
    for (const { message } of effects.filter(({ type }) => type === 'send')) {
      const { slot = -1, command: proposed } = message as Partial<Vote>;
      const command = [noop, ...commands].find((known) => canonical(known) === canonical(proposed));
      if (
        message.type !== '2a' ||
        message.bal !== bal ||
        !Number.isSafeInteger(slot) ||
        slot < 0 ||
        command === undefined
      )
        throw new Rejection(
          `Your leader sent ${show(message)}, which is not a 2a message for its ballot with a slot and a command.`,
        );
      this.#propose({ slot, bal, command });
    }
  }

  #propose(vote: Vote): void {
    const { slot, bal: ballot, command } = vote;
    const value = commandText(command);
    const proposal = `${value} in slot ${slot} of ballot ${ballot}`;
    this.log.add(`proposes ${value} in slot ${slot}`);
    this.log.record('Propose', { node: `leader ${ballot}`, slot, ballot, value });
    for (const acceptor of this.#acceptors.filter(({ isUp }) => isUp))
      this.#network.set(`${acceptor.name} receives the proposal of ${proposal}`, () => {
        if (ballot < acceptor.maxBal) return this.log.add('and ignores it');
        acceptor.maxBal = ballot;
        acceptor.votes.set(slot, vote);
        this.log.record('Accept', { node: acceptor.name, slot, ballot, value });
        const voters = (this.#voters.get(proposal) ?? new Set()).add(acceptor.name);
        this.#voters.set(proposal, voters);
        this.log.add(voters.size === 2 ? 'and votes, so it is chosen' : 'and votes');
        if (voters.size === 2) this.#choose(vote);
      });
  }

  #choose({ slot, command }: Vote): void {
    this.#chosen.set(slot, command);
    for (const [index, replica] of this.#replicas.entries())
      this.#network.set(`replica ${index + 1} learns ${commandText(command)} in slot ${slot}`, () => {
        this.log.record('Decide', { node: `replica ${index + 1}`, slot, value: commandText(command) });
        const problem = replica.receive({ slot, command });
        if (problem !== undefined) throw new Rejection(problem);
      });
  }
}

export const replicatedCounter: ProgramGrader = async (program) => {
  const replica = program.open('replica.ts');
  await assertRunsPass(() => new Counter(program, replica));
  return `In ${counted(runCount, 'run')} with changes of leader, your replicas executed every command once and in the same order, and the Paxos kit accepted each trace.`;
};
