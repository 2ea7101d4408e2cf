// The host of exercise 10.3: acceptors, a network and a client for the learner's leaders and replicas.
import { counted } from '@synod/tla/internal';
import { Rejection } from '../exercise.js';
import { callStep } from './acceptor.js';
import { canonical, type Message } from './plain.js';
import { type Program, type ProgramGrader, show } from './program.js';
import { add, type Command, commandText, executable, noop, Replica, reset, type Vote } from './replica.js';
import { acceptorNames, RunLog } from './run-log.js';
import { assertRunsPass, type Pick, runCount, type World } from './simulation.js';

/** The client's commands. It sends the last only after the last change of leader. */
const commands = [add(1, 1), add(2, 10), reset(3), add(4, 100), add(5, 100), add(6, 1000)];
const maxLeaders = 6;

/** A message is known by the sentence that describes its delivery. */
type Move = 'elect' | 'request' | { readonly message: string; readonly isDuplicated: boolean };

/** A leader that has been replaced may be only slow, so all keep running. */
interface Leader {
  readonly program: Program;
  state: unknown;
  readonly promisers: Set<string>;
  readonly requested: Set<Command>;
  readonly proposed: Set<Command>;
  /** The requests that it has not yet given a slot. */
  readonly unplaced: Set<Command>;
}

class Counter implements World<Move> {
  readonly log: RunLog;
  readonly #program: Program;
  readonly #names: readonly string[];
  readonly #quorum: number;
  /** By ballot. */
  readonly #leaders: Leader[] = [];
  readonly #acceptors: readonly {
    readonly name: string;
    isUp: boolean;
    maxBal: number;
    readonly votes: Map<number, Vote>;
  }[];
  readonly #replicas: readonly Replica[];
  readonly #network = new Map<string, () => void>();
  readonly #proposals: Vote[] = [];
  readonly #voters = new Map<string, Set<string>>();
  readonly #chosen = new Map<number, Command>();
  #requests = 0;
  #cutOff: string | undefined;

  constructor(program: Program, size: number) {
    this.#program = program;
    this.#names = acceptorNames(size);
    this.#quorum = Math.floor(size / 2) + 1;
    this.#acceptors = this.#names.map((name) => ({ name, isUp: true, maxBal: -1, votes: new Map() }));
    this.#replicas = ['1', '2'].map((node) => new Replica(this.#start(node, 'replica.ts')));
    this.log = new RunLog(this.#names);
    this.log.steps.push(`the acceptors are ${this.#names.join(', ')}`);
  }

  #start(node: string, file: string): Program {
    const program = this.#program.on(node, file);
    program.restart();
    return program;
  }

  /** One acceptor at a time is cut off, because leaders must hear from different quorums for their votes to differ. */
  randomMove(pick: Pick): Move {
    if (this.#cutOff === undefined || pick([...Array<boolean>(11).fill(false), true]) === true)
      this.#cutOff = pick(this.#names);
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
    const down = this.#names.slice(0, -this.#quorum);
    const leaders = this.#leaders.map((_, bal) => `leader ${bal}`);
    this.log.steps.push(`crash of ${[...down, ...leaders].join(', ')}; any message in flight is lost`);
    this.#network.clear();
    for (const acceptor of this.#acceptors) acceptor.isUp = !down.includes(acceptor.name);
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
    const program = this.#start(String(bal), 'leader.ts');
    const state = program.call('start', bal, this.#names);
    this.#leaders.push({
      program,
      state,
      promisers: new Set(),
      requested: new Set(),
      proposed: new Set(),
      unplaced: new Set(),
    });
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

  #lead(bal: number, input: Partial<Message & Vote & { votes: readonly Vote[] }>): void {
    const leader = this.#leaders[bal] as Leader;
    if (input.acc !== undefined) leader.promisers.add(input.acc);
    if (input.command !== undefined)
      for (const set of [leader.requested, leader.unplaced]) set.add(input.command);
    const { state, effects } = callStep(leader.program, leader.state, structuredClone(input) as Message);
    leader.state = state;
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
      const isKnown =
        command === noop || this.#proposals.some((vote) => vote.slot === slot && vote.command === command);
      this.#propose({ slot, bal, command });
      leader.proposed.add(command);
      if (!isKnown && !leader.unplaced.delete(command))
        throw new Rejection(
          `Your leader proposes ${commandText(command)} in one more slot, without a new request for it.`,
        );
    }
    const waiting = [...leader.requested].find((command) => !leader.proposed.has(command));
    if (waiting !== undefined && leader.promisers.size >= this.#quorum)
      throw new Rejection(`A quorum has promised, but your leader has not proposed ${commandText(waiting)}.`);
  }

  #propose(vote: Vote): void {
    const { slot, bal: ballot, command } = vote;
    const value = commandText(command);
    const proposal = `${value} in slot ${slot} of ballot ${ballot}`;
    this.#proposals.push(vote);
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
        this.log.add(voters.size === this.#quorum ? 'and votes, so it is chosen' : 'and votes');
        if (voters.size === this.#quorum) this.#choose(vote);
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
  // Most runs have three acceptors, where reports differ most often. Four and five tell a majority from a fixed count.
  await assertRunsPass((seed) => new Counter(program, seed <= 400 ? 3 : 4 + (seed % 2)));
  return `In ${counted(runCount, 'run')} with changes of leader, your replicas executed every command once and in the same order, and the Paxos kit accepted each trace.`;
};
