import type { Call, Listener } from './call.js';
import type { Incoming, MessageName, Outgoing } from './schema.js';

/** The unary methods. Each entry lists the service, the path on the JSON gateway, and the request and response types. */
export const unary = {
  Range: ['etcdserverpb.KV', 'kv/range', 'RangeRequest', 'RangeResponse'],
  Put: ['etcdserverpb.KV', 'kv/put', 'PutRequest', 'PutResponse'],
  DeleteRange: ['etcdserverpb.KV', 'kv/deleterange', 'DeleteRequest', 'DeleteResponse'],
  Txn: ['etcdserverpb.KV', 'kv/txn', 'TxnRequest', 'TxnResponse'],
  Compact: ['etcdserverpb.KV', 'kv/compaction', 'RevisionRequest', 'HeaderResponse'],
  LeaseGrant: ['etcdserverpb.Lease', 'lease/grant', 'GrantRequest', 'LeaseResponse'],
  LeaseRevoke: ['etcdserverpb.Lease', 'lease/revoke', 'Lease', 'HeaderResponse'],
  LeaseTimeToLive: ['etcdserverpb.Lease', 'lease/timetolive', 'TimeToLiveRequest', 'TimeToLiveResponse'],
  LeaseLeases: ['etcdserverpb.Lease', 'lease/leases', 'Empty', 'LeasesResponse'],
  Lock: ['v3lockpb.Lock', 'lock/lock', 'LockRequest', 'LockResponse'],
  Unlock: ['v3lockpb.Lock', 'lock/unlock', 'UnlockRequest', 'HeaderResponse'],
  Campaign: ['v3electionpb.Election', 'election/campaign', 'CampaignRequest', 'CampaignResponse'],
  Proclaim: ['v3electionpb.Election', 'election/proclaim', 'ProclaimRequest', 'HeaderResponse'],
  Leader: ['v3electionpb.Election', 'election/leader', 'LeaderRequest', 'LeaderResponse'],
  Resign: ['v3electionpb.Election', 'election/resign', 'ResignRequest', 'HeaderResponse'],
  MemberList: ['etcdserverpb.Cluster', 'cluster/member/list', 'MemberListRequest', 'MembersResponse'],
  MemberAdd: ['etcdserverpb.Cluster', 'cluster/member/add', 'MemberAddRequest', 'MemberAddResponse'],
  MemberRemove: ['etcdserverpb.Cluster', 'cluster/member/remove', 'MemberId', 'MembersResponse'],
  MemberUpdate: ['etcdserverpb.Cluster', 'cluster/member/update', 'MemberUpdateRequest', 'MembersResponse'],
  MemberPromote: ['etcdserverpb.Cluster', 'cluster/member/promote', 'MemberId', 'MembersResponse'],
  Alarm: ['etcdserverpb.Maintenance', 'maintenance/alarm', 'AlarmRequest', 'AlarmResponse'],
  Status: ['etcdserverpb.Maintenance', 'maintenance/status', 'Empty', 'StatusResponse'],
  Defragment: ['etcdserverpb.Maintenance', 'maintenance/defragment', 'Empty', 'HeaderResponse'],
  Hash: ['etcdserverpb.Maintenance', 'maintenance/hash', 'Empty', 'HashResponse'],
  HashKV: ['etcdserverpb.Maintenance', 'maintenance/hashkv', 'RevisionRequest', 'HashResponse'],
  MoveLeader: [
    'etcdserverpb.Maintenance',
    'maintenance/transfer-leadership',
    'MoveLeaderRequest',
    'HeaderResponse',
  ],
  Downgrade: ['etcdserverpb.Maintenance', 'maintenance/downgrade', 'Empty', 'HeaderResponse'],
  AuthStatus: ['etcdserverpb.Auth', 'auth/status', 'Empty', 'AuthStatusResponse'],
  Authenticate: ['etcdserverpb.Auth', 'auth/authenticate', 'AuthenticateRequest', 'AuthenticateResponse'],
  Check: ['grpc.health.v1.Health', '', 'HealthRequest', 'HealthResponse'],
} as const;

/** The streaming methods. An optional fifth element is the gRPC method name, if it differs from the key. */
const streams = {
  Watch: ['etcdserverpb.Watch', 'watch', 'WatchRequest', 'WatchResponse'],
  LeaseKeepAlive: ['etcdserverpb.Lease', 'lease/keepalive', 'Lease', 'LeaseResponse'],
  Observe: ['v3electionpb.Election', 'election/observe', 'LeaderRequest', 'LeaderResponse'],
  Snapshot: ['etcdserverpb.Maintenance', 'maintenance/snapshot', 'Empty', 'SnapshotResponse'],
  WatchHealth: ['grpc.health.v1.Health', '', 'HealthRequest', 'HealthResponse', 'Watch'],
} as const;

export type Unary = typeof unary;
type Streams = typeof streams;

/** The handlers of all methods. If one throws, its call ends with that error. */
export type Handlers = {
  readonly [Name in keyof Unary]: (
    request: Incoming<Unary[Name][2]>,
    call: Call,
  ) => Promise<Outgoing<Unary[Name][3]>>;
} & {
  readonly [Name in keyof Streams]: (
    call: Call<Outgoing<Streams[Name][3]>>,
  ) => Listener<Incoming<Streams[Name][2]>>;
};

export interface Method {
  readonly name: keyof Handlers;
  readonly request: MessageName;
  readonly response: MessageName;
  readonly isStream: boolean;
}

/** The methods by gRPC path, and by gateway path after `/v3/`. */
export const grpcMethods: Map<string, Method> = new Map();
export const gatewayMethods: Map<string, Method> = new Map();

for (const [name, [service, path, request, response, ...grpcName]] of Object.entries({
  ...unary,
  ...streams,
})) {
  const method = { name: name as keyof Handlers, request, response, isStream: name in streams };
  grpcMethods.set(`/${service}/${grpcName[0] ?? name}`, method);
  if (path !== '') gatewayMethods.set(path, method);
  // Earlier versions of etcd used these paths.
  if (path.startsWith('lease/')) gatewayMethods.set(`kv/${path}`, method);
}

/** Whether the client may send more than one request on a call. */
export function isClientStreaming({ name }: Method): boolean {
  return name === 'Watch' || name === 'LeaseKeepAlive';
}

/** Whether a call may stay open indefinitely. */
export function isOpenEnded({ name, isStream }: Method): boolean {
  return isStream || name === 'Lock' || name === 'Campaign';
}

/** The methods that a quarantined member still serves, because operators need them to diagnose and replace it. */
const diagnosticMethods: ReadonlySet<Method['name']> = new Set([
  'Alarm',
  'AuthStatus',
  'Authenticate',
  'Check',
  'Defragment',
  'Hash',
  'HashKV',
  'MemberList',
  'MoveLeader',
  'Status',
  'WatchHealth',
]);

export function isDiagnostic({ name }: Method): boolean {
  return diagnosticMethods.has(name);
}

/** Starts handling a call. */
export type StartHandler = (method: Method, call: Call) => Listener<object>;
