import {
  createTraceSummary,
  type LogAction,
  type LogEffect,
  type LogInput,
  type LogRecord,
  type LogStep,
  openReplica,
  type Replica,
  type ReplicaOptions,
  type ReplicaTraceSummary,
  untracedActions,
  updateTraceSummary,
} from '@synod/replica';

/** A snapshot: the commands of all slots up to `slot`. */
export interface Snapshot {
  readonly slot: number;
  readonly index: number;
  readonly commands: readonly string[];
}

/** The host's connection to the simulation. */
export interface Environment {
  readonly options: Omit<ReplicaOptions, 'id' | 'life'>;
  trace(action: LogAction): void;
  send(from: Host, effect: LogEffect & { readonly type: 'send' | 'send-snapshot' }): void;
  respond(effect: LogEffect & { readonly type: 'answer' }): void;
}

/** A process and its disk, which may lose any write since the last sync. */
export class Host {
  replica: Replica | undefined;
  snapshot: Snapshot | undefined;
  /** Whether the member has armed its slow-peer timer. */
  isTimerArmed = false;
  /** The application state: the commands applied so far. */
  commands: string[] = [];
  private wal: LogRecord[] = [];
  /** A new WAL segment, which replaces the older ones once it is durable. */
  private segment: LogRecord[] | undefined;
  private saving: { readonly state: Snapshot; readonly type: 'snapshot' | 'install' } | undefined;
  /** The number of records written since startup, and how many of them are durable. */
  private written = 0;
  private durable = 0;
  private waiting: { readonly requiredRecords: number; readonly effect: LogEffect }[] = [];
  private readonly summary: ReplicaTraceSummary = createTraceSummary();
  readonly id: string;
  private readonly environment: Environment;

  constructor(id: string, environment: Environment) {
    this.id = id;
    this.environment = environment;
  }

  start(incarnation: number): void {
    const { id, wal: records, snapshot, summary } = this;
    const { options } = this.environment;
    for (const step of untracedActions(summary, records, id, options.cluster)) this.trace(step);
    this.commands = [];
    const recovered = { snapshot, records, traced: summary.executed, tracedBase: summary.base };
    const { replica, start } = openReplica({ ...options, id, life: incarnation }, recovered);
    this.replica = replica;
    this.apply(start);
  }

  step(input: LogInput): void {
    if (this.replica !== undefined) this.apply(this.replica.step(input));
  }

  private apply({ atOnce, records, afterSync }: LogStep): void {
    for (const effect of atOnce) this.runEffect(effect);
    this.wal.push(...records);
    this.segment?.push(...records);
    this.written += records.length;
    for (const effect of afterSync) this.waiting.push({ requiredRecords: this.written, effect });
    this.release();
  }

  private release(max = Infinity): void {
    for (let count = 0; count < max; count += 1) {
      const [next] = this.waiting;
      if (next === undefined || next.requiredRecords > this.durable) return;
      this.waiting.shift();
      this.runEffect(next.effect);
    }
  }

  private runEffect(effect: LogEffect): void {
    switch (effect.type) {
      case 'action':
        return this.trace(effect);
      case 'send':
        if (effect.to !== this.id) return this.environment.send(this, effect);
        return this.step({ type: 'message', from: this.id, message: effect.message });
      case 'send-snapshot':
        return this.environment.send(this, effect);
      case 'execute':
        if (effect.index !== this.commands.length + 1) throw new Error(`${this.id} skipped commands`);
        this.commands.push(...effect.batch.commands.map((command) => new TextDecoder().decode(command)));
        return;
      case 'restore':
        this.commands = [...(this.snapshot?.commands ?? [])];
        if (effect.index !== this.commands.length) throw new Error(`${this.id} restored a different state`);
        return;
      case 'answer':
        return this.environment.respond(effect);
      case 'remind':
        this.isTimerArmed = true;
        return;
      case 'end':
      case 'leader':
    }
  }

  private trace({ action, params }: LogAction): void {
    const step = { action, params } as LogAction;
    updateTraceSummary(this.summary, step);
    this.environment.trace(step);
  }

  /** Takes a snapshot, which becomes durable at the next sync. */
  takeSnapshot(): void {
    if (this.replica === undefined) return;
    const { slot, index } = this.replica.status;
    if (slot <= (this.snapshot?.slot ?? 0) || this.saving !== undefined) return;
    this.saving = { type: 'snapshot', state: { slot, index, commands: [...this.commands] } };
  }

  /** Receives another member's snapshot. */
  receive(state: Snapshot): void {
    if (this.replica === undefined || this.saving !== undefined) return;
    if (state.slot > (this.snapshot?.slot ?? 0)) this.saving = { type: 'install', state };
  }

  sync(): void {
    this.durable = this.written;
    if (this.segment !== undefined) this.wal = this.segment;
    this.segment = undefined;
    const { saving } = this;
    this.saving = undefined;
    if (saving !== undefined) this.snapshot = saving.state;
    this.release();
    if (saving === undefined || this.replica === undefined) return;
    const { type, state } = saving;
    this.step({ type, slot: state.slot, index: state.index });
    this.segment = [...this.replica.checkpoint()];
    this.written += this.segment.length;
  }

  /** Crashes at a random point between a step and the last of its effects. */
  crash(random: () => number): void {
    let lost = this.written - this.durable;
    if (this.segment === undefined) {
      const survived = Math.floor(random() * (lost + 1));
      lost -= survived;
      this.durable += survived;
      this.wal.length -= lost;
      this.release(Math.floor(random() * (this.waiting.length + 1)));
    }
    this.replica = undefined;
    this.waiting = [];
    this.segment = undefined;
    this.saving = undefined;
    this.written = 0;
    this.durable = 0;
  }
}
