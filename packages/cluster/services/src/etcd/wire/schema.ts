/**
 * The proto3 schema of etcd's API, version 3.6. A field is `name: [number, type]`; `[]` marks a repeated field, and `oneof` marks the
 * members of the message's oneof. Messages that have the same fields share an entry. Both the protobufjs types and the TypeScript
 * types are derived from this table.
 */
export const messages = {
  Empty: {},
  Header: {
    cluster_id: [1, 'uint64'],
    member_id: [2, 'uint64'],
    revision: [3, 'int64'],
    raft_term: [4, 'uint64'],
  },
  HeaderResponse: { header: [1, 'Header'] },
  KeyValue: {
    key: [1, 'bytes'],
    create_revision: [2, 'int64'],
    mod_revision: [3, 'int64'],
    version: [4, 'int64'],
    value: [5, 'bytes'],
    lease: [6, 'int64String'],
  },

  RangeRequest: {
    key: [1, 'bytes'],
    range_end: [2, 'bytes'],
    limit: [3, 'int64'],
    revision: [4, 'int64'],
    sort_order: [5, 'SortOrder'],
    sort_target: [6, 'SortTarget'],
    serializable: [7, 'bool'],
    keys_only: [8, 'bool'],
    count_only: [9, 'bool'],
    min_mod_revision: [10, 'int64'],
    max_mod_revision: [11, 'int64'],
    min_create_revision: [12, 'int64'],
    max_create_revision: [13, 'int64'],
  },
  RangeResponse: { header: [1, 'Header'], kvs: [2, 'KeyValue[]'], more: [3, 'bool'], count: [4, 'int64'] },
  PutRequest: {
    key: [1, 'bytes'],
    value: [2, 'bytes'],
    lease: [3, 'int64String'],
    prev_kv: [4, 'bool'],
    ignore_value: [5, 'bool'],
    ignore_lease: [6, 'bool'],
  },
  PutResponse: { header: [1, 'Header'], prev_kv: [2, 'KeyValue'] },
  DeleteRequest: { key: [1, 'bytes'], range_end: [2, 'bytes'], prev_kv: [3, 'bool'] },
  DeleteResponse: { header: [1, 'Header'], deleted: [2, 'int64'], prev_kvs: [3, 'KeyValue[]'] },
  Compare: {
    result: [1, 'CompareResult'],
    target: [2, 'CompareTarget'],
    key: [3, 'bytes'],
    version: [4, 'int64', 'oneof'],
    create_revision: [5, 'int64', 'oneof'],
    mod_revision: [6, 'int64', 'oneof'],
    value: [7, 'bytes', 'oneof'],
    lease: [8, 'int64String', 'oneof'],
    range_end: [64, 'bytes'],
  },
  RequestOp: {
    request_range: [1, 'RangeRequest', 'oneof'],
    request_put: [2, 'PutRequest', 'oneof'],
    request_delete_range: [3, 'DeleteRequest', 'oneof'],
    request_txn: [4, 'TxnRequest', 'oneof'],
  },
  ResponseOp: {
    response_range: [1, 'RangeResponse', 'oneof'],
    response_put: [2, 'PutResponse', 'oneof'],
    response_delete_range: [3, 'DeleteResponse', 'oneof'],
    response_txn: [4, 'TxnResponse', 'oneof'],
  },
  TxnRequest: { compare: [1, 'Compare[]'], success: [2, 'RequestOp[]'], failure: [3, 'RequestOp[]'] },
  TxnResponse: { header: [1, 'Header'], succeeded: [2, 'bool'], responses: [3, 'ResponseOp[]'] },
  RevisionRequest: { revision: [1, 'int64'] },

  WatchRequest: {
    create_request: [1, 'WatchCreate', 'oneof'],
    cancel_request: [2, 'WatchCancel', 'oneof'],
    progress_request: [3, 'Empty', 'oneof'],
  },
  WatchCreate: {
    key: [1, 'bytes'],
    range_end: [2, 'bytes'],
    start_revision: [3, 'int64'],
    progress_notify: [4, 'bool'],
    filters: [5, 'Filter[]'],
    prev_kv: [6, 'bool'],
    watch_id: [7, 'int64String'],
    fragment: [8, 'bool'],
  },
  WatchCancel: { watch_id: [1, 'int64String'] },
  WatchResponse: {
    header: [1, 'Header'],
    watch_id: [2, 'int64String'],
    created: [3, 'bool'],
    canceled: [4, 'bool'],
    compact_revision: [5, 'int64'],
    cancel_reason: [6, 'string'],
    fragment: [7, 'bool'],
    events: [11, 'Event[]'],
  },
  Event: { type: [1, 'EventType'], kv: [2, 'KeyValue'], prev_kv: [3, 'KeyValue'] },

  GrantRequest: { TTL: [1, 'int64'], ID: [2, 'int64String'] },
  Lease: { ID: [1, 'int64String'] },
  LeaseResponse: { header: [1, 'Header'], ID: [2, 'int64String'], TTL: [3, 'int64'] },
  TimeToLiveRequest: { ID: [1, 'int64String'], keys: [2, 'bool'] },
  TimeToLiveResponse: {
    header: [1, 'Header'],
    ID: [2, 'int64String'],
    TTL: [3, 'int64'],
    grantedTTL: [4, 'int64'],
    keys: [5, 'bytes[]'],
  },
  LeasesResponse: { header: [1, 'Header'], leases: [2, 'Lease[]'] },

  LockRequest: { name: [1, 'bytes'], lease: [2, 'int64String'] },
  LockResponse: { header: [1, 'Header'], key: [2, 'bytes'] },
  UnlockRequest: { key: [1, 'bytes'] },
  LeaderKey: { name: [1, 'bytes'], key: [2, 'bytes'], rev: [3, 'int64'], lease: [4, 'int64String'] },
  CampaignRequest: { name: [1, 'bytes'], lease: [2, 'int64String'], value: [3, 'bytes'] },
  CampaignResponse: { header: [1, 'Header'], leader: [2, 'LeaderKey'] },
  ProclaimRequest: { leader: [1, 'LeaderKey'], value: [2, 'bytes'] },
  ResignRequest: { leader: [1, 'LeaderKey'] },
  LeaderRequest: { name: [1, 'bytes'] },
  LeaderResponse: { header: [1, 'Header'], kv: [2, 'KeyValue'] },

  Member: {
    ID: [1, 'uint64'],
    name: [2, 'string'],
    peerURLs: [3, 'string[]'],
    clientURLs: [4, 'string[]'],
    isLearner: [5, 'bool'],
  },
  MemberId: { ID: [1, 'uint64'] },
  MemberListRequest: { linearizable: [1, 'bool'] },
  MembersResponse: { header: [1, 'Header'], members: [2, 'Member[]'] },
  MemberAddRequest: { peerURLs: [1, 'string[]'], isLearner: [2, 'bool'] },
  MemberAddResponse: { header: [1, 'Header'], member: [2, 'Member'], members: [3, 'Member[]'] },
  MemberUpdateRequest: { ID: [1, 'uint64'], peerURLs: [2, 'string[]'] },
  MoveLeaderRequest: { targetID: [1, 'uint64'] },

  AlarmRequest: { action: [1, 'AlarmAction'], memberID: [2, 'uint64String'], alarm: [3, 'AlarmType'] },
  Alarm: { memberID: [1, 'uint64String'], alarm: [2, 'AlarmType'] },
  AlarmResponse: { header: [1, 'Header'], alarms: [2, 'Alarm[]'] },
  HashResponse: {
    header: [1, 'Header'],
    hash: [2, 'uint32'],
    compact_revision: [3, 'int64'],
    hash_revision: [4, 'int64'],
  },
  SnapshotResponse: {
    header: [1, 'Header'],
    remaining_bytes: [2, 'uint64'],
    blob: [3, 'bytes'],
    version: [4, 'string'],
  },
  StatusResponse: {
    header: [1, 'Header'],
    version: [2, 'string'],
    dbSize: [3, 'int64'],
    leader: [4, 'uint64'],
    raftIndex: [5, 'uint64'],
    raftTerm: [6, 'uint64'],
    raftAppliedIndex: [7, 'uint64'],
    errors: [8, 'string[]'],
    dbSizeInUse: [9, 'int64'],
    isLearner: [10, 'bool'],
    storageVersion: [11, 'string'],
    dbSizeQuota: [12, 'int64'],
    downgradeInfo: [13, 'Empty'],
  },
  AuthenticateRequest: { name: [1, 'string'], password: [2, 'string'] },
  AuthenticateResponse: { header: [1, 'Header'], token: [2, 'string'] },
  AuthStatusResponse: { header: [1, 'Header'], enabled: [2, 'bool'], authRevision: [3, 'uint64'] },
  HealthRequest: { service: [1, 'string'] },
  HealthResponse: { status: [1, 'Serving'] },
} as const;

