import { Refusal } from '../service-errors.js';
import type { Application, CommandContext, QuestionContext } from '../state/application.js';
import { answerRange, checkReadable, checkRevision, roomFor } from './answer-range.js';
import type { Bytes, StoreAnswer, StoreCommand, StoreQuestion, StoreReply, StoreSize } from './commands.js';
import type { FullAnswer, FullCommand, FullQuestion, FullReply } from './full-commands.js';
import { effectiveHistoryLimit, retentionOf } from './history-limit.js';
import { isLater, type Request, readCommand, readRange } from './read-command.js';
import { bad, type Fields, fieldsOf, flag, leaseId, whole } from './request-fields.js';
import { noLease, runOperation } from './run-operation.js';
import { bytesOf } from './store-bytes.js';
import { firstNeeded, freeForgotten, historyBytes } from './store-history.js';
import { hasGatedSettings, settingsIn } from './store-settings.js';
import { readSnapshot, snapshotOf } from './store-snapshot.js';
import { addGrant, compact, endLease, type Grant, oldestWatchable, State, tidy } from './store-state.js';
import { watchers } from './watchers.js';

/**
 * Makes an empty key-value store, with etcd's meaning of everything: for `replicate`, or alone in a test. `synod serve`
 * runs it.
 */
export function store(): Application<StoreCommand, StoreAnswer, StoreQuestion, StoreReply> {
  return fullStore() as ReturnType<typeof store>;
}

/** Asks for the `State` itself, to read it in steps. A symbol cannot arrive over the network. */
export const stateQuestion: unique symbol = Symbol('state');

/** The number of compacted changes whose memory is freed in one turn of the event loop. */
const freedPerTurn = 2000;

/**
 * The same, with the types of all that it takes.
 *
 * @param onFormatChange called when a command makes the state unreadable for earlier versions
 */
export function fullStore(
  onFormatChange?: () => void,
): Application<FullCommand, FullAnswer, FullQuestion, FullReply> {
  let state = new State();
  const watching = watchers();
  let freeing: NodeJS.Immediate | undefined;
  // Commands free too little after a large compaction, and an idle store has none.
  const freeLater = (): void => {
    if (freeing !== undefined || state.history.freed >= firstNeeded(state.history)) return;
    freeing = setImmediate(() => {
      freeing = undefined;
      freeForgotten(state.history, state.gone, freedPerTurn);
      freeLater();
    });
  };
  const changed = (before: number): void => {
    watching.tell(state, state.revision > before);
    tidy(state);
    freeLater();
  };
  return {
    apply(command, context) {
      const { revision, settings } = state;
      const { isOld = false } = context;
      const request = readCommand(command, settings, isOld);
      const answer = runCommand(
        state,
        request,
        context,
        !isOld && 'large' in command && command.large === true,
      );
      changed(revision);
      if (state.settings !== settings && hasGatedSettings(state.settings) && !hasGatedSettings(settings))
        onFormatChange?.();
      return answer;
    },
    needsNoRoom: (command, context) => needsNoRoom(fieldsOf(command, 'The command'), context?.isOld === true),
    needsUpgrade: (command) => isLater(command),
    query: (question: unknown, context) =>
      question === stateQuestion
        ? (state as never)
        : answerQuestion(state, fieldsOf(question, 'The question'), context),
    follow: (question, send, end) => watching.follow(state, question, send, end),
    snapshot: () => snapshotOf(state),
    async restore(chunks) {
      state = await readSnapshot(chunks);
      watching.clear();
    },
    renumber(by, cause) {
      state.revision += by;
      state.restoredAt = state.revision;
      // A forced restart is replayed from the log, and must give the same state as in earlier versions, which compacted here.
      if (cause === 'force') compact(state, state.revision);
      // They speak of the members of the old cluster.
      state.notes.clear();
      state.settings = {};
    },
    ended(session) {
      const { revision } = state;
      endLease(state, session);
      changed(revision);
    },
  };
}

/**
 * Whether a command only forgets things, or keeps them. It may be wrong in other ways: `apply` says so.
 *
 * @param isOld earlier versions take a type that they don't know for one that needs room
 */
function needsNoRoom(command: Fields, isOld: boolean): boolean {
  const { type } = command;
  if (type === 'txn')
    return hasOnly(command, ['delete', 'range', ...(isOld ? [] : ['filtered-range', 'txn'])]);
  if (type === 'delete' || type === 'compact' || type === 'quota') return true;
  return !isOld && (type === 'renew' || type === 'revoke' || type === 'note');
}

/** Whether all operations of a transaction, and of those within it, are of these types. */
function hasOnly({ success = [], failure = [] }: Fields, types: readonly unknown[]): boolean {
  const operations = [success, failure].flat() as readonly (Fields | null)[];
  return operations.every(
    (one) => types.includes(one?.['type']) && (one?.['type'] !== 'txn' || hasOnly(one, types)),
  );
}

