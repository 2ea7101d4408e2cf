import {
  followLogTrail,
  type LogAction,
  type LogEffect,
  type LogInput,
  type LogRecord,
  type LogStep,
  type LogTrail,
  newLogTrail,
  openReplica,
  type Replica,
  type ReplicaOptions,
  swallowedActions,
} from '@synod/replica';

/** A snapshot: the commands of the first slots. */
export interface State {
  readonly slot: number;
  readonly index: number;
  readonly commands: readonly string[];
}

/** Everything that a host does to the world. */
export interface Surroundings {
  readonly options: Omit<ReplicaOptions, 'id' | 'life'>;
  act(action: LogAction): void;
  send(from: Host, effect: LogEffect & { readonly type: 'send' | 'send-snapshot' }): void;
  answer(effect: LogEffect & { readonly type: 'answer' }): void;
}

/** A process with its disk, of which everything after the last sync may be lost. */
export class Host {
  replica: Replica | undefined;
  snapshot: State | undefined;
  /** Whether the member wants to know that some milliseconds have gone by. */
  isReminded = false;
  /** The commands that the program has executed, in memory. */
  commands: string[] = [];
  private ledger: LogRecord[] = [];
  /** A new piece of the ledger, which takes the place of the older ones when it is durable. */
  private piece: LogRecord[] | undefined;
  private saving: { readonly state: State; readonly type: 'snapshot' | 'install' } | undefined;
  /** The numbers of records given to the disk, and of durable ones, since the start. */
  private written = 0;
  private durable = 0;
  private waiting: { readonly after: number; readonly effect: LogEffect }[] = [];
  private readonly trail: LogTrail = newLogTrail();
  readonly id: string;
  private readonly around: Surroundings;

  constructor(id: string, around: Surroundings) {
    this.id = id;
    this.around = around;
  }

  start(life: number): void {
    const { id, ledger: records, snapshot, trail } = this;
    const { options } = this.around;
    for (const step of swallowedActions(trail, records, id, options.cluster)) this.act(step);
    this.commands = [];
    const recovered = { snapshot, records, traced: trail.executed, tracedBase: trail.base };
    const { replica, start } = openReplica({ ...options, id, life }, recovered);
    this.replica = replica;
    this.apply(start);
  }

  take(input: LogInput): void {
    if (this.replica !== undefined) this.apply(this.replica.step(input));
  }

  private apply({ atOnce, records, afterSync }: LogStep): void {
    for (const effect of atOnce) this.happen(effect);
    this.ledger.push(...records);
    this.piece?.push(...records);
    this.written += records.length;
    for (const effect of afterSync) this.waiting.push({ after: this.written, effect });
    this.release();
  }

  private release(most = Infinity): void {
    for (let count = 0; count < most; count += 1) {
      const [next] = this.waiting;
      if (next === undefined || next.after > this.durable) return;
      this.waiting.shift();
      this.happen(next.effect);
    }
  }

  private happen(effect: LogEffect): void {
    switch (effect.type) {
      case 'action':
        return this.act(effect);
      case 'send':
        if (effect.to !== this.id) return this.around.send(this, effect);
        return this.take({ type: 'message', from: this.id, message: effect.message });
      case 'send-snapshot':
        return this.around.send(this, effect);
      case 'execute':
        if (effect.index !== this.commands.length + 1) throw new Error(`${this.id} leaves out commands`);
        this.commands.push(...effect.batch.commands.map((command) => new TextDecoder().decode(command)));
        return;
      case 'restore':
        this.commands = [...(this.snapshot?.commands ?? [])];
        if (effect.index !== this.commands.length) throw new Error(`${this.id} restores another state`);
        return;
      case 'answer':
        return this.around.answer(effect);
      case 'remind':
        this.isReminded = true;
        return;
      case 'end':
      case 'leader':
    }
  }

  private act({ action, params }: LogAction): void {
    const step = { action, params } as LogAction;
    followLogTrail(this.trail, step);
    this.around.act(step);
  }

  /** The program's state is written down. It counts after the next sync. */
  save(): void {
    if (this.replica === undefined) return;
    const { slot, index } = this.replica.status;
    if (slot <= (this.snapshot?.slot ?? 0) || this.saving !== undefined) return;
    this.saving = { type: 'snapshot', state: { slot, index, commands: [...this.commands] } };
  }

  /** The state of another node arrives. */
  receive(state: State): void {
    if (this.replica === undefined || this.saving !== undefined) return;
    if (state.slot > (this.snapshot?.slot ?? 0)) this.saving = { type: 'install', state };
  }

  sync(): void {
    this.durable = this.written;
    if (this.piece !== undefined) this.ledger = this.piece;
    this.piece = undefined;
    const { saving } = this;
    this.saving = undefined;
    if (saving !== undefined) this.snapshot = saving.state;
    this.release();
    if (saving === undefined || this.replica === undefined) return;
    const { type, state } = saving;
    this.take({ type, slot: state.slot, index: state.index });
    this.piece = [...this.replica.checkpoint()];
    this.written += this.piece.length;
  }

  /** Crashes at some point between a step and the end of its effects. */
  crash(chance: () => number): void {
    let lost = this.written - this.durable;
    if (this.piece === undefined) {
      const kept = Math.floor(chance() * (lost + 1));
      lost -= kept;
      this.durable += kept;
      this.ledger.length -= lost;
      this.release(Math.floor(chance() * (this.waiting.length + 1)));
    }
    this.replica = undefined;
    this.waiting = [];
    this.piece = undefined;
    this.saving = undefined;
    this.written = 0;
    this.durable = 0;
  }
}
