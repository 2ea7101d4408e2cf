import type { KeyRange, KeyValue, RevisionBounds, StoreEvent, StoreResult } from '@synod/services';
import type {
  AnyRange,
  CommandV2,
  ComparisonV2,
  OperationV2,
  ResultV2,
  TransactionV2,
} from '../../src/store/commands-v2.js';

interface Change {
  readonly revision: number;
  readonly key: Uint8Array;
  /** Undefined for a deletion. */
  readonly value: Uint8Array | undefined;
  readonly lease: number;
  readonly leaseId?: string;
}

type PlainOperation = Exclude<OperationV2, TransactionV2>;

/**
 * A reference model that keeps a list of all changes and scans it for every query. It is slow, but obviously correct.
 */
export class ReferenceStore {
  readonly changes: Change[] = [];
  revision = 1;
  compacted = 0;
  quota = Number.POSITIVE_INFINITY;
  readonly openSessions: ReadonlySet<number>;
  /** The session of each detached lease (one that outlives its client), by lease ID. */
  readonly detachedLeases: Map<string, number> = new Map();

  constructor(open: ReadonlySet<number>) {
    this.openSessions = open;
  }

  /** A key as of a revision. */
  at(key: Uint8Array, revision: number): KeyValue | undefined {
    let latest: KeyValue | undefined;
    for (const change of this.changes) {
      if (change.revision > revision || !equal(change.key, key)) continue;
      const { value, revision: modRevision, ...rest } = change;
      const createRevision = latest?.createRevision ?? modRevision;
      const version = (latest?.version ?? 0) + 1;
      latest = value === undefined ? undefined : { ...rest, value, createRevision, modRevision, version };
    }
    return latest;
  }

  keyValuesIn(range: KeyRange, revision: number): KeyValue[] {
    const keys: Uint8Array[] = [];
    for (const { key } of this.changes)
      if (isInRange(key, range) && !keys.some((other) => equal(other, key))) keys.push(key);
    return keys
      .sort((entry, other) => Buffer.compare(entry, other))
      .flatMap((key) => this.at(key, revision) ?? []);
  }

  range(query: AnyRange & RevisionBounds, now: number): StoreResult {
    const { revision = 0, limit = 0, sort = 'key', descending = false, keysOnly, countOnly } = query;
    const inRange = this.keyValuesIn(query, revision === 0 ? now : revision);
    const count = inRange.length;
    const filtered = inRange.filter(
      ({ modRevision: mod, createRevision: create }) =>
        mod >= (query.minModRevision ?? 0) &&
        mod <= (query.maxModRevision || Infinity) &&
        create >= (query.minCreateRevision ?? 0) &&
        create <= (query.maxCreateRevision || Infinity),
    );
    const fieldByName = {
      key: 'key',
      value: 'value',
      version: 'version',
      create: 'createRevision',
      mod: 'modRevision',
    } as const;
    const order = (a: KeyValue, b: KeyValue): number => compare(a[fieldByName[sort]], b[fieldByName[sort]]);
    filtered.sort((a, b) => (descending ? order(b, a) : order(a, b)));
    const maxItems = limit === 0 ? count : limit;
    const kvs = countOnly === true ? [] : filtered.slice(0, maxItems);
    return {
      type: 'range',
      revision: now,
      kvs: keysOnly === true ? kvs.map((kv) => ({ ...kv, value: Buffer.alloc(0) })) : kvs,
      more: countOnly !== true && filtered.length > maxItems,
      count,
    };
  }

  /** Runs a query, or returns the code of its rejection. */
  query(query: AnyRange): unknown {
    const result = this.run(query);
    if (typeof result !== 'object') return result;
    const { type: _, ...reply } = result;
    return reply;
  }

  holds({ target, result, value, ...range }: ComparisonV2, revision: number): boolean {
    const matches = this.keyValuesIn(range, revision);
    if (matches.length === 0 && target === 'value') return false;
    const fieldByName = {
      value: 'value',
      version: 'version',
      create: 'createRevision',
      mod: 'modRevision',
      lease: 'lease',
    } as const;
    const actual =
      matches.length === 0
        ? [0]
        : matches.map((kv) =>
            typeof value === 'string' ? Number(kv.leaseId ?? kv.lease) : kv[fieldByName[target]],
          );
    return actual.every((entry) => {
      const order = compare(entry, typeof value === 'string' ? Number(value) : value);
      return { '=': order === 0, '!=': order !== 0, '<': order < 0, '>': order > 0 }[result];
    });
  }

