import { RuntimeError } from '@synod/runtime';
import { formatValue } from '@synod/runtime/internal';

/** The version of every new cluster, and of a state machine that declares none. */
export const firstVersion = 1;

/** `migrate` is called for every version up to the new one, so a date or a timestamp would not do. */
const maxVersion = 65_535;

/** The position of a command in the log, and the session that sent it. */
export interface CommandContext {
  /** The log index of the command. It increases with each command. */
  readonly index: number;
  /** The id of the client's session. */
  readonly session: number;
  /** The version in force for this command (see `machineVersion`). Members always set it. */
  readonly version?: number;
  /** Whether a session is open. Use it for state that is tied to a session, such as leases. */
  readonly isOpen: (session: number) => boolean;
  /**
   * True until the members have agreed that all of them run a newer version of Synod (see `needsUpgrade`). While it is
   * true, commands must behave as they did in earlier versions.
   */
  readonly isOld?: boolean;
  /** Undefined while `isOld` is true, which it also is in a new cluster until a command `needsUpgrade`. */
  readonly sessions?: DetachedSessions | undefined;
}

/** Detached sessions, which belong to no client. Commands open, renew and close them. */
export interface DetachedSessions {
  /** Opens a session whose id is the index of this command. It expires after `ttl` milliseconds without `renew`. */
  open(ttl: number): void;
  renew(session: number): void;
  /** Closes a session without calling `StateMachine.ended`. */
  close(session: number): void;
}

/** Member-local information for queries. It differs between members, so commands cannot use it. */
export interface QueryContext {
  /** The approximate time in milliseconds until a session expires without a keep-alive. Undefined if it is not open. */
  readonly timeToLive: (session: number) => number | undefined;
  /** The version of the state (see `machineVersion`). Members always set it. */
  readonly version?: number;
}

/** What the server tells the key-value store beyond the public interface. */
export interface ExtendedQueryContext extends QueryContext {
  /** The memory of sessions, leases and cached results that counts against the key-value store's quota. */
  readonly sessionBytes?: () => number;
}

/*
 * Without `machineVersion`, no version is passed, so a method may have its own parameter in that place. Each such method
 * is declared twice, because TypeScript reads the type parameters of overloads as `any` when it checks an implementation,
 * yet gives an unannotated `version` a numeric type. With a union of function types, no subclass could override them.
 */
/* oxlint-disable typescript/no-unnecessary-type-parameters, typescript/unified-signatures */
/**
 * A replicated state machine. Each member has an instance and applies the same commands in the same order. Commands
 * must therefore be deterministic: no clocks, no random numbers and no I/O. `Result` is the result of a command, and
 * `Reply` that of a read-only `Query`.
 */
