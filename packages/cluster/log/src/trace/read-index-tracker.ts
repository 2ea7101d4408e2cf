import type { LogEffect, LogInput } from '@synod/replica';
import type { NodeId } from '@synod/roles';
import type { ReadResponses } from './read-responses.js';
import type { ReadRecorder } from './read-tracker.js';

interface Request {
  readonly number: number;
  /** This member's clock entry at the request. */
  readonly asked: number;
  /** The leader that has answered, if it is another member, and this member's clock entry for it at that time. */
  answer: readonly [leader: NodeId, clock: number] | undefined;
}

/** Tells `ReadResponses` which read indexes this member requests and receives in one configuration. */
export class ReadIndexTracker {
  readonly #id: NodeId;
  readonly #clock: Omit<ReadRecorder, 'record'>;
  readonly #responses: ReadResponses;
  readonly #isLatest: () => boolean;
  /** The replica answers every local request, if only with a timeout. */
  readonly #pending = new Map<number, Request>();

  /** @param isLatest whether the responses are still recorded in this configuration's trace */
  constructor(
    id: NodeId,
    clock: Omit<ReadRecorder, 'record'>,
    responses: ReadResponses,
    isLatest: () => boolean,
  ) {
    this.#id = id;
    this.#clock = clock;
    this.#responses = responses;
    this.#isLatest = isLatest;
  }

  onInput(input: LogInput): void {
    if (input.type === 'barrier') {
      const asked = this.#clock.freshClockValue();
      this.#pending.set(input.id, { number: this.#responses.onRequest(), asked, answer: undefined });
    } else if (input.type === 'message' && input.message.type === 'answer') {
      const request = this.#pending.get(input.message.id);
      if (request !== undefined) request.answer = [input.from, this.#clock.clockEntryOf(input.from)];
    }
  }

  /** Call this after the effect's own event has been recorded. */
  onEffect(effect: LogEffect): void {
    if (effect.type === 'execute')
      this.#responses.onExecuted(effect.index + effect.batch.commands.length - 1);
    else if (effect.type === 'restore') this.#responses.onExecuted(effect.index);
    else if (effect.type === 'answer') this.#onAnswer(effect);
  }

  #onAnswer({ id, outcome }: LogEffect & { readonly type: 'answer' }): void {
    const request = this.#pending.get(id);
    if (request === undefined) return;
    this.#pending.delete(id);
    if (outcome.type !== 'executed') return;
    const [leader, answered] = request.answer ?? [this.#id, this.#clock.clockEntryOf(this.#id)];
    const origin = (): string =>
      this.#isLatest()
        ? `,"leader":${JSON.stringify(leader)},"asked":${request.asked},"answered":${answered}`
        : '';
    this.#responses.onReadIndex({ request: request.number, index: outcome.index, origin });
  }
}
