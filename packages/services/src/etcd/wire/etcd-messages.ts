/**
 * The messages of etcd's protocol, version 3.6: the name and the type of each field. Fields have the numbers from 1 on in their
 * order, unless `numbers` says otherwise. Messages that have the same fields stand here once.
 */
const messages = {
  Empty: {},
  Header: { cluster_id: 'int', member_id: 'int', revision: 'int', raft_term: 'int' },
  Done: { header: 'Header' },
  KeyValue: {
    key: 'bytes',
    create_revision: 'int',
    mod_revision: 'int',
    version: 'int',
    value: 'bytes',
    lease: 'id',
  },

  RangeRequest: {
    key: 'bytes',
    range_end: 'bytes',
    limit: 'int',
    revision: 'int',
    sort_order: 'SortOrder',
    sort_target: 'SortTarget',
    serializable: 'bool',
    keys_only: 'bool',
    count_only: 'bool',
    min_mod_revision: 'int',
    max_mod_revision: 'int',
    min_create_revision: 'int',
    max_create_revision: 'int',
  },
  RangeResponse: { header: 'Header', kvs: 'KeyValue[]', more: 'bool', count: 'int' },
  PutRequest: {
    key: 'bytes',
    value: 'bytes',
    lease: 'id',
    prev_kv: 'bool',
    ignore_value: 'bool',
    ignore_lease: 'bool',
  },
  PutResponse: { header: 'Header', prev_kv: 'KeyValue' },
  DeleteRequest: { key: 'bytes', range_end: 'bytes', prev_kv: 'bool' },
  DeleteResponse: { header: 'Header', deleted: 'int', prev_kvs: 'KeyValue[]' },
  Compare: {
    result: 'CompareResult',
    target: 'CompareTarget',
    key: 'bytes',
    version: 'int',
    create_revision: 'int',
    mod_revision: 'int',
    value: 'bytes',
    lease: 'id',
    range_end: 'bytes',
  },
  RequestOp: {
    request_range: 'RangeRequest',
    request_put: 'PutRequest',
    request_delete_range: 'DeleteRequest',
    request_txn: 'TxnRequest',
  },
  ResponseOp: {
    response_range: 'RangeResponse',
    response_put: 'PutResponse',
    response_delete_range: 'DeleteResponse',
    response_txn: 'TxnResponse',
  },
  TxnRequest: { compare: 'Compare[]', success: 'RequestOp[]', failure: 'RequestOp[]' },
  TxnResponse: { header: 'Header', succeeded: 'bool', responses: 'ResponseOp[]' },
  AtRevision: { revision: 'int' },

  WatchRequest: { create_request: 'WatchCreate', cancel_request: 'WatchCancel', progress_request: 'Empty' },
  WatchCreate: {
    key: 'bytes',
    range_end: 'bytes',
    start_revision: 'int',
    progress_notify: 'bool',
    filters: 'Filter[]',
    prev_kv: 'bool',
    watch_id: 'id',
    fragment: 'bool',
  },
  WatchCancel: { watch_id: 'id' },
  WatchResponse: {
    header: 'Header',
    watch_id: 'id',
    created: 'bool',
    canceled: 'bool',
    compact_revision: 'int',
    cancel_reason: 'text',
    fragment: 'bool',
    events: 'Event[]',
  },
  Event: { type: 'EventType', kv: 'KeyValue', prev_kv: 'KeyValue' },

  GrantRequest: { TTL: 'int', ID: 'id' },
  Lease: { ID: 'id' },
  LeaseResponse: { header: 'Header', ID: 'id', TTL: 'int' },
  TimeToLiveRequest: { ID: 'id', keys: 'bool' },
  TimeToLiveResponse: { header: 'Header', ID: 'id', TTL: 'int', grantedTTL: 'int', keys: 'bytes[]' },
  LeasesResponse: { header: 'Header', leases: 'Lease[]' },

  LockRequest: { name: 'bytes', lease: 'id' },
  LockResponse: { header: 'Header', key: 'bytes' },
  UnlockRequest: { key: 'bytes' },
  LeaderKey: { name: 'bytes', key: 'bytes', rev: 'int', lease: 'id' },
  CampaignRequest: { name: 'bytes', lease: 'id', value: 'bytes' },
  CampaignResponse: { header: 'Header', leader: 'LeaderKey' },
  ProclaimRequest: { leader: 'LeaderKey', value: 'bytes' },
  ResignRequest: { leader: 'LeaderKey' },
  LeaderRequest: { name: 'bytes' },
  LeaderResponse: { header: 'Header', kv: 'KeyValue' },

  Member: { ID: 'int', name: 'text', peerURLs: 'text[]', clientURLs: 'text[]', isLearner: 'bool' },
  MemberId: { ID: 'int' },
  MemberListRequest: { linearizable: 'bool' },
  MembersResponse: { header: 'Header', members: 'Member[]' },
  MemberAddRequest: { peerURLs: 'text[]', isLearner: 'bool' },
  MemberAddResponse: { header: 'Header', member: 'Member', members: 'Member[]' },
  MemberUpdateRequest: { ID: 'int', peerURLs: 'text[]' },
  MoveLeaderRequest: { targetID: 'int' },

  AlarmRequest: { action: 'AlarmAction', memberID: 'int', alarm: 'AlarmType' },
  Alarm: { memberID: 'int', alarm: 'AlarmType' },
  AlarmResponse: { header: 'Header', alarms: 'Alarm[]' },
  HashResponse: { header: 'Header', hash: 'uint32', compact_revision: 'int', hash_revision: 'int' },
  SnapshotResponse: { header: 'Header', remaining_bytes: 'int', blob: 'bytes', version: 'text' },
  StatusResponse: {
    header: 'Header',
    version: 'text',
    dbSize: 'int',
    leader: 'int',
    raftIndex: 'int',
    raftTerm: 'int',
    raftAppliedIndex: 'int',
    errors: 'text[]',
    dbSizeInUse: 'int',
    isLearner: 'bool',
    storageVersion: 'text',
    dbSizeQuota: 'int',
    downgradeInfo: 'Empty',
  },
  AuthStatusResponse: { header: 'Header', enabled: 'bool', authRevision: 'int' },
  HealthResponse: { status: 'Serving' },
} as const;

