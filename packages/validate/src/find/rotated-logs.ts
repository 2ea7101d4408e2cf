import { InputError } from '@synod/tla';
import { byLabel, hasGap, isArchive, type LogPart, logPartOf } from '@synod/trace-validation/internal';
import type { Mapping } from '@synod/trace-validation/schemas/internal';

/** The files of one log, oldest first. */
export interface RotatedLog {
  readonly files: readonly string[];
  readonly warning?: string;
}

/** A shorter stamp than a date, as in `app.log.31337`, may be a process ID or a port. */
const minStampLength = 8;

/**
 * Groups each file with its archives, such as `app.log.1`, `app.log.2.gz` or `app-2026-03-01.log` for `app.log`.
 *
 * @param mapping with `rotation`, files such as `app.log` and `app1.log` are one log too. Their names alone could
 * equally belong to two processes.
 * @throws InputError if the numbers have a gap, such as `app.log.2` without `app.log.1`
 */
export function groupRotatedLogs(files: readonly string[], mapping?: Mapping): readonly RotatedLog[] {
  const names = new Set(files);
  const byCurrent = new Map<string, LogPart[]>();
  const archives = files
    .map(logPartOf)
    .filter((part) => isArchive(part) && names.has(part.log))
    .filter(({ style, label }) => style !== 'dated' || label.length >= minStampLength);
  for (const archive of archives) byCurrent.getOrInsertComputed(archive.log, () => []).push(archive);
  const rotation = mapping?.rotation ?? 'none';
  if (archives.length === 0 && rotation !== 'none') return groupSeries(files, rotation === 'ascending');
  const archived = new Set(archives.filter(({ file }) => !byCurrent.has(file)).map(({ file }) => file));
  return files
    .filter((file) => !archived.has(file))
    .map((file) => {
      const older = (byCurrent.get(file) ?? []).filter((archive) => archived.has(archive.file));
      const isLast = older.every((archive) => files.indexOf(archive.file) < files.indexOf(file));
      return orderArchives(file, older, isLast);
    });
}

/**
 * @param isExplicit whether the user chose the order. This is assumed if the current file is listed after its
 * archives, because a shell glob would list it before numbered archives.
 */
function orderArchives(current: string, archives: readonly LogPart[], isExplicit: boolean): RotatedLog {
  const indices = new Set(archives.map(numberOf));
  const afterGap = [...indices].find((index) => index > 1 && !indices.has(index - 1));
  if (afterGap !== undefined) {
    const message = `the rotated log is incomplete: ${current}.${afterGap - 1} is missing.`;
    throw new InputError('together', message, { file: current });
  }
  const sorted = archives.toSorted((a, b) => numberOf(b) - numberOf(a) || byLabel(a, b));
  const files = [...(isExplicit ? archives : sorted).map(({ file }) => file), current];
  if (sorted.every(({ file }, position) => file === files[position])) return { files };
  const warning = `${current}: its archives were read in the order given, although ${sorted[0]?.file} is usually the oldest`;
  return { files, warning };
}

function numberOf({ style, label }: LogPart): number {
  return style === 'dated' ? 0 : Number(label);
}

function groupSeries(files: readonly string[], isAscending: boolean): readonly RotatedLog[] {
  const byLog = new Map<string, LogPart[]>();
  for (const part of files.map(logPartOf)) byLog.getOrInsertComputed(part.log, () => []).push(part);
  return [...byLog.values()].map((parts) => ({
    files: orderSeries(parts.toSorted(byLabel), isAscending).map(({ file }) => file),
  }));
}

/** Takes the parts of one log by ascending label, and returns them oldest first. */
function orderSeries(parts: readonly LogPart[], isAscending: boolean): readonly LogPart[] {
  const [first, ...rest] = parts as [LogPart, ...LogPart[]];
  for (const [index, part] of rest.entries()) {
    const { file } = part;
    const previous = parts[index] as LogPart;
    if (part.label === previous.label || (previous.style !== 'plain' && previous.style !== part.style))
      throw new InputError('together', `this file and ${previous.file} cannot be parts of one rotated log.`, {
        file,
      });
    if (hasGap(previous, part))
      throw new InputError(
        'together',
        `the rotated log is incomplete: a file between ${previous.file} and this one is missing.`,
        { file },
      );
  }
  const style = rest[0]?.style;
  if (!isAscending && style !== 'dated') return parts.toReversed();
  // Only winston starts in the plain file and then leaves it. Other loggers keep it for the newest lines.
  return first.style === 'plain' && style !== 'appended' ? [...rest, first] : parts;
}