export interface StateMachine<Command = unknown, Result = unknown, Query = unknown, Reply = unknown> {
  /**
   * The highest version of its rules and snapshot format that this code supports (default 1). It must support all lower
   * ones too. A cluster starts at version 1, and switches at one log index once every member supports a higher one.
   * If this is set, `snapshot`, `restore` and `ended` receive the version in force.
   */
  readonly machineVersion?: number;
  /**
   * Converts the state from the previous version to this one, at the switch. It must be deterministic and synchronous.
   * TypeScript lets no private method have this name, so rename one that does, for example to `#migrate`.
   */
  migrate?<Own extends never>(version: number | Own, ...own: Own[]): void;
  migrate?<Own extends never>(version: number | Own, ...own: Own[]): void;
  /** Applies a command and returns its result. To reject the command, throw a `CommandRejectedError` before changing anything. */
  apply(command: Command, context: CommandContext): Result;
  /** Runs a query. It must not change the state. */
  query(query: Query, context?: QueryContext): Reply;
  /**
   * Serializes the current state in chunks. They are read later, while new commands are applied, so return copies or
   * iterate over data that commands do not modify.
   */
  snapshot<Own extends never>(
    version?: number | Own,
  ): Iterable<Uint8Array | string> | AsyncIterable<Uint8Array | string>;
  snapshot<Own extends never>(
    version?: number | Own,
  ): Iterable<Uint8Array | string> | AsyncIterable<Uint8Array | string>;
  /** Replaces the state with a snapshot. The chunk boundaries may differ from those of `snapshot`. */
  restore<Own extends never>(chunks: AsyncIterable<Uint8Array>, version?: number | Own): Promise<void> | void;
  restore<Own extends never>(chunks: AsyncIterable<Uint8Array>, version?: number | Own): Promise<void> | void;
  /**
   * Digests the state in a snapshot, for a format in which equal states can have different bytes, such as a database
   * file. Snapshots with equal digests count as the same state. It must read all chunks, and must neither read nor
   * change this instance's state. If it fails, the member logs `digest-failed`, and only equal bytes count.
   */
  digestSnapshot?(chunks: AsyncIterable<Uint8Array>, version?: number): Promise<string | Uint8Array>;
  /**
   * Whether a command cannot grow the state. When the members' disks are nearly full, only such commands execute, and
   * others are rejected with `no-room`. Without this method, all commands are rejected in that case.
   */
  allowedWhenDiskFull?(command: Command, context?: CommandContext): boolean;
  /**
   * Whether a command uses features that earlier versions of Synod lack, such as `context.sessions`. Before the first such
   * command, the members agree that all of them have upgraded, after which none can downgrade. Until they can agree,
   * `apply` still receives the command and must reject it. The caller then gets `too-old`.
   */
  needsUpgrade?(command: Command): boolean;
  /** Called when a session is closed or expires, at the same log index on all members. */
  ended?<Own extends never>(session: number, index: number, version?: number | Own): void;
  ended?<Own extends never>(session: number, index: number, version?: number | Own): void;
  /**
   * Called when the state is carried over to a new cluster, after a restore from a backup or a forced recovery from one
   * surviving member. The old cluster may have advanced further, so add `offset` to every counter whose values must
   * stay unique, such as revisions.
   *
   * @param cause `force` for a forced recovery, `restore` for a restore from a backup
   */
  renumber?(offset: number, cause?: 'restore' | 'force'): void;
  /**
   * Subscribes one client of this member to events. When `send` returns false, the client is too far behind and gets no
   * further events. It resubscribes from that point after consuming what was sent.
   *
   * @param end makes the client resubscribe immediately
   * @returns a function that unsubscribes
   */
  subscribe?(query: Query, send: (event: Reply) => boolean, end?: () => void): () => void;
}

/**
 * The methods as Synod calls them if `machineVersion` is set. A single signature is checked strictly. It needs the same
 * type parameter, or the methods of a factory's object literal would get no parameter types.
 */
interface VersionedMethods {
  migrate<Own extends never>(version: number | Own): void;
  snapshot<Own extends never>(
    version?: number | Own,
  ): Iterable<Uint8Array | string> | AsyncIterable<Uint8Array | string>;
  restore<Own extends never>(chunks: AsyncIterable<Uint8Array>, version?: number | Own): Promise<void> | void;
  ended<Own extends never>(session: number, index: number, version?: number | Own): void;
}
/* oxlint-enable typescript/no-unnecessary-type-parameters, typescript/unified-signatures */

/** A state machine that sets `machineVersion` must accept the version. */
export type AcceptsVersion = { readonly machineVersion?: never } | Partial<VersionedMethods>;

/** Returns a method's result. If the method is async by mistake, an unhandled rejection would end the process. */
export function catchRejection<T>(result: T, onRejected: (error: unknown) => void = () => {}): T {
  if (result instanceof Promise) result.catch(onRejected);
  return result;
}

/** Calls the factory and checks its result, for JavaScript callers. @throws RuntimeError `bad-option` */
export function createApplication(create: () => StateMachine): StateMachine {
  if (typeof create !== 'function')
    throw new RuntimeError('bad-option', 'Expected a factory function that creates the state machine.');
  const application = catchRejection(create());
  if (typeof Object(application).apply !== 'function')
    throw new RuntimeError(
      'bad-option',
      `The state machine factory must return { apply, query, snapshot, restore }, got ${formatValue(application)}.`,
    );
  // If the method were ignored, this member would reject commands that the others execute.
  if ('needsNoRoom' in application)
    throw new RuntimeError('bad-option', 'Rename the method "needsNoRoom" to "allowedWhenDiskFull".');
  const { machineVersion = firstVersion } = application;
  if (!Number.isInteger(machineVersion) || machineVersion < firstVersion || machineVersion > maxVersion)
    throw new RuntimeError(
      'bad-option',
      `"machineVersion" must be an integer from ${firstVersion} to ${maxVersion}, got ${formatValue(machineVersion)}.`,
    );
  return application;
}
