// Git converts line endings on checkout, so the bytes of an unedited file may differ from those that were hashed.
import { createHash } from 'node:crypto';

export type LineEnding = '\n' | '\r\n';

/** Whether a source file has a SHA-256 hash as it is, or with LF or CRLF at the end of every line. */
export function matchesSourceHash(bytes: Uint8Array, sha256: string): boolean {
  const matches = (form: Uint8Array): boolean => createHash('sha256').update(form).digest('hex') === sha256;
  if (matches(bytes)) return true;
  // In UTF-16, the bytes of CR and LF also occur within other characters. Git does not convert such files.
  if (bytes.includes(0)) return false;
  return matches(convert(bytes, '\n')) || matches(convert(bytes, '\r\n'));
}

/** Replaces the line endings of a stream. */
export async function* withLineEnding(
  chunks: AsyncIterable<Uint8Array>,
  ending: LineEnding,
): AsyncGenerator<Uint8Array, void, undefined> {
  let pending = Buffer.alloc(0);
  for await (const chunk of chunks) {
    const bytes = Buffer.concat([pending, chunk]);
    // The LF that follows a final CR would be in the next chunk.
    const end = bytes.at(-1) === 0x0d ? bytes.length - 1 : bytes.length;
    pending = bytes.subarray(end);
    yield convert(bytes.subarray(0, end), ending);
  }
  if (pending.length > 0) yield pending;
}

/** Latin-1 preserves all other bytes, even those of a character that spans two chunks. */
function convert(bytes: Uint8Array, ending: LineEnding): Buffer {
  const text = Buffer.from(bytes).toString('latin1');
  return Buffer.from(text.replaceAll(/\r?\n/g, ending), 'latin1');
}
