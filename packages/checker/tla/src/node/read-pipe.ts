import { constants, type FileHandle, open } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';

const chunkSize = 65_536;
const maxPollMs = 50;

/**
 * Reads a pipe by its path, until its writers close it. It polls, because a blocking read cannot be cancelled, and would
 * keep the process alive for as long as the writer is silent.
 *
 * @throws the signal's reason if it is aborted
 */
export async function* readPipe(path: string, signal: AbortSignal): AsyncGenerator<Uint8Array> {
  const blocking = await waitForWriter(path, signal);
  const pipe = await open(path, constants.O_RDONLY | constants.O_NONBLOCK).finally(() => blocking.close());
  const buffer = Buffer.allocUnsafe(chunkSize);
  try {
    for (;;) {
      const length = await readWhenReady(pipe, buffer, signal);
      if (length === 0) return;
      yield Buffer.from(buffer.subarray(0, length));
    }
  } finally {
    await pipe.close();
  }
}

/** A named pipe that has no writer yet would read as empty, so it is first opened with a call that waits for one. */
async function waitForWriter(path: string, signal: AbortSignal): Promise<FileHandle> {
  let ownWriter: Promise<FileHandle | undefined> | undefined;
  const endWait = (): void => {
    ownWriter = open(path, constants.O_RDWR).catch(() => undefined);
  };
  signal.addEventListener('abort', endWait);
  try {
    return await open(path);
  } finally {
    signal.removeEventListener('abort', endWait);
    await (await ownWriter)?.close();
  }
}

async function readWhenReady(pipe: FileHandle, buffer: Buffer, signal: AbortSignal): Promise<number> {
  for (let delayMs = 1; ; delayMs = Math.min(2 * delayMs, maxPollMs)) {
    signal.throwIfAborted();
    try {
      return (await pipe.read(buffer, 0, buffer.length, null)).bytesRead;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') throw error;
    }
    await sleep(delayMs);
  }
}
