// The error messages for rejected commands must not change, because members compare checksums of command results.
// `protocol/rejection-text.ts` rewrites them for clients.

import { CommandRejectedError } from '../protocol/errors.js';
import type { CommandContext, ExtendedQueryContext, StateMachine } from '../state/application.js';
import { quotaPolicy, type WithQuota } from '../state/quota.js';
import type { Bytes, StoreCommand, StoreQuery, StoreReply, StoreResult, StoreSize } from './commands.js';
import type { CommandV2, QueryV2, ReplyV2, ResultV2 } from './commands-v2.js';
import { GuardedState } from './guarded-state.js';
import { historyBytes } from './history.js';
import { effectiveHistoryLimit, queryRetention } from './history-limit.js';
import { fromBinaryString } from './keys.js';
import { parseCommand, parseRange, type Request, usesV2Features } from './parse-command.js';
import {
  badRequest,
  type Fields,
  parseBoolean,
  parseLeaseId,
  parseObject,
  parseUnsigned,
} from './parse-fields.js';
import { createQuotaPolicy } from './quota.js';
import { checkReadable, checkRevision, createResultBudget, queryRange } from './range.js';
import { leaseNotFound, runOperation } from './run-operation.js';
import { settingsFromNotes } from './settings.js';
import { readSnapshot, takeSnapshot } from './snapshot.js';
import {
  addDetachedLease,
  compact,
  type DetachedLease,
  endLease,
  oldestWatchable,
  type State,
} from './state.js';
import { createWatchRegistry } from './watch/registry.js';

/**
 * Creates an empty key-value store with etcd's semantics. Pass it to `replicate`, or use it directly in a test.
 * `synod serve` runs it.
 */
export function store(): StateMachine<StoreCommand, StoreResult, StoreQuery, StoreReply> {
  return storeV2() as ReturnType<typeof store>;
}

/** A query that returns the `State` itself, for incremental reads. It is a symbol, so remote clients cannot send it. */
export const stateQuery: unique symbol = Symbol('state');

/** Like `store`, typed with the complete command set. */
export function storeV2(): StateMachine<CommandV2, ResultV2, QueryV2, ReplyV2> {
  const registry = createWatchRegistry();
  const guarded = new GuardedState(registry);
  const subscribe = (query: unknown, send: (event: StoreReply) => boolean, end?: () => void): (() => void) =>
    registry.subscribe(guarded.state, query, send, end);
  const machine: ReturnType<typeof storeV2> & WithQuota = {
    apply(command, context) {
      const { isOld: isLegacy = false } = context;
      return guarded.change((state) => {
        const request = parseCommand(command, state.settings, isLegacy);
        return runCommand(state, request, context, !isLegacy && 'large' in command && command.large === true);
      });
    },
    allowedWhenDiskFull,
    [quotaPolicy]: createQuotaPolicy(() => guarded.state),
    needsUpgrade: (command) => usesV2Features(command),
    query: (query: unknown, context) =>
      query === stateQuery
        ? (guarded.state as never)
        : runQuery(guarded.state, parseObject(query, 'The query'), context),
    subscribe,
    snapshot: () => takeSnapshot(guarded.state),
    async restore(chunks) {
      guarded.replace(await readSnapshot(chunks));
    },
    renumber(offset, cause) {
      const { state } = guarded;
      state.revision += offset;
      state.restoredAt = state.revision;
      // A forced recovery is replayed from the log, and must give the same state as in earlier versions, which compacted here.
      if (cause === 'force') compact(state, state.revision);
      // Notes (replicated metadata outside the key space) describe the members of the old cluster.
      state.notes.clear();
      state.settings = {};
    },
    ended: (session) => guarded.change((state) => endLease(state, session)),
  };
  return machine;
}

/**
 * Whether a command cannot grow the store. This does not validate the command; `apply` does.
 *
 * @param isLegacy behaves like earlier versions, which assume that an unknown command needs space
 */
function cannotGrowStore(command: Fields, isLegacy: boolean): boolean {
  const { type } = command;
  if (type === 'txn')
    return hasOnly(command, ['delete', 'range', ...(isLegacy ? [] : ['filtered-range', 'txn'])]);
  if (type === 'delete' || type === 'compact' || type === 'quota') return true;
  return !isLegacy && (type === 'renew' || type === 'revoke' || type === 'note');
}

/** Whether all operations of a transaction, including nested ones, have one of these types. */
function hasOnly({ success = [], failure = [] }: Fields, types: readonly unknown[]): boolean {
  const operations = [success, failure].flat() as readonly (Fields | null)[];
  return operations.every(
    (operation) =>
      types.includes(operation?.['type']) && (operation?.['type'] !== 'txn' || hasOnly(operation, types)),
  );
}

