// zlib stops silently at a zero byte after a gzip member. That may be padding, but it may also be the hole that a crash
// left before further members, so these functions check that nothing else follows.
import { createGunzip, type Gunzip, gunzipSync } from 'node:zlib';

export function gunzipBuffer(bytes: Uint8Array, maxOutputLength: number): Uint8Array {
  const result: unknown = gunzipSync(bytes, { maxOutputLength, info: true });
  const { buffer, engine } = result as { readonly buffer: Uint8Array; readonly engine: Gunzip };
  assertPadding(bytes.subarray(engine.bytesWritten));
  return buffer;
}

export async function* gunzip(
  chunks: AsyncIterable<Uint8Array>,
  chunkSize: number,
): AsyncGenerator<Uint8Array> {
  const stream = createGunzip({ chunkSize });
  const fed = feed(chunks, stream);
  fed.catch((error: unknown) => stream.destroy(error as Error));
  yield* stream;
  await fed;
}

async function feed(chunks: AsyncIterable<Uint8Array>, stream: Gunzip): Promise<void> {
  let offset = 0;
  let onWritten: ((value: unknown) => void) | undefined;
  // A stream that has ended may never call back.
  stream.once('close', () => onWritten?.(undefined));
  for await (const chunk of chunks) {
    if (stream.bytesWritten === offset) {
      await new Promise((resolve) => {
        onWritten = resolve;
        stream.write(chunk, resolve);
      });
    }
    assertPadding(chunk.subarray(Math.max(0, stream.bytesWritten - offset)));
    offset += chunk.length;
  }
  stream.end();
}

function assertPadding(unread: Uint8Array): void {
  if (unread.some((byte) => byte !== 0))
    throw Object.assign(new Error('data follows the end of the gzip stream'), { code: 'Z_DATA_ERROR' });
}
