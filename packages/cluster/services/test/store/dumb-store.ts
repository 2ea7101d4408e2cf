import type { KeyRange, KeyValue, RevisionBounds, StoreAnswer, StoreEvent } from '@synod/services';
import type {
  AnyRange,
  FullAnswer,
  FullCommand,
  FullComparison,
  FullOperation,
  FullTransaction,
} from '../../src/store/full-commands.js';

interface Change {
  readonly revision: number;
  readonly key: Uint8Array;
  /** Undefined for a deletion. */
  readonly value: Uint8Array | undefined;
  readonly lease: number;
  readonly leaseId?: string;
}

type Plain = Exclude<FullOperation, FullTransaction>;

/** A store that keeps a list of all changes, and goes through it for every question. It is slow, and easy to believe. */
export class DumbStore {
  readonly changes: Change[] = [];
  revision = 1;
  compacted = 0;
  quota = Number.POSITIVE_INFINITY;
  readonly open: ReadonlySet<number>;
  /** The sessions of the leases that were granted. */
  readonly grants: Map<string, number> = new Map();

  constructor(open: ReadonlySet<number>) {
    this.open = open;
  }

  /** A key as it was after a revision. */
  at(key: Uint8Array, revision: number): KeyValue | undefined {
    let found: KeyValue | undefined;
    for (const change of this.changes) {
      if (change.revision > revision || !equal(change.key, key)) continue;
      const { value, revision: modRevision, ...rest } = change;
      const createRevision = found?.createRevision ?? modRevision;
      const version = (found?.version ?? 0) + 1;
      found = value === undefined ? undefined : { ...rest, value, createRevision, modRevision, version };
    }
    return found;
  }

  all(range: KeyRange, revision: number): KeyValue[] {
    const keys: Uint8Array[] = [];
    for (const { key } of this.changes)
      if (isIn(key, range) && !keys.some((other) => equal(other, key))) keys.push(key);
    return keys
      .sort((one, other) => Buffer.compare(one, other))
      .flatMap((key) => this.at(key, revision) ?? []);
  }

  range(question: AnyRange & RevisionBounds, now: number): StoreAnswer {
    const { revision = 0, limit = 0, sort = 'key', descending = false, keysOnly, countOnly } = question;
    const within = this.all(question, revision === 0 ? now : revision);
    const count = within.length;
    const found = within.filter(
      ({ modRevision: mod, createRevision: create }) =>
        mod >= (question.minModRevision ?? 0) &&
        mod <= (question.maxModRevision || Infinity) &&
        create >= (question.minCreateRevision ?? 0) &&
        create <= (question.maxCreateRevision || Infinity),
    );
    const member = {
      key: 'key',
      value: 'value',
      version: 'version',
      create: 'createRevision',
      mod: 'modRevision',
    } as const;
    const order = (a: KeyValue, b: KeyValue): number => compare(a[member[sort]], b[member[sort]]);
    found.sort((a, b) => (descending ? order(b, a) : order(a, b)));
    const most = limit === 0 ? count : limit;
    const kvs = countOnly === true ? [] : found.slice(0, most);
    return {
      type: 'range',
      revision: now,
      kvs: keysOnly === true ? kvs.map((kv) => ({ ...kv, value: Buffer.alloc(0) })) : kvs,
      more: countOnly !== true && found.length > most,
      count,
    };
  }

  /** Answers a question, or returns the code of the refusal. */
  ask(question: AnyRange): unknown {
    const answer = this.run(question);
    if (typeof answer !== 'object') return answer;
    const { type: _, ...reply } = answer;
    return reply;
  }

  holds({ target, result, value, ...range }: FullComparison, revision: number): boolean {
    const found = this.all(range, revision);
    if (found.length === 0 && target === 'value') return false;
    const member = {
      value: 'value',
      version: 'version',
      create: 'createRevision',
      mod: 'modRevision',
      lease: 'lease',
    } as const;
    const actual =
      found.length === 0
        ? [0]
        : found.map((kv) =>
            typeof value === 'string' ? Number(kv.leaseId ?? kv.lease) : kv[member[target]],
          );
    return actual.every((one) => {
      const order = compare(one, typeof value === 'string' ? Number(value) : value);
      return { '=': order === 0, '!=': order !== 0, '<': order < 0, '>': order > 0 }[result];
    });
  }

  /** @param index the place of the command in the log @returns the answer, or the code of the refusal */
  apply(command: FullCommand, index: number): FullAnswer | string {
    const { revision, compacted } = this;
    switch (command.type) {
      case 'quota':
        this.quota = command.bytes ?? this.quota;
        return { type: 'quota', revision };
      case 'compact':
        if (command.revision <= compacted) return 'compacted';
        if (command.revision > revision) return 'future-revision';
        this.compacted = command.revision;
        return { type: 'compact', revision };
      case 'grant':
        if (this.grants.has(command.id)) return 'lease-exists';
        this.grants.set(command.id, index);
        return { type: 'grant', revision, ttl: command.ttl };
      case 'revoke':
        if (!this.grants.has(command.id)) return 'lease-not-found';
        this.end(this.grants.get(command.id) ?? 0);
        this.grants.delete(command.id);
        return { type: 'revoke', revision: this.revision };
      default:
        return runsOf(command as FullOperation).some(writesTwice)
          ? 'duplicate-key'
          : this.run(command as FullOperation);
    }
  }

