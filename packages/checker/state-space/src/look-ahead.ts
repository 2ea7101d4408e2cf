import type { Chunks } from '@synod/tla';

/** The length of the file prefix that format detection examines. */
export const lookaheadLength = 65_536;

/** Decodes the start of a file without consuming it. */
export async function lookAhead(
  chunks: Chunks,
): Promise<{ readonly head: string; readonly allChunks: AsyncGenerator<Uint8Array | string> }> {
  const iterator = iterate(chunks);
  const seen: (Uint8Array | string)[] = [];
  const decoder = new TextDecoder();
  let head = '';
  while (head.length < lookaheadLength) {
    const next = await iterator.next();
    if (next.done === true) break;
    seen.push(next.value);
    // A chunk may be the entire file, so decode only its start.
    if (typeof next.value === 'string') head += next.value.slice(0, lookaheadLength);
    else
      head += decoder.decode(next.value.subarray(0, lookaheadLength), {
        stream: next.value.length <= lookaheadLength,
      });
  }
  async function* replay(): AsyncGenerator<Uint8Array | string> {
    yield* seen.splice(0);
    yield* iterator;
  }
  return { head, allChunks: replay() };
}

async function* iterate(chunks: Chunks): AsyncGenerator<Uint8Array | string> {
  yield* chunks;
}
