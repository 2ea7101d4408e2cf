/** Yields the chunks of a stream, such as standard input, until it ends or the signal is aborted. */
export async function* untilAborted(
  chunks: AsyncIterable<Uint8Array>,
  signal: AbortSignal,
): AsyncGenerator<Uint8Array> {
  const iterator = chunks[Symbol.asyncIterator]();
  let stopWaiting: ((result: undefined) => void) | undefined;
  const onAbort = (): void => stopWaiting?.(undefined);
  signal.addEventListener('abort', onAbort, { once: true });
  // Racing each chunk against one promise for the signal would keep all chunks in memory.
  const nextChunk = (): Promise<IteratorResult<Uint8Array> | undefined> =>
    new Promise((resolve, reject) => {
      stopWaiting = resolve;
      iterator.next().then(resolve, reject);
    });
  try {
    while (!signal.aborted) {
      const next = await nextChunk();
      if (next === undefined || next.done === true) return;
      yield next.value;
    }
  } finally {
    // The listener would keep the stream alive until the timeout.
    signal.removeEventListener('abort', onAbort);
  }
}
