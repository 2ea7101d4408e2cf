import type { EventEmitter } from 'node:events';
import { type NodeLog, RuntimeError } from '@synod/runtime';
import { ServiceError } from '../service-errors.js';
import type { Difference } from './comparison.js';
import type { Observer } from './machine.js';
import type { ServiceEvents } from './replicate-options.js';

/** Tells the log of the process, and those who listen, what happens to a member. */
export interface Witness extends Required<Observer> {
  readonly say: (level: 'info' | 'error', event: string, detail: string) => void;
  readonly leader: (leader: string | undefined) => void;
  /** The member had to end. @returns the error for those who call it from now on */
  readonly failed: (error: unknown) => ServiceError;
  readonly differs: (difference: Difference) => void;
  /** The last difference that was found, if any. */
  different: Difference | undefined;
}

function sentenceOf({ in: where, index, isFirst }: Difference): string {
  if (where === 'state') return `the states after command ${index} differ, although all answers agree`;
  if (where === 'snapshot')
    return `an instance that took back a snapshot answers otherwise since command ${index}`;
  if (where === 'repetition') return `command ${index} had another answer when it ran again`;
  return isFirst === false
    ? `at or before command ${index}, a command was answered differently`
    : `command ${index} was answered differently`;
}

function adviceFor({ in: where }: Difference): string {
  return where === 'snapshot'
    ? '"snapshot" must give the whole state, and "restore" take it back: JSON, for example, loses each Map, Set and Date'
    : '"apply" must use nothing but the state and the command';
}

/** Somebody took the member away from the others: that is no failure. */
function isRemoval(error: unknown): boolean {
  return error instanceof RuntimeError && error.code === 'removed';
}

/** A listener that throws must not do so in the middle of a command. */
const later = (emit: () => void): void => process.nextTick(emit);

/** Where nobody gave a log, the process warns of the first mistake of each kind: without that, no newcomer would hear of it. */
function warnings(): NodeLog {
  const told = new Set<string>();
  return ({ level, event, fields }) => {
    if (level !== 'error' || told.has(event)) return;
    told.add(event);
    process.emitWarning(String(fields['detail']), { type: 'SynodWarning', code: event });
  };
}

/** The log of a member's log, where nobody gave one: it says only what somebody has to do. */
export const tellWaiting: NodeLog = ({ event, message = event }) => {
  if (event === 'joining') process.emitWarning(message, { type: 'SynodWarning', code: event });
};

export function witness(options: { readonly log?: NodeLog }, events: EventEmitter<ServiceEvents>): Witness {
  const { log = warnings() } = options;
  const say: Witness['say'] = (level, event, detail) => log({ level, event, fields: { detail } });
  const made: Witness = {
    different: undefined,
    say,
    leader: (leader) => later(() => events.emit('leader', leader)),
    ended: (session) => later(() => events.emit('ended', session)),
    threw(index, error) {
      const detail = error instanceof Error ? (error.stack ?? error.message) : String(error);
      log({ level: 'error', event: 'application-threw', fields: { index, detail } });
    },
    failed(error) {
      const detail = `this member has ended: ${error instanceof Error ? error.message : String(error)}`;
      // Whoever has a log looks at `stopped`, too. Others would see a program that goes on, and answers nothing.
      if (options.log === undefined && !isRemoval(error)) say('error', 'ended', detail);
      return new ServiceError('not-executed', detail);
    },
    differs(found) {
      if (JSON.stringify(found) === JSON.stringify(made.different)) return;
      made.different = found;
      const { index, members } = found;
      const detail = `${sentenceOf(found)} (${members.join(', ')}): ${adviceFor(found)}`;
      log({ level: 'error', event: 'different', fields: { index, members: members.join(' '), detail } });
      later(() => events.emit('different', found));
    },
  };
  return made;
}
