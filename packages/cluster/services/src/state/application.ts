import { RuntimeError } from '@synod/runtime';
import { shown } from '@synod/runtime/internal';
import { Refusal } from '../service-errors.js';

/** The place of a command among all, and who sent it. */
export interface CommandContext {
  /** The place in the log. Each command has a higher one than all before it. */
  readonly index: number;
  /** The session of the client. */
  readonly session: number;
  /** Whether a session is open: for things that end with one, such as leases. */
  readonly isOpen: (session: number) => boolean;
  /** True until the members have upgraded: a command must do what it did in earlier versions. See `needsUpgrade`. */
  readonly isOld?: boolean;
  /** Missing until the members have upgraded. */
  readonly sessions?: Unowned | undefined;
}

/** Sessions that belong to no client: commands open them, keep them alive, and end them. */
export interface Unowned {
  /** Opens a session whose number is the index of this command. It ends after `ttl` milliseconds without `renew`. */
  open(ttl: number): void;
  renew(session: number): void;
  /** Ends a session. `ended` of the application is not called: it knows. */
  close(session: number): void;
}

/** The member's own knowledge beside the state. It differs between members, so no command gets it. */
export interface QuestionContext {
  /** The milliseconds until a session ends if it gives no sign of life, about. Undefined if it is not open. */
  readonly timeToLive: (session: number) => number | undefined;
}

/**
 * Replicated state. Each member has one, and gives it the same commands in the same order. So a command must do the same
 * everywhere: no clock, no random numbers, nothing from outside.
 */
export interface Application<Command = unknown, Answer = unknown, Question = unknown, Reply = unknown> {
  /** Changes the state, and returns the answer for the client. Throws a `Refusal` where it changes nothing. */
  apply(command: Command, context: CommandContext): Answer;
  /** Answers a question, and changes nothing. */
  query(question: Question, context?: QuestionContext): Reply;
  /**
   * Returns the state of this moment, in pieces. They are read later, while new commands are applied: so return copies,
   * or go through something that commands leave alone.
   */
  snapshot(): Iterable<Uint8Array | string> | AsyncIterable<Uint8Array | string>;
  /** Puts a snapshot in the place of the state. The pieces may be cut elsewhere than `snapshot` cut them. */
  restore(chunks: AsyncIterable<Uint8Array>): Promise<void> | void;
  /**
   * Whether a command makes the state no larger. When the disks of the members are nearly full, only such commands run, and
   * the others are refused with the code `no-room`. Without it, none does.
   */
  needsNoRoom?(command: Command, context?: CommandContext): boolean;
  /**
   * Whether a command needs more than earlier versions of synod know, which must refuse it. Before the first such command, the
   * members agree that all of them have a later version, and none can go back. As long as one has not, it fails with `too-old`.
   */
  needsUpgrade?(command: Command): boolean;
  /** A session has ended. All members are told at the same place in the log. */
  ended?(session: number, index: number): void;
  /**
   * The state goes on in a cluster of its own: from a backup, or from one member that is left. The cluster before may have gone
   * further: numbers that the state gives out, and that nobody may get twice, go on so much higher.
   *
   * @param cause `force` if a surviving member was forced to continue alone
   */
  renumber?(by: number, cause?: 'restore' | 'force'): void;
  /**
   * Tells one client of this member about changes, until it is stopped. Where `send` returns false, too much waits for the
   * client: it gets no event after this one. Once it has read what was sent, it asks again, from there on.
   *
   * @param end has the client ask again at once
   * @returns a function that stops it
   */
  follow?(question: Question, send: (event: Reply) => boolean, end?: () => void): () => void;
}

/** Makes an application. @throws RuntimeError `bad-option` for what could run no command: JavaScript has no types */
export function begun(create: () => Application): Application {
  if (typeof create !== 'function')
    throw new RuntimeError('bad-option', 'The state must be given as a function that makes it.');
  const application = create();
  if (typeof Object(application).apply === 'function') return application;
  throw new RuntimeError(
    'bad-option',
    `The function that makes the state must return { apply, query, snapshot, restore }, and not ${shown(application)}.`,
  );
}

/** The result of an entry, for the client that has sent it. */
export type Outcome =
  /** The command ran, now or in an earlier try. `answer` holds a `Result`, encoded. */
  | { readonly type: 'answered'; readonly answer: Uint8Array }
  /** The session is open. */
  | { readonly type: 'open'; readonly session: number }
  /** An earlier command of the session has not run yet, so this one could not: send both again. */
  | { readonly type: 'early' }
  /** The session has ended after this command of it: no other one will run. Without `last`, the log has forgotten which. */
  | { readonly type: 'ended'; readonly last?: number | undefined }
  /** The entry is not in the log, and never will be: send it again. */
  | { readonly type: 'not-executed' }
  /** Nobody here can tell. Within the session it can be sent again. */
  | { readonly type: 'unknown' };

/** The answer of the application to a command, or its refusal. */
export type Result =
  | { readonly answer?: unknown }
  | { readonly refused: { readonly code: string; readonly message: string } };

/** Results that were encoded little by little, because that takes long: by their answers. */
export const encodedResults: WeakMap<object, Uint8Array> = new WeakMap();

/** The refusal that an error of the application comes to. */
export function refusalOf(error: unknown): Result {
  const code = error instanceof Refusal ? error.code : 'refused';
  return { refused: { code, message: error instanceof Error ? error.message : String(error) } };
}
