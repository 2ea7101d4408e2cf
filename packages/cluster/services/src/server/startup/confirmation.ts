import type { RecoveryPoint } from '@synod/log/internal';
import { encodeData } from '../../protocol/data.js';
import { quarantinedError, ServiceError } from '../../protocol/errors.js';
import { rejectionText } from '../../protocol/rejection-text.js';
import { type Outcome, type Result, rejectionIn } from '../../protocol/results.js';
import type { Change } from '../../state/rehearsal.js';
import type { EventReporter } from '../event-reporter.js';
import type { Service } from '../service.js';
import { describeDoubt, describeHeldFiles } from './doubt.js';
import { type Notes, notesOf } from './notes.js';

/** Shows an unconfirmed state to the clients of a running member, and lets the operator confirm it. */
export class Confirmation {
  /** Whether the operator has confirmed the state under this process's code. */
  #wasGiven = false;
  readonly #point: RecoveryPoint;
  readonly #id: string;
  readonly #report: EventReporter['report'];

  constructor(point: RecoveryPoint, id: string, report: EventReporter['report']) {
    this.#point = point;
    this.#id = id;
    this.#report = report;
  }

  get isAwaited(): boolean {
    return this.#point.notes.doubt !== undefined;
  }

  /** What a rehearsal need not report, because the operator decides it, or the start has compared it with a trial. */
  get acceptedChange(): Change {
    if (this.#wasGiven || this.isAwaited) return 'any';
    return notesOf(this.#point).roundTrip?.isFaithful === true ? 'order' : 'none';
  }

  wrap(service: Service): Service {
    const status: Service['status'] = () => {
      const base = service.status();
      const { doubt } = notesOf(this.#point);
      if (doubt === undefined) return base;
      const reason = describeDoubt(doubt, this.#point, this.#id);
      const held = base.full === true ? describeHeldFiles(this.#point, this.#id) : undefined;
      return { ...base, unconfirmed: held === undefined ? reason : `${reason}. ${held}` };
    };
    const send: Service['send'] = async (entry, connection) => {
      const outcome = await service.send(entry, connection);
      return service.machine.isLowDisk ? this.#explainNoRoom(outcome) : outcome;
    };
    return { ...service, status, send, confirmState: () => this.#confirm(service) };
  }

  async #confirm({ machine, quarantine }: Service): Promise<void> {
    const point = this.#point;
    // In both cases, nobody can have checked the data.
    if (quarantine.isActive) throw quarantinedError(this.#id);
    if (point.isPaused || machine.index === undefined)
      throw new ServiceError('not-executed', `${this.#id} has not restored its state. Try again later.`);
    // A migration that is still to come may be wrong too.
    const isSwitchPending = machine.supportedVersion > machine.version;
    const needsReplay = notesOf(point).doubt?.reason === 'unreadable';
    const keepFrom = isSwitchPending || needsReplay ? (point.notes.anchor ?? point.base) : Infinity;
    await point.confirm((): Notes => {
      const { doubt, ...notes } = notesOf(point);
      return { ...notes, confirmed: doubt?.fingerprint ?? notes.confirmed };
    }, keepFrom);
    this.#wasGiven = true;
    this.#report('info', 'state-confirmed', 'the operator has confirmed the state');
  }

  /** The stored rejection must be the same on all members, so only the client's copy can name this member's files. */
  #explainNoRoom(outcome: Outcome): Outcome {
    const rejection = outcome.type === 'answered' ? rejectionIn(outcome.answer) : undefined;
    if (rejection?.code !== 'no-room') return outcome;
    const advice =
      describeHeldFiles(this.#point, this.#id) ??
      '"synod status" lists any snapshots that other members can release';
    const message = `${rejectionText(rejection.message)} ${advice}.`;
    return {
      type: 'answered',
      answer: encodeData({ refused: { code: 'no-room', message } } satisfies Result),
    };
  }
}
