import { setTimeout as sleep } from 'node:timers/promises';
import type { LogStatus, ReplicatedLog } from '@synod/log';
import { encodeEntry } from '../protocol/entry.js';
import type { ConsistencyCheck } from '../state/consistency-check.js';
import type { SessionStateMachine } from '../state/machine.js';
import type { Service } from './service.js';

/** A member that answered longer ago may have been rolled back since. */
const maxPollAgeMs = 2000;

/**
 * Proposes the switch to a new version of the state machine, as in MachineVersions.tla. Every consistency check is a
 * poll, because each report names the version that its member supports.
 */
export class VersionSwitch {
  readonly #state: Pick<SessionStateMachine, 'version' | 'supportedVersion'>;
  readonly #log: Pick<ReplicatedLog, 'propose'>;
  readonly #check: Pick<ConsistencyCheck, 'commonVersionAt'>;
  #polls: { readonly checkpoint: number; readonly startedAt: number }[] = [];

  constructor(
    state: Pick<SessionStateMachine, 'version' | 'supportedVersion'>,
    log: Pick<ReplicatedLog, 'propose'>,
    check: Pick<ConsistencyCheck, 'commonVersionAt'>,
  ) {
    this.#state = state;
    this.#log = log;
    this.#check = check;
  }

  /** Whether this member supports a later version than the one in force. */
  get isPending(): boolean {
    return this.#state.supportedVersion > this.#state.version;
  }

  /** Call it for a check that this member has started. Only then does it know how old the answers can be. */
  onPoll(checkpoint: number, startedAt: number): void {
    if (this.isPending) this.#polls.push({ checkpoint, startedAt });
  }

  tick({ electionTimeoutMs = 0 }: LogStatus): void {
    const oldest = performance.now() - Math.max(maxPollAgeMs, electionTimeoutMs);
    this.#polls = this.#polls.filter(({ startedAt }) => startedAt >= oldest);
    const version = Math.max(...this.#polls.map(({ checkpoint }) => this.#check.commonVersionAt(checkpoint)));
    if (version <= this.#state.version) return;
    this.#polls = [];
    this.#log.propose(encodeEntry({ type: 'switch-version', version })).catch(() => {});
  }
}

/** Delays the first session of a new cluster for one poll, so that its first commands do not run under version 1. */
export function withInitialSwitch(service: Service): Service {
  const { machine, send, readBarrier } = service;
  const isAwaited = (): boolean =>
    machine.supportedVersion > machine.version && machine.digest === 0 && machine.sessions.size === 0;
  const sendLater: Service['send'] = async (entry, connection) => {
    try {
      await readBarrier();
    } catch {
      return { type: 'not-executed' };
    }
    const deadline = performance.now() + maxPollAgeMs;
    while (isAwaited() && performance.now() < deadline) await sleep(10);
    return send(entry, connection);
  };
  return { ...service, send: (entry, connection) => (isAwaited() ? sendLater : send)(entry, connection) };
}