  private run(outermost: FullOperation): StoreAnswer | string {
    const before = this.revision;
    const next = before + 1;
    const succeeds = ({ compare: all }: FullTransaction): boolean =>
      all.every((one) => this.holds(one, before));
    const partOf = (txn: FullTransaction) => (succeeds(txn) ? txn.success : (txn.failure ?? []));
    const plain = (one: FullOperation): Plain[] => (one.type === 'txn' ? partOf(one).flatMap(plain) : [one]);
    const take = (operation: FullOperation): StoreAnswer => {
      if (operation.type === 'txn') {
        const responses = partOf(operation).map(take);
        return { type: 'txn', revision: this.revision, succeeded: succeeds(operation), responses };
      }
      if (operation.type === 'put') {
        const prevKv = operation.prevKv === true ? this.at(operation.key, next) : undefined;
        this.changes.push({ revision: next, ...this.put(operation) });
        this.revision = next;
        return { type: 'put', revision: next, prevKv };
      }
      if (operation.type !== 'delete') return this.range(operation, this.revision);
      const prevKvs = this.all(operation, next);
      for (const { key } of prevKvs) this.changes.push({ revision: next, key, value: undefined, lease: 0 });
      if (prevKvs.length > 0) this.revision = next;
      const answer = { type: 'delete', revision: this.revision, deleted: prevKvs.length } as const;
      return operation.prevKv === true ? { ...answer, prevKvs } : answer;
    };
    return this.refusal(plain(outermost)) ?? take(outermost);
  }

  private put({
    key,
    value,
    lease = 0,
  }: Plain & { type: 'put' }): Pick<KeyValue, 'key' | 'value' | 'lease' | 'leaseId'> {
    const old = this.at(key, this.revision) as KeyValue;
    const session =
      typeof lease === 'number' ? lease : lease === 'keep' ? old.lease : (this.grants.get(lease) ?? -1);
    const [leaseId] = [...this.grants].find(([, own]) => own === session) ?? [];
    return { key, value: value === 'keep' ? old.value : value, lease: session, ...(leaseId && { leaseId }) };
  }

  private refusal(operations: readonly Plain[]): string | undefined {
    const size = (kv: Pick<KeyValue, 'key' | 'value'> | undefined): number =>
      kv === undefined ? 0 : kv.key.length + kv.value.length + 200;
    let growth = 0;
    for (const operation of operations) {
      if (operation.type === 'delete') continue;
      if (operation.type !== 'put') {
        const { revision = 0 } = operation;
        if (revision > this.revision) return 'future-revision';
        if (revision > 0 && revision < this.compacted) return 'compacted';
        continue;
      }
      const old = this.at(operation.key, this.revision);
      if (old === undefined && [operation.value, operation.lease].includes('keep')) return 'key-not-found';
      const put = this.put(operation);
      if (put.lease !== 0 && put.leaseId === undefined && !this.open.has(put.lease)) return 'lease-not-found';
      growth += size(put) - size(old);
    }
    const everything = this.all(all, this.revision).reduce((sum, kv) => sum + size(kv), 0);
    return growth > 0 && everything + growth > this.quota ? 'no-space' : undefined;
  }

  end(lease: number): void {
    const keys = this.all(all, this.revision).filter((kv) => kv.lease === lease);
    if (keys.length > 0) this.revision += 1;
    for (const { key } of keys)
      this.changes.push({ revision: this.revision, key, value: undefined, lease: 0 });
  }

  /** The events of one revision. */
  events(range: KeyRange, revision: number): StoreEvent[] {
    const changes = this.changes.filter((change) => change.revision === revision && isIn(change.key, range));
    return changes.map(({ key, value }) => {
      const gone = {
        key,
        value: Buffer.alloc(0),
        createRevision: 0,
        modRevision: revision,
        version: 0,
        lease: 0,
      };
      const prevKv = this.at(key, revision - 1);
      return { type: value === undefined ? 'delete' : 'put', kv: this.at(key, revision) ?? gone, prevKv };
    });
  }
}

const all: KeyRange = { key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0) };

/** All lists of plain operations that may run, whatever the conditions say. */
function runsOf(operation: FullOperation): Plain[][] {
  if (operation.type !== 'txn') return [[operation]];
  return [operation.success, operation.failure ?? []].flatMap((part) =>
    part.reduce<Plain[][]>(
      (runs, one) => runs.flatMap((run) => runsOf(one).map((rest) => run.concat(rest))),
      [[]],
    ),
  );
}

function writesTwice(operations: readonly Plain[]): boolean {
  const puts = operations.flatMap((operation) => (operation.type === 'put' ? [operation.key] : []));
  const deletions = operations.filter((operation) => operation.type === 'delete');
  return puts.some(
    (key, at) =>
      puts.some((other, place) => place < at && equal(key, other)) ||
      deletions.some((deletion) => isIn(key, deletion)),
  );
}

function isIn(key: Uint8Array, { key: first, rangeEnd = new Uint8Array() }: KeyRange): boolean {
  if (rangeEnd.length === 0) return equal(key, first);
  const isLast = rangeEnd.length === 1 && rangeEnd[0] === 0;
  return Buffer.compare(key, first) >= 0 && (isLast || Buffer.compare(key, rangeEnd) < 0);
}

function equal(a: Uint8Array, b: Uint8Array): boolean {
  return Buffer.compare(a, b) === 0;
}

function compare(a: Uint8Array | number, b: Uint8Array | number): number {
  return typeof a === 'number' ? a - (b as number) : Buffer.compare(a, b as Uint8Array);
}