  /** @param index the log index of the command @returns the result, or the code of the rejection */
  apply(command: CommandV2, index: number): ResultV2 | string {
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
        if (this.detachedLeases.has(command.id)) return 'lease-exists';
        this.detachedLeases.set(command.id, index);
        return { type: 'grant', revision, ttl: command.ttl };
      case 'revoke':
        if (!this.detachedLeases.has(command.id)) return 'lease-not-found';
        this.endLease(this.detachedLeases.get(command.id) ?? 0);
        this.detachedLeases.delete(command.id);
        return { type: 'revoke', revision: this.revision };
      default:
        return executionPaths(command as OperationV2).some(writesTwice)
          ? 'duplicate-key'
          : this.run(command as OperationV2);
    }
  }

  private run(outermost: OperationV2): StoreResult | string {
    const before = this.revision;
    const next = before + 1;
    const succeeds = ({ compare: all }: TransactionV2): boolean =>
      all.every((entry) => this.holds(entry, before));
    const branchOf = (txn: TransactionV2) => (succeeds(txn) ? txn.success : (txn.failure ?? []));
    const flatten = (entry: OperationV2): PlainOperation[] =>
      entry.type === 'txn' ? branchOf(entry).flatMap(flatten) : [entry];
    const execute = (operation: OperationV2): StoreResult => {
      if (operation.type === 'txn') {
        const responses = branchOf(operation).map(execute);
        return { type: 'txn', revision: this.revision, succeeded: succeeds(operation), responses };
      }
      if (operation.type === 'put') {
        const prevKv = operation.prevKv === true ? this.at(operation.key, next) : undefined;
        this.changes.push({ revision: next, ...this.resolvePut(operation) });
        this.revision = next;
        return { type: 'put', revision: next, prevKv };
      }
      if (operation.type !== 'delete') return this.range(operation, this.revision);
      const prevKvs = this.keyValuesIn(operation, next);
      for (const { key } of prevKvs) this.changes.push({ revision: next, key, value: undefined, lease: 0 });
      if (prevKvs.length > 0) this.revision = next;
      const result = { type: 'delete', revision: this.revision, deleted: prevKvs.length } as const;
      return operation.prevKv === true ? { ...result, prevKvs } : result;
    };
    return this.rejection(flatten(outermost)) ?? execute(outermost);
  }

  private resolvePut({
    key,
    value,
    lease = 0,
  }: PlainOperation & { type: 'put' }): Pick<KeyValue, 'key' | 'value' | 'lease' | 'leaseId'> {
    const old = this.at(key, this.revision) as KeyValue;
    const session =
      typeof lease === 'number'
        ? lease
        : lease === 'keep'
          ? old.lease
          : (this.detachedLeases.get(lease) ?? -1);
    const [leaseId] = [...this.detachedLeases].find(([, granted]) => granted === session) ?? [];
    return { key, value: value === 'keep' ? old.value : value, lease: session, ...(leaseId && { leaseId }) };
  }

  private rejection(operations: readonly PlainOperation[]): string | undefined {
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
      const put = this.resolvePut(operation);
      if (put.lease !== 0 && put.leaseId === undefined && !this.openSessions.has(put.lease))
        return 'lease-not-found';
      growth += size(put) - size(old);
    }
    const totalBytes = this.keyValuesIn(allKeys, this.revision).reduce((sum, kv) => sum + size(kv), 0);
    return growth > 0 && totalBytes + growth > this.quota ? 'no-space' : undefined;
  }

  endLease(lease: number): void {
    const keys = this.keyValuesIn(allKeys, this.revision).filter((kv) => kv.lease === lease);
    if (keys.length > 0) this.revision += 1;
    for (const { key } of keys)
      this.changes.push({ revision: this.revision, key, value: undefined, lease: 0 });
  }

  /** The events of one revision. */
  events(range: KeyRange, revision: number): StoreEvent[] {
    const changes = this.changes.filter(
      (change) => change.revision === revision && isInRange(change.key, range),
    );
    return changes.map(({ key, value }) => {
      const tombstone = {
        key,
        value: Buffer.alloc(0),
        createRevision: 0,
        modRevision: revision,
        version: 0,
        lease: 0,
      };
      const prevKv = this.at(key, revision - 1);
      return {
        type: value === undefined ? 'delete' : 'put',
        kv: this.at(key, revision) ?? tombstone,
        prevKv,
      };
    });
  }
}

const allKeys: KeyRange = { key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0) };

/** All sequences of plain operations that could run, for any outcome of the comparisons. */
function executionPaths(operation: OperationV2): PlainOperation[][] {
  if (operation.type !== 'txn') return [[operation]];
  return [operation.success, operation.failure ?? []].flatMap((part) =>
    part.reduce<PlainOperation[][]>(
      (runs, entry) => runs.flatMap((run) => executionPaths(entry).map((rest) => run.concat(rest))),
      [[]],
    ),
  );
}

function writesTwice(operations: readonly PlainOperation[]): boolean {
  const puts = operations.flatMap((operation) => (operation.type === 'put' ? [operation.key] : []));
  const deletions = operations.filter((operation) => operation.type === 'delete');
  return puts.some(
    (key, i) =>
      puts.some((other, j) => j < i && equal(key, other)) ||
      deletions.some((deletion) => isInRange(key, deletion)),
  );
}

function isInRange(key: Uint8Array, { key: first, rangeEnd = new Uint8Array() }: KeyRange): boolean {
  if (rangeEnd.length === 0) return equal(key, first);
  const isOpenEnded = rangeEnd.length === 1 && rangeEnd[0] === 0;
  return Buffer.compare(key, first) >= 0 && (isOpenEnded || Buffer.compare(key, rangeEnd) < 0);
}

function equal(a: Uint8Array, b: Uint8Array): boolean {
  return Buffer.compare(a, b) === 0;
}

function compare(a: Uint8Array | number, b: Uint8Array | number): number {
  return typeof a === 'number' ? a - (b as number) : Buffer.compare(a, b as Uint8Array);
}
