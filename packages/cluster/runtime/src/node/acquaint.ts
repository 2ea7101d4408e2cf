import {
  type AcquaintanceEffect,
  type AcquaintanceInput,
  type AcquaintanceRecord,
  type AcquaintanceState,
  acquaintance,
  asksToTakePart,
  type Cluster,
  type Input,
  type NodeId,
  type Outcast,
} from '@synod/roles';
import { RuntimeError } from '../runtime-error.js';
import type { Ledger, LedgerOrigin } from '../storage/ledger-records.js';
import { greetWithOwnLedger, type Transport } from '../transport/transport.js';
import { progressOf, recordsOf } from './ledger-progress.js';
import type { Instance } from './node-instances.js';
import type { NodeLog } from './node-log.js';
import type { Timers } from './start-options.js';

/** Knows which nodes this one has met, and whether it may take part. */
export interface Acquaintances {
  /** Whether the node promises, votes and begins ballots. */
  readonly takesPart: boolean;
  /** `waitsFor` names the nodes that this one must meet before it takes part, if any. */
  readonly status: { readonly waitsFor?: string };
  /**
   * Whether to keep an input from the roles, because the node takes no part yet. A client's request is kept
   * and handed over later.
   */
  holds(instance: Instance, input: Input): boolean;
  /** The identity of another node's ledger, as far as it is known. */
  identityOf(node: NodeId): string | undefined;
  /** Whether the node accepts messages of another. */
  listensTo(from: NodeId): boolean;
  /** Call it for each message that says how many entries the ledger of its sender has. */
  progress(from: NodeId, position: number): void;
  /** Begins to meet the other nodes. Call it once they can be reached. */
  greet(): void;
  /** Notes the progress of other ledgers from time to time. Call it before each sync of the ledger. */
  note(): void;
  /** Gives the ledger the last notes, and does nothing more. */
  leave(): void;
}

export interface AcquaintOptions {
  readonly id: NodeId;
  readonly cluster: Cluster;
  readonly ledger: Pick<Ledger, 'origin' | 'sync'>;
  readonly transport: Pick<Transport, 'greeting' | 'onGreeting' | 'greet'>;
  readonly timers: Timers;
  /**
   * Whether each message says how many entries the ledger of its sender has. Otherwise greetings do, and a new one
   * goes before nearly every message.
   */
  readonly hasProgress?: boolean;
  /** The ledger was made just now: it is no old copy, and nobody has to be asked. */
  readonly isNew?: boolean;
  readonly log: NodeLog;
  readonly fail: (error: unknown) => void;
  /** Gives an instance an input that was held back. */
  readonly step: (instance: Instance, input: Input) => void;
}

/** After so many attempts, the log names the nodes that this one waits for. Usually all meet at once. */
const patientFor = 5;

/**
 * The time, in milliseconds, that a node waits after its start to hear what others know of its ledger: the
 * ledger may be an old copy. Every node that can be reached answers at once.
 */
const hearsFor = 1000;

/**
 * For a node that takes part at once: its ledger has no identity, its transport cannot greet, or it has
 * nothing to forget.
 */
const atOnce: Acquaintances = {
  takesPart: true,
  status: {},
  holds: () => false,
  identityOf: () => undefined,
  listensTo: () => true,
  progress: () => {},
  greet: () => {},
  note: () => {},
  leave: () => {},
};

/** Lets a node meet the others, by the rules of `acquaintance` in `@synod/roles`. */
export function acquaint(options: AcquaintOptions): Acquaintances {
  const { id, cluster, ledger, transport } = options;
  const forgets = cluster.acceptors.includes(id) || cluster.proposers.includes(id);
  if (ledger.origin !== undefined && transport.greet !== undefined && forgets)
    return meeting(options, ledger.origin);
  greetWithOwnLedger(transport);
  return atOnce;
}

