import { type Chunks } from '@synod/tla';
import { concatBytes, decodeText, encodeText } from '@synod/tla/internal';

/** The length of the file prefix that format detection examines. */
export const lookaheadLength = 65_536;

/** Decodes the start of a file without consuming it. */
export async function lookAhead(
  chunks: Chunks,
  file: string | undefined,
): Promise<{ readonly head: string; readonly allChunks: AsyncGenerator<Uint8Array | string> }> {
  const iterator = iterate(chunks);
  const seen: (Uint8Array | string)[] = [];
  const start: Uint8Array[] = [];
  for (let length = 0; length < lookaheadLength;) {
    const { done, value } = await iterator.next();
    if (done === true) break;
    seen.push(value);
    // A chunk may be the entire file, so decode only its start.
    start.push(
      typeof value === 'string'
        ? encodeText(value.slice(0, lookaheadLength))
        : value.subarray(0, lookaheadLength),
    );
    length += value.length;
  }
  const head = decodeText(concatBytes(start), { file });
  async function* replay(): AsyncGenerator<Uint8Array | string> {
    yield* seen.splice(0);
    yield* iterator;
  }
  return { head, allChunks: replay() };
}

async function* iterate(chunks: Chunks): AsyncGenerator<Uint8Array | string> {
  yield* chunks;
}