/** The value names of each enum, numbered from 0. */
export const enumerations = {
  SortOrder: ['NONE', 'ASCEND', 'DESCEND'],
  SortTarget: ['KEY', 'VERSION', 'CREATE', 'MOD', 'VALUE'],
  CompareResult: ['EQUAL', 'GREATER', 'LESS', 'NOT_EQUAL'],
  CompareTarget: ['VERSION', 'CREATE', 'MOD', 'VALUE', 'LEASE'],
  Filter: ['NOPUT', 'NODELETE'],
  EventType: ['PUT', 'DELETE'],
  AlarmAction: ['GET', 'ACTIVATE', 'DEACTIVATE'],
  AlarmType: ['NONE', 'NOSPACE', 'CORRUPT'],
  Serving: ['UNKNOWN', 'SERVING', 'NOT_SERVING', 'SERVICE_UNKNOWN'],
} as const;

/**
 * The JavaScript type of each scalar. `int64` and `uint64` are for values that are only compared with the store's own revisions,
 * counts and member IDs, so clamping them to the largest safe integer changes no result. Values that a client chooses
 * and gets back, such as lease IDs, keep all 64 bits as decimal strings.
 */
export interface Scalars {
  readonly bytes: Uint8Array;
  readonly string: string;
  readonly bool: boolean;
  readonly uint32: number;
  readonly int64: number;
  readonly uint64: number;
  readonly int64String: string;
  readonly uint64String: string;
}