const numbers: Readonly<Record<string, number>> = { 'Compare.range_end': 64, 'WatchResponse.events': 11 };

/** The values of each enumeration, from 0 on. */
const enumerations = {
  SortOrder: ['NONE', 'ASCEND', 'DESCEND'],
  SortTarget: ['KEY', 'VERSION', 'CREATE', 'MOD', 'VALUE'],
  CompareResult: ['EQUAL', 'GREATER', 'LESS', 'NOT_EQUAL'],
  CompareTarget: ['VERSION', 'CREATE', 'MOD', 'VALUE', 'LEASE'],
  Filter: ['NOPUT', 'NODELETE'],
  EventType: ['PUT', 'DELETE'],
  AlarmAction: ['GET', 'ACTIVATE', 'DEACTIVATE'],
  AlarmType: ['NONE', 'NOSPACE', 'CORRUPT'],
  Serving: ['UNKNOWN', 'SERVING', 'NOT_SERVING'],
} as const;

/** Both kinds of whole numbers have 64 bits. An `int` beyond 2 ** 53 becomes the nearest safe one; an `id` keeps all digits. */
interface Scalars {
  readonly bytes: Uint8Array;
  readonly text: string;
  readonly bool: boolean;
  readonly int: number;
  readonly uint32: number;
  readonly id: string;
}

type Messages = typeof messages;
type Enumerations = typeof enumerations;
export type MessageName = keyof Messages;

/** A value that an enumeration has no name for is undefined. */
type Plain<Type> = Type extends keyof Scalars
  ? Scalars[Type]
  : Enumerations[Type & keyof Enumerations][number] | undefined;

type Read<Type> = Type extends MessageName ? Incoming<Type> : Plain<Type>;
type Written<Type> = Type extends MessageName ? Outgoing<Type> : Plain<Type>;

/** A message as it was read. Each field is there: an absent one is empty, 0, false, or for a message undefined. */
export type Incoming<Name extends MessageName> = {
  readonly [Key in keyof Messages[Name]]: Messages[Name][Key] extends `${infer One}[]`
    ? readonly Read<One>[]
    : Read<Messages[Name][Key]> | (Messages[Name][Key] extends MessageName ? undefined : never);
};

export type Outgoing<Name extends MessageName> = {
  readonly [Key in keyof Messages[Name]]?:
    | (Messages[Name][Key] extends `${infer One}[]` ? readonly Written<One>[] : Written<Messages[Name][Key]>)
    | undefined;
};

export interface Field {
  readonly name: string;
  readonly number: number;
  readonly isList: boolean;
  readonly kind: keyof Scalars | 'enumeration' | 'message';
  /** The name of its message or enumeration. */
  readonly type: string;
  readonly names: readonly string[];
  /** The value that is not written. */
  readonly absent: unknown;
}

const absent = {
  bytes: Buffer.alloc(0),
  text: '',
  bool: false,
  int: 0,
  uint32: 0,
  id: '0',
} satisfies Scalars;

function fieldOf(message: string, [name, written]: readonly [string, string], at: number): Field {
  const type = written.replace('[]', '');
  const names: readonly string[] = type in enumerations ? enumerations[type as keyof Enumerations] : [];
  const kind = type in messages ? 'message' : names.length > 0 ? 'enumeration' : (type as keyof Scalars);
  const number = numbers[`${message}.${name}`] ?? at + 1;
  const none = kind === 'message' || kind === 'enumeration' ? names[0] : absent[kind];
  return { name, number, isList: type !== written, kind, type, names, absent: none };
}

const fields = new Map(
  Object.entries(messages).map(([message, all]) => [
    message,
    Object.entries<string>(all).map((field, at) => fieldOf(message, field, at)),
  ]),
);

export function fieldsIn(message: string): readonly Field[] {
  return fields.get(message) ?? [];
}

/** A message of which no field was read yet. */
export function emptyMessage(message: string): Record<string, unknown> {
  const made: Record<string, unknown> = {};
  for (const field of fieldsIn(message)) made[field.name] = field.isList ? [] : field.absent;
  return made;
}

/** Messages may be so deep in each other. The store refuses transactions long before that. */
export const deepest = 300;

/** Work that stops now and then, so that others have their turn. */
export type Steps<Result> = Generator<undefined, Result, undefined>;

/** The entries of a list that are written in one step. */
export const stepLength = 2000;
