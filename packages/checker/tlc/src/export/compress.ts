import { createHash } from 'node:crypto';
import { createReadStream, createWriteStream } from 'node:fs';
import { pipeline } from 'node:stream/promises';
import { createGzip } from 'node:zlib';
import type { FileDigest } from '@synod/tla/node';

/**
 * Hashes and gzips a file that TLC wrote, and passes each line to a callback.
 *
 * @param target the reproducible gzip file to write; if undefined, the file is only read and hashed
 */
export async function compressFile(
  file: string,
  target: string | undefined,
  onLine: (line: Buffer) => void,
): Promise<FileDigest> {
  const hash = createHash('sha256');
  let bytes = 0;
  async function* hashChunks(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
    let rest: Buffer | undefined;
    for await (const chunk of chunks) {
      hash.update(chunk);
      bytes += chunk.length;
      rest = splitLines(rest === undefined ? chunk : Buffer.concat([rest, chunk]), onLine);
      if (target !== undefined) yield chunk;
    }
    if (rest !== undefined && rest.length > 0) onLine(rest);
  }
  const source = createReadStream(file, { highWaterMark: 1 << 20 });
  if (target === undefined) {
    await pipeline(source, hashChunks, async (chunks) => {
      for await (const _ of chunks);
    });
  } else {
    // Node writes no timestamp into the gzip header.
    await pipeline(source, hashChunks, createGzip({ level: 9 }), createWriteStream(target));
  }
  return { sha256: hash.digest('hex'), bytes };
}

/** Passes each complete line to the callback, and returns the remainder. */
function splitLines(buffer: Buffer, onLine: (line: Buffer) => void): Buffer {
  let from = 0;
  for (let to = buffer.indexOf(10); to >= 0; to = buffer.indexOf(10, from)) {
    onLine(buffer.subarray(from, to));
    from = to + 1;
  }
  return buffer.subarray(from);
}