export type FieldDefinition = readonly [number: number, type: string, oneof?: 'oneof'];

type Messages = typeof messages;
type Enumerations = typeof enumerations;
export type MessageName = keyof Messages;

type TypeOf<Field> = Field extends FieldDefinition ? Field[1] : never;

/** The JavaScript type of a scalar or an enum. An unknown enum number decodes to undefined. */
type ScalarOrEnum<Type> = Type extends keyof Scalars
  ? Scalars[Type]
  : Enumerations[Type & keyof Enumerations][number] | undefined;

type Decoded<Type> = Type extends MessageName ? Incoming<Type> : ScalarOrEnum<Type>;
type Encodable<Type> = Type extends MessageName ? Outgoing<Type> : ScalarOrEnum<Type>;

/** A decoded message. An absent field has its default value, which for a message is undefined. */
export type Incoming<Name extends MessageName> = {
  readonly [Key in keyof Messages[Name]]: TypeOf<Messages[Name][Key]> extends `${infer Element}[]`
    ? readonly Decoded<Element>[]
    :
        | Decoded<TypeOf<Messages[Name][Key]>>
        | (TypeOf<Messages[Name][Key]> extends MessageName ? undefined : never);
};

/** A repeated field whose elements are created during encoding. The list is iterated more than once, and must not change. */
export interface LazyList<Element> extends Iterable<Element> {
  readonly length: number;
}

export type Outgoing<Name extends MessageName> = {
  readonly [Key in keyof Messages[Name]]?:
    | (TypeOf<Messages[Name][Key]> extends `${infer Element}[]`
        ? readonly Encodable<Element>[] | LazyList<Encodable<Element>>
        : Encodable<TypeOf<Messages[Name][Key]>>)
    | undefined;
};
