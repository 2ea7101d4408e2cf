import type { SkippedLines } from '../trace.js';

/**
 * Finds an unreadable record or a gap that may precede an event, and so may explain why the event is not allowed.
 *
 * @param place the event's place if lines are in the order of their events; otherwise any loss may precede it
 */
export function earlierLoss(
  skippedLines: readonly SkippedLines[],
  place: { readonly file?: string | undefined; readonly line?: number | undefined },
): SkippedLines | undefined {
  const { file, line = 0 } = place;
  return skippedLines.find(
    ({ damaged, file: other }) => damaged !== undefined && (other !== file || damaged <= line),
  );
}

export function lossText({ file, damaged, reason, isGap, isCorrupt }: SkippedLines): string {
  if (isGap === true) return `${file}:${damaged} marks a gap (${reason}), which may hold the missing step`;
  const how = isCorrupt === true ? `as corrupt${reason === 'not JSON' ? ' JSON' : ''}` : `(${reason})`;
  return `${file}:${damaged} was skipped ${how} and may be the missing step`;
}
