import { InputError } from '@synod/tla';
import type { Trace } from '../trace.js';

/** A well-formed file without events. It is an error alone, but in a run it is the log of a process that took no step. */
export class SilentLogError extends InputError {
  readonly trace: Trace;

  constructor({ code, message, place }: InputError, trace: Omit<Trace, 'events'>) {
    super(code, message, place);
    this.trace = { ...trace, events: [] };
  }
}

/** Whether the error only means that a file has no events. */
export function isSilentLog(error: unknown): boolean {
  return error instanceof SilentLogError || (error instanceof InputError && error.code === 'empty');
}

export function silentLogWarning(file: string): string {
  return `${file}: no events; assuming that its process took no step`;
}
