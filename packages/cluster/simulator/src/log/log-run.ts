import type { LogAction, LogMessage, ReplicaLimits, ReplicaTiming } from '@synod/replica';
import type { Cluster, NodeId } from '@synod/roles';
import type { MessageName } from '../paxos/paxos-run.js';
import type { MachineMove } from '../simulation/simulated-node.js';

/** Names a message on its way by its content. If several fit, the oldest is meant, or the one after `nth` others. The type `state` is a snapshot. */
export interface LogMessageName extends MessageName {
  readonly slot?: number;
  readonly nth?: number;
}

/**
 * One thing that happens in a simulated cluster that keeps a log. A schedule is a list of moves. If a move is
 * impossible because others were left out, it is skipped.
 */
export type LogMove =
  /** Clients of a node want commands executed, and the node hears of all of them at once. No command is proposed twice. */
  | { readonly move: 'propose'; readonly node: NodeId; readonly commands: readonly string[] }
  /** A client of a node wants to read what is current. */
  | { readonly move: 'read'; readonly node: NodeId }
  /** The time of a tick has gone by on a node. `chance` is the random number that it draws (default: 0). */
  | { readonly move: 'tick'; readonly node: NodeId; readonly chance?: number }
  | ({ readonly move: 'deliver' } & LogMessageName)
  /** The network loses the message. */
  | ({ readonly move: 'lose' } & LogMessageName)
  /** The network doubles the message. */
  | ({ readonly move: 'duplicate' } & LogMessageName)
  /**
   * The program of a node writes its state down, as it was `behind` slots ago (default: 0): a program may be
   * slower than the log. The next sync makes it durable.
   */
  | { readonly move: 'snapshot'; readonly node: NodeId; readonly behind?: number }
  | MachineMove;

/** A cluster that keeps a log, and its moves. It can be simulated again. */
export interface LogSchedule {
  readonly cluster: Cluster;
  readonly timing: Partial<ReplicaTiming>;
  readonly limits: Partial<ReplicaLimits>;
  readonly moves: readonly LogMove[];
  /** The seed, if the schedule was drawn from one. */
  readonly seed?: number;
}

/** A step of ReplicatedLog.tla, and the node that wrote it to its trace. */
export type LogEvent = LogAction & { readonly process: NodeId; readonly seq: number };

/** A rule that a run has broken. */
export interface LogViolation {
  /**
   * `agreement`: two nodes execute different logs. `execution`: a program gets commands out of their order,
   * twice, or not at all, or a command that nobody proposed. `answer`: a client is told what is not so.
   * `durability`: a promise or a vote is gone that others may know of. `progress`: nothing goes wrong any
   * more, and a node does not get on. `crash`: a member threw an error.
   */
  readonly type: 'agreement' | 'execution' | 'answer' | 'durability' | 'progress' | 'crash';
  /** One sentence. */
  readonly message: string;
  /** The number of moves made so far. */
  readonly moves: number;
}

/** The answers that clients got, counted. */
export interface LogAnswers {
  readonly executed: number;
  readonly 'not-executed': number;
  readonly unknown: number;
  /** Clients whose node crashed before it had answered. */
  readonly none: number;
}

/** One execution. */
export interface LogRun {
  /** The moves that were made, without the impossible ones. */
  readonly schedule: LogSchedule;
  /** The steps of the specification, in the order in which they were taken. */
  readonly events: readonly LogEvent[];
  /** The commands of the log, as far as somebody has executed it. */
  readonly log: readonly string[];
  readonly answers: LogAnswers;
  readonly violations: readonly LogViolation[];
}

/** The state of a program after the first slots, which had so many commands. */
export interface ProgramState {
  readonly slot: number;
  readonly index: number;
}

/** A snapshot: the state of a program, and the place in the log that it is said to stand for. */
export interface LogSnapshot extends ProgramState {
  readonly state: ProgramState;
}

/** A message of the log, or a snapshot that one node sends to another. */
export type LogMail = LogMessage | ({ readonly type: 'state' } & LogSnapshot);

/** A message on its way. */
export interface LogFlight {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: LogMail;
}

/** The messages on their way, the oldest first. */
export interface LogNetwork {
  readonly flights: readonly LogFlight[];
  push(flight: LogFlight): void;
  find(name: LogMessageName): LogFlight | undefined;
  /** Takes out a message. Returns false if it is not on its way any more. */
  take(flight: LogFlight): boolean;
  /** The name by which a move can mean a message. */
  nameOf(flight: LogFlight): LogMessageName;
}

export function newLogNetwork(): LogNetwork {
  // In some runs hundreds of messages are on their way: each link has a list of its own.
  const links = new Map<NodeId, Map<NodeId, LogFlight[]>>();
  const order = new WeakMap<LogFlight, number>();
  let sent = 0;
  const link = (from: NodeId, to: NodeId): LogFlight[] => {
    let there = links.get(from);
    if (there === undefined) links.set(from, (there = new Map()));
    let flights = there.get(to);
    if (flights === undefined) there.set(to, (flights = []));
    return flights;
  };
  return {
    get flights() {
      const all = [...links.values()].flatMap((there) => [...there.values()].flat());
      return all.toSorted((one, other) => (order.get(one) ?? 0) - (order.get(other) ?? 0));
    },
    push(flight) {
      sent += 1;
      order.set(flight, sent);
      link(flight.from, flight.to).push(flight);
    },
    find(name) {
      let { nth = 0 } = name;
      return link(name.from, name.to).find((flight) => fits(flight, name) && nth-- === 0);
    },
    take(flight) {
      const flights = link(flight.from, flight.to);
      const at = flights.indexOf(flight);
      if (at !== -1) flights.splice(at, 1);
      return at !== -1;
    },
    nameOf(flight) {
      const { from, to, message } = flight;
      const name = {
        from,
        to,
        type: message.type,
        ...('bal' in message ? { bal: message.bal } : {}),
        ...('slot' in message ? { slot: message.slot } : {}),
      };
      let nth = 0;
      for (const other of link(from, to)) {
        if (other === flight) break;
        if (fits(other, name)) nth += 1;
      }
      return nth === 0 ? name : { ...name, nth };
    },
  };
}

/** Whether a message of the link is meant. */
function fits({ message }: LogFlight, name: LogMessageName): boolean {
  if (message.type !== name.type) return false;
  if (name.bal !== undefined && 'bal' in message && message.bal !== name.bal) return false;
  return name.slot === undefined || !('slot' in message) || message.slot === name.slot;
}