function answerQuestion(state: State, fields: Fields, context: QuestionContext | undefined): FullReply {
  const { revision, leases, grants } = state;
  const keysOf = (session: number): Bytes[] => [...(leases.get(session) ?? [])].sort().map(bytesOf);
  const leftOf = ({ session, ttl }: Grant): number => context?.timeToLive(session) ?? ttl;
  switch (fields['type']) {
    case 'range':
    case 'filtered-range': {
      const range = readRange(fields);
      checkReadable(state, range.revision);
      return answerRange(state, range, roomFor());
    }
    case 'txn': {
      const request = readCommand(fields, state.settings);
      if (request.type !== 'txn' || !hasOnly(fields, ['range', 'filtered-range', 'txn']))
        throw bad('A transaction that writes', 'is no question');
      return runOperation(state, request, roomFor(), () => false) as FullReply;
    }
    case 'lease':
      return { revision, keys: keysOf(whole(fields, 'lease', '')) };
    case 'grant': {
      const grant = grantOf(state, leaseId(fields, 'id', ''));
      const keys = flag(fields, 'keys', '') ? keysOf(grant.session) : [];
      return { revision, ttl: grant.ttl, left: leftOf(grant), keys };
    }
    case 'grants': {
      const all = Array.from(grants, ([id, grant]) => ({ id, left: leftOf(grant) }));
      return { revision, grants: all.sort((one, other) => one.left - other.left).map(({ id }) => id) };
    }
    case 'notes':
      return { revision, notes: [...state.notes] };
    case 'status':
      return sizeOfStore(state);
    case 'retention':
      return retentionOf(state, fields['keep'] == null ? Infinity : whole(fields, 'keep', ''));
    case 'watch':
      throw new Refusal('bad-request', 'a watch has no single answer: follow it.');
    default:
      throw new Refusal('bad-request', 'type is no question of the store.');
  }
}

function sizeOfStore(state: State): StoreSize {
  const { revision, bytes, quota, live } = state;
  const { quotaBytes: _quota, historyBytes: _history, ...settings } = state.settings;
  return {
    revision,
    compacted: oldestWatchable(state),
    bytes,
    quota,
    keys: live.size,
    history: historyBytes(state.history),
    historyQuota: effectiveHistoryLimit(state),
    ...(Object.keys(settings).length > 0 && { settings }),
  };
}

function grantOf({ grants }: State, id: string): Grant {
  const grant = grants.get(id);
  if (grant === undefined) throw noLease(id);
  return grant;
}

/** The characters that all notes together may have. They count for no quota. */
const longestNotes = 1_048_576;

/**
 * Runs a command that was read without an objection. It refuses before it changes anything.
 *
 * @throws Refusal, which is an answer: members of different versions compare their answers, so its words never change
 */
function runCommand(state: State, request: Request, context: CommandContext, isLarge: boolean): FullAnswer {
  const { index, isOpen, sessions } = context;
  switch (request.type) {
    case 'compact': {
      const { revision } = request;
      if (revision <= state.compacted)
        throw new Refusal('compacted', `the store has forgotten revision ${revision} already.`);
      checkRevision(state, revision);
      compact(state, revision);
      return { type: 'compact', revision: state.revision };
    }
    case 'quota':
      state.quota = request.bytes ?? state.quota;
      state.historyQuota = request.history ?? state.historyQuota;
      if (request.history !== undefined && request.mode !== 'managed')
        state.requestedHistory = request.mode ?? request.history;
      return { type: 'quota', revision: state.revision };
    case 'grant': {
      const { id, ttl } = request;
      if (state.grants.has(id)) throw new Refusal('lease-exists', `there is a lease ${id} already.`);
      sessions?.open(ttl);
      addGrant(state, id, { session: index, ttl });
      return { type: 'grant', revision: state.revision, ttl };
    }
    case 'renew': {
      const { session, ttl } = grantOf(state, request.id);
      sessions?.renew(session);
      return { type: 'renew', revision: state.revision, ttl };
    }
    case 'revoke': {
      const { session } = grantOf(state, request.id);
      sessions?.close(session);
      endLease(state, session);
      return { type: 'revoke', revision: state.revision };
    }
    case 'note': {
      const { name, text } = request;
      if (text === undefined) state.notes.delete(name);
      else if ([...state.notes, [name, text]].join().length <= longestNotes) state.notes.set(name, text);
      else throw new Refusal('too-large', `all notes together may have ${longestNotes} characters.`);
      state.settings = settingsIn(state.notes);
      return { type: 'note', revision: state.revision };
    }
    default:
      return runOperation(state, request, roomFor(isLarge), isOpen);
  }
}