function runQuery(state: State, fields: Fields, context: ExtendedQueryContext | undefined): ReplyV2 {
  const { revision, keysByLease, detachedLeases } = state;
  const keysOf = (session: number): Bytes[] =>
    [...(keysByLease.get(session) ?? [])].sort().map(fromBinaryString);
  const remainingMs = ({ session, ttl }: DetachedLease): number => context?.timeToLive(session) ?? ttl;
  switch (fields['type']) {
    case 'range':
    case 'filtered-range': {
      const range = parseRange(fields);
      checkReadable(state, range.revision);
      return queryRange(state, range, createResultBudget());
    }
    case 'txn': {
      const request = parseCommand(fields, state.settings);
      if (request.type !== 'txn' || !hasOnly(fields, ['range', 'filtered-range', 'txn']))
        throw badRequest('A transaction in a query', 'must be read-only');
      return runOperation(state, request, createResultBudget(), () => false) as ReplyV2;
    }
    case 'lease':
      return { revision, keys: keysOf(parseUnsigned(fields, 'lease', '')) };
    case 'grant': {
      const lease = requireDetachedLease(state, parseLeaseId(fields, 'id', ''));
      const keys = parseBoolean(fields, 'keys', '') ? keysOf(lease.session) : [];
      return { revision, ttl: lease.ttl, left: remainingMs(lease), keys };
    }
    case 'grants': {
      const leases = Array.from(detachedLeases, ([id, lease]) => ({ id, ttlMs: remainingMs(lease) }));
      return { revision, grants: leases.sort((a, b) => a.ttlMs - b.ttlMs).map(({ id }) => id) };
    }
    case 'notes':
      return { revision, notes: [...state.notes] };
    case 'status':
      return sizeOfStore(state, context?.sessionBytes?.() ?? 0);
    case 'retention':
      return queryRetention(
        state,
        fields['keepBytes'] == null ? Infinity : parseUnsigned(fields, 'keepBytes', ''),
      );
    case 'watch':
      throw new CommandRejectedError(
        'bad-request',
        'a watch cannot be run as a query. Subscribe to it with subscribe().',
      );
    default:
      throw new CommandRejectedError('bad-request', 'unknown query type.');
  }
}

function sizeOfStore(state: State, sessionBytes: number): StoreSize {
  const { revision, bytes, quota, live } = state;
  const { quotaBytes: _quota, historyBytes: _history, ...settings } = state.settings;
  return {
    revision,
    compacted: oldestWatchable(state),
    bytes,
    quota,
    keys: live.size,
    ...(sessionBytes > 0 && { sessionBytes }),
    history: historyBytes(state.history),
    historyQuota: effectiveHistoryLimit(state),
    ...(Object.keys(settings).length > 0 && { settings }),
  };
}

function requireDetachedLease({ detachedLeases }: State, id: string): DetachedLease {
  const lease = detachedLeases.get(id);
  if (lease === undefined) throw leaseNotFound(id);
  return lease;
}

/** The maximum total length of all notes (metadata entries). They do not count against the quota. */
const maxNotesLength = 1_048_576;

/**
 * Executes a parsed command. A rejected command leaves the state unchanged.
 *
 * @throws CommandRejectedError, whose message must never change: a rejection is a command result, and members of
 * different versions compare their results
 */
function runCommand(
  state: State,
  request: Request,
  context: CommandContext,
  allowsLargeResponse: boolean,
): ResultV2 {
  const { index, isOpen, sessions } = context;
  switch (request.type) {
    case 'compact': {
      const { revision } = request;
      if (revision <= state.compacted)
        throw new CommandRejectedError('compacted', `the store has forgotten revision ${revision} already.`);
      checkRevision(state, revision);
      compact(state, revision);
      return { type: 'compact', revision: state.revision };
    }
    case 'quota':
      state.quota = request.bytes ?? state.quota;
      state.historyQuota = request.history ?? state.historyQuota;
      if (request.history !== undefined && request.mode !== 'managed')
        state.requestedHistory = request.mode ?? request.history;
      if (request.dropPrevious === true) {
        state.history.dropsPrevious = true;
        compact(state, state.compacted);
      }
      return { type: 'quota', revision: state.revision };
    case 'grant': {
      const { id, ttl } = request;
      if (state.detachedLeases.has(id))
        throw new CommandRejectedError('lease-exists', `there is a lease ${id} already.`);
      sessions?.open(ttl);
      addDetachedLease(state, id, { session: index, ttl });
      return { type: 'grant', revision: state.revision, ttl };
    }
    case 'renew': {
      const { session, ttl } = requireDetachedLease(state, request.id);
      sessions?.renew(session);
      return { type: 'renew', revision: state.revision, ttl };
    }
    case 'revoke': {
      const { session } = requireDetachedLease(state, request.id);
      sessions?.close(session);
      endLease(state, session);
      return { type: 'revoke', revision: state.revision };
    }
    case 'note': {
      const { name, text } = request;
      if (text === undefined) state.notes.delete(name);
      else if ([...state.notes, [name, text]].join().length <= maxNotesLength) state.notes.set(name, text);
      else
        throw new CommandRejectedError(
          'too-large',
          `all notes together may have ${maxNotesLength} characters.`,
        );
      state.settings = settingsFromNotes(state.notes);
      return { type: 'note', revision: state.revision };
    }
    default:
      return runOperation(state, request, createResultBudget(allowsLargeResponse), isOpen);
  }
}

function allowedWhenDiskFull(command: unknown, context?: CommandContext): boolean {
  return cannotGrowStore(parseObject(command, 'The command'), context?.isOld === true);
}
