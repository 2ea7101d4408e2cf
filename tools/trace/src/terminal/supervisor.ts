// How a command in a child process talks to its supervisor (see ../supervise.ts).
import { writeFileSync } from 'node:fs';

/** The descriptors that the arguments name, as `/dev/fd/3` and a shell's `<(…)` do. */
export function namedFds(): readonly number[] {
  return process.argv.flatMap((argument) => {
    const [, fd] = /(?:^|=)\/(?:dev|proc\/self)\/fd\/(\d+)/.exec(argument) ?? [];
    if (fd !== undefined) return [Number(fd)];
    return /(?:^|=)\/dev\/stderr$/.test(argument) ? [2] : [];
  });
}

/** The descriptors that a supervised process gets besides those. Its own standard error is reserved for V8's last words. */
export function supervisedFds(): { readonly stderr: number; readonly messages: number } {
  const named = namedFds();
  let fd = 3;
  while (named.includes(fd) || named.includes(fd + 1)) fd++;
  return { stderr: fd, messages: fd + 1 };
}

/** In place of the script's name, this makes the child run the jobs on its standard input. */
export const batchScript = 'synod-batch';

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
  | {
      readonly type: 'snapshot';
      readonly memory: Readonly<Record<'heap' | 'machine' | 'allocation', FinalOutput>>;
      readonly interrupt: FinalOutput;
    }
  /** The TLC that the command is running, with its directory of states. Both would outlive the command's death. */
  | { readonly type: 'tlc'; readonly running: { readonly pid: number; readonly scratch: string } | undefined }
  /** The command has received a signal, and is working on its result. */
  | { readonly type: 'stopping' }
  /** The command is printing its own result, so no snapshot may be printed. */
  | { readonly type: 'printing' }
  /** The command has finished one of several jobs. */
  | { readonly type: 'result'; readonly value: unknown }
  | { readonly type: 'exit'; readonly exitCode: number };

/** Undefined unless this thread belongs to a supervised process. */
export let notifySupervisor: ((message: SupervisorMessage) => void) | undefined;

/** Writes are synchronous, because the process may be aborted at any moment. */
export function connectToSupervisor(): void {
  const { messages } = supervisedFds();
  notifySupervisor = (message) => {
    try {
      writeFileSync(messages, `${JSON.stringify(message)}\n`);
    } catch {
      // The supervisor is gone. The main thread notices that too, and ends the process.
    }
  };
}
