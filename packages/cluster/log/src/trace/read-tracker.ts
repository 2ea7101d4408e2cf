import type { LogEffect, LogInput, Outcome } from '@synod/replica';
import type { NodeId } from '@synod/roles';

/** What the tracker needs from the trace. */
export interface ReadRecorder {
  record(action: 'Confirm' | 'Answer', fields: string): void;
  /**
   * Returns this member's own vector clock entry, after advancing it if a sent message already carries that value. A
   * peer whose clock includes the result has therefore received a message that was sent after this call.
   */
  freshClockValue(): number;
  /** This member's clock entry for a peer. */
  clockEntryOf(member: NodeId): number;
}

/** A read whose response was lost is never removed, so the oldest reads are evicted when this limit is exceeded. */
const maxPendingReads = 100_000;

/**
 * Derives the actions of Reads.tla from a replica's inputs and effects. The leader confirms its leadership before it
 * serves a read (ReadIndex). Because that mechanism is under test, the tracker does not rely on its round numbers: it
 * uses vector clocks to show that a follower's confirmation came after the read arrived.
 */
export class ReadTracker {
  readonly #id: NodeId;
  readonly #recorder: ReadRecorder;
  /** For each pending read: this member's clock entry and applied index at the time that the read arrived. */
  readonly #pending = new Map<number | string, { readonly clock: number; readonly index: number }>();
  #index = 0;
  /** The last ballot that this member has led. */
  #ballot = -1;
  #lastConfirm = '';
  #lastAnswer = '';

  constructor(id: NodeId, recorder: ReadRecorder) {
    this.#id = id;
    this.#recorder = recorder;
  }

  onInput(input: LogInput): void {
    // A read is a local read barrier, or a forwarded request without a command. `life` is the sender's incarnation.
    if (input.type === 'barrier') this.#onReadArrival(input.id);
    else if (
      input.type === 'message' &&
      input.message.type === 'request' &&
      input.message.command === undefined
    )
      this.#onReadArrival(`${input.from} ${input.message.life} ${input.message.id}`);
  }

  onEffect(effect: LogEffect): void {
    if (effect.type === 'execute') this.#index = effect.index + effect.batch.commands.length - 1;
    else if (effect.type === 'restore') this.#index = effect.index;
    else if (effect.type === 'leader' && effect.leader === this.#id) this.#ballot = effect.bal;
    else if (effect.type === 'answer') this.#answer(effect.id, effect.outcome);
    else if (effect.type === 'send' && effect.to !== this.#id) this.#onSend(effect);
  }

  #onSend({ to, message }: LogEffect & { readonly type: 'send' }): void {
    // A forwarded read is recorded by the leader that serves it.
    if (message.type === 'request') this.#pending.delete(message.id);
    else if (message.type === 'answer' && this.#pending.size > 0)
      this.#answer(`${to} ${message.life} ${message.id}`, message.outcome);
    else if (message.type === 'alive' && message.round > 0) {
      // A follower's heartbeat response is a confirmation. It adds nothing unless the leader has taken a step since
      // the previous one, so responses to idle heartbeats are not recorded.
      const confirm = `${message.bal} ${this.#recorder.clockEntryOf(to)}`;
      if (confirm !== this.#lastConfirm) this.#recorder.record('Confirm', `"b":${message.bal}`);
      this.#lastConfirm = confirm;
    }
  }

  #onReadArrival(key: number | string): void {
    if (this.#pending.has(key)) return;
    this.#pending.set(key, { clock: this.#recorder.freshClockValue(), index: this.#index });
    if (this.#pending.size > maxPendingReads)
      this.#pending.delete(this.#pending.keys().next().value as number | string);
  }

  #answer(key: number | string, outcome: Outcome): void {
    const read = this.#pending.get(key);
    if (read === undefined) return;
    this.#pending.delete(key);
    if (outcome.type !== 'executed') return;
    // `asked` and `seen` are the clock entry and the applied index when the read arrived. `index` is the read index.
    const fields = `"b":${this.#ballot},"asked":${read.clock},"seen":${read.index},"index":${outcome.index}`;
    // Reads that arrived together and got the same response are recorded as one event.
    if (fields !== this.#lastAnswer) this.#recorder.record('Answer', fields);
    this.#lastAnswer = fields;
  }
}
