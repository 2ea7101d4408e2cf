import { encodingOf } from '@synod/tla/internal';

const linesOf = (text: string): readonly string[] => text.split(/(?<=\n|\r(?!\n))/);

/**
 * Applies an edit of a file's text to its bytes. The lines around the edit are copied, because encoding them again
 * would lose the byte-order mark and the invalid bytes of comments.
 *
 * @param before the decoded file. The edit must not be in its first line, which has the mark
 */
export function withChangedLines(file: Buffer, before: string, after: string): Buffer {
  const oldLines = linesOf(before);
  const newLines = linesOf(after);
  const shortest = Math.min(oldLines.length, newLines.length);
  let head = 0;
  while (head < shortest && oldLines[head] === newLines[head]) head += 1;
  let tail = 0;
  while (head + tail < shortest && oldLines.at(-1 - tail) === newLines.at(-1 - tail)) tail += 1;

  const encoding = encodingOf(file);
  const offsetOf = (line: number): number => lineOffsets(file, encoding)[line] ?? file.length;
  const changed = newLines.slice(head, newLines.length - tail).join('');
  const bytes = Buffer.from(changed, encoding === 'utf-8' ? 'utf8' : 'utf16le');
  return Buffer.concat([
    file.subarray(0, offsetOf(head)),
    encoding === 'utf-16be' ? bytes.swap16() : bytes,
    file.subarray(offsetOf(oldLines.length - tail)),
  ]);
}

/** The offset at which each line starts. */
function lineOffsets(file: Buffer, encoding: ReturnType<typeof encodingOf>): readonly number[] {
  const width = encoding === 'utf-8' ? 1 : 2;
  const unitAt = (offset: number): number | undefined => {
    if (offset + width > file.length) return undefined;
    return encoding === 'utf-16be' ? file.readUInt16BE(offset) : file.readUIntLE(offset, width);
  };
  const offsets = [0];
  for (let offset = 0; offset < file.length; offset += width) {
    const unit = unitAt(offset);
    if (unit === 10 || (unit === 13 && unitAt(offset + width) !== 10)) offsets.push(offset + width);
  }
  return offsets;
}
