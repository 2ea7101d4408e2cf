// How a command in a child process talks to its supervisor (see ../supervise.ts).
import { writeFileSync } from 'node:fs';

/** The descriptors that a supervised process gets. Its own standard error is reserved for V8's last words. */
export const supervisedFd = { stderr: 3, messages: 4 } as const;

/** Everything that a command prints at its end. */
export interface FinalOutput {
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number;
}

/** Each is sent as one line of JSON. */
export type SupervisorMessage =
  | { readonly type: 'progress'; readonly status: string }
  /** What to print if the process dies before the next snapshot. */
  | { readonly type: 'snapshot'; readonly memory: FinalOutput; readonly interrupt: FinalOutput }
  /** The command has received a signal, and is working on its result. */
  | { readonly type: 'stopping' }
  /** The command is printing its own result, so no snapshot may be printed. */
  | { readonly type: 'printing' }
  | { readonly type: 'exit'; readonly exitCode: number };

/** Undefined unless this thread belongs to a supervised process. */
export let notifySupervisor: ((message: SupervisorMessage) => void) | undefined;

/** Writes are synchronous, because the process may be aborted at any moment. */
export function connectToSupervisor(): void {
  notifySupervisor = (message) => {
    try {
      writeFileSync(supervisedFd.messages, `${JSON.stringify(message)}\n`);
    } catch {
      // The supervisor is gone. The main thread notices that too, and ends the process.
    }
  };
}
