import type { TraceReport } from '@synod/conformance';
import { escapeInvisible, filesText, recordsText } from '@synod/conformance/text/internal';
import type { SkippedFile } from '@synod/validate/internal';

const maxFilesListed = 5;

/** Formats `2 files were skipped: notes.md, run.bin`. Returns undefined if none were skipped. */
export function skippedFilesText(skipped: readonly SkippedFile[]): string | undefined {
  if (skipped.length === 0) return undefined;
  const names = skipped.slice(0, maxFilesListed).map(({ file }) => file);
  const more = skipped.length > names.length ? ` and ${skipped.length - names.length} more` : '';
  return `${skipped.length === 1 ? '1 file was' : `${skipped.length} files were`} skipped: ${names.join(', ')}${more}`;
}

/** Formats `3 lines skipped`, to print next to a verdict. Returns undefined if none were skipped. */
export function skippedLinesText({
  skippedLines = [],
}: Pick<TraceReport, 'skippedLines'>): string | undefined {
  const count = skippedLines.reduce((sum, lines) => sum + (lines.isGap === true ? 0 : lines.count), 0);
  return count === 0 ? undefined : `${count} ${count === 1 ? 'line' : 'lines'} skipped`;
}

/** Formats what became of the records of a log. Returns no line for a trace, whose records are all events. */
export function recordLines({ files, records }: Pick<TraceReport, 'files' | 'records'>): readonly string[] {
  return records === undefined ? [] : [`${filesText(escapeInvisible({ files }))}: ${recordsText(records)}`];
}