function meeting(options: AcquaintOptions, origin: LedgerOrigin, first = origin.position): Acquaintances {
  const { id, cluster, ledger, transport, fail } = options;
  const machine = acquaintance(id, cluster);
  let state = machine.restored(origin.identity, origin.acquaintances);
  const clients = antechamber(options.step);
  let left = false;
  const progress = progressOf(machine, origin);
  const hearing = hearOthers(options, () => takesPart() && clients.release());
  const takesPart = (): boolean => hearing.isOver(state) && machine.takesPart(state);
  const step = (input: AcquaintanceInput): void => {
    if (left) return;
    const { state: after, effects } = machine.step(progress.addedTo(state), input);
    state = after;
    left = effects.some(({ type }) => type === 'outcast');
    for (const effect of effects) perform(options, effect);
    if (takesPart()) clients.release();
    const records = recordsOf(effects);
    if (records.length > 0) void write(records);
  };
  const write = async (records: readonly AcquaintanceRecord[]): Promise<void> => {
    try {
      for (const record of records) origin.remember(record);
      await ledger.sync();
    } catch (error) {
      if (!left) fail(error);
      return;
    }
    for (const record of records) step({ type: 'written', record });
  };
  const waitsFor = (): readonly NodeId[] => (left ? [] : machine.waitsFor(state));
  transport.greeting = (to) =>
    machine.greeting(state, to, options.hasProgress ? first : origin.position, progress.later.get(to));
  transport.onGreeting = (from, greeting) =>
    step({ type: 'greeting', from, greeting, position: origin.position });
  return {
    get takesPart() {
      return takesPart();
    },
    get status() {
      return waitsFor().length === 0 ? {} : { waitsFor: waitsFor().join(', ') };
    },
    holds(instance, input) {
      if (takesPart() || !asksToTakePart(input)) return false;
      clients.hold(instance, input);
      return true;
    },
    identityOf: (node) => state.known.get(node),
    listensTo: (from) => from === id || machine.listensTo(state, from),
    progress: (from, position) => progress.hear(from, position),
    greet() {
      step({ type: 'start' });
      hearing.start();
      askAgain(options, waitsFor, () => step({ type: 'timeout' }));
    },
    note() {
      // Notes go along with the next sync, so that a mere question writes nothing.
      if (progress.isDue(state)) state = progress.noted(state);
    },
    leave() {
      hearing.stop();
      if (left) return;
      left = true;
      try {
        state = progress.noted(state);
      } catch {
        // These notes may be lost: others can tell the same again. And the node reports a failure of the disk itself.
      }
    },
  };
}

/** Waits to hear what the others know of this ledger. @param over called when the time for answers is up */
function hearOthers(
  { id, cluster, timers, isNew = false }: AcquaintOptions,
  over: () => void,
): {
  readonly start: () => void;
  readonly stop: () => void;
  readonly isOver: (state: AcquaintanceState) => boolean;
} {
  const others = [...cluster.acceptors, ...cluster.proposers].filter((other) => other !== id);
  let isOver = isNew;
  let stop: (() => void) | undefined;
  return {
    start() {
      stop = timers.after(hearsFor, () => {
        isOver = true;
        over();
      });
    },
    stop: () => stop?.(),
    isOver({ present }) {
      isOver ||= others.every((other) => present.has(other));
      return isOver;
    },
  };
}

/** Keeps requests of clients until the roles may have them. */
function antechamber(step: AcquaintOptions['step']): {
  readonly hold: AcquaintOptions['step'];
  readonly release: () => void;
} {
  const held = new Map<Instance, Input>();
  return {
    hold(instance, input) {
      // Other nodes ask again; a client does not.
      if (input.type === 'propose') held.set(instance, input);
    },
    release() {
      for (const [instance, input] of held) {
        held.delete(instance);
        // If nobody waits any more, the node may have another instance of that name by now.
        if (instance.clients !== undefined && instance.clients.size > 0) step(instance, input);
      }
    },
  };
}

function perform(
  { id, transport, log, fail, hasProgress = false }: AcquaintOptions,
  effect: AcquaintanceEffect,
): void {
  if (effect.type === 'greet') transport.greet?.(effect.to);
  if (effect.type === 'outcast') fail(outcastError(id, effect.why, hasProgress));
  if (effect.type !== 'met') return;
  log({ level: 'info', event: 'met', fields: {}, message: `${id} has met all acceptors: it takes part` });
}

/**
 * Tells a node that has lost its ledger, or has an old copy, why it must stop, and what to do.
 *
 * @param isLog whether it keeps a replicated log, whose members can change
 */
function outcastError(id: NodeId, why: Outcast, isLog: boolean): RuntimeError {
  const wayOut = isLog
    ? `start it with an empty folder, and then "synod member replace ${id}"`
    : `the others go on without it; before one more is lost, carry the values into a new cluster, with "synod query" here and "synod propose" there`;
  const advice = `Give ${id} back the folder that it had (is its disk mounted?). If that is gone, ${wayOut}.`;
  if (why.type === 'old-ledger') {
    return new RuntimeError(
      'old-ledger',
      `the ledger of ${id} is an old copy: it has had ${why.position} entries, and ${why.by} knows of ${why.heard}, so ${id} could break what it promised. ${advice}`,
    );
  }
  return new RuntimeError(
    'lost-ledger',
    `${id} has lost its ledger: ${why.by} knows it with another one, so ${id} could break what it promised. ${advice}`,
  );
}

/** Greets again as long as a node is missing, because greetings may be lost. */
function askAgain(
  { id, cluster, timers, log }: AcquaintOptions,
  waitsFor: () => readonly NodeId[],
  ask: () => void,
): void {
  let attempts = 0;
  const tryAgain = (): void => {
    if (waitsFor().length === 0) return;
    attempts += 1;
    if (attempts === patientFor) for (const node of waitsFor()) log(waiting(id, node));
    ask();
    timers.after(cluster.timing.retry, tryAgain);
  };
  timers.after(cluster.timing.retry, tryAgain);
}

function waiting(id: NodeId, node: NodeId): Parameters<NodeLog>[0] {
  const message = `${id} waits for ${node}: a new cluster chooses nothing until all acceptors have met once. Start ${node}`;
  return { level: 'warn', event: 'waiting', fields: { node }, message };
}
