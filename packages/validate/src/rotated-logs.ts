import { statSync } from 'node:fs';
import { getOrCreate } from '@synod/state-space/internal';
import { InputError } from '@synod/tla';
import { byLabel, hasGap, isArchive, type LogPart, logPartOf } from '@synod/trace-validation/internal';
import type { Mapping } from '@synod/trace-validation/schemas/internal';

/** The files of one log, oldest first. */
export interface RotatedLog {
  readonly files: readonly string[];
  readonly warning?: string;
}

const orderAdvice = 'To choose the order, use "cat OLDER NEWER | synod validate -"';

/**
 * Groups each file with its archives, such as `app.log.1`, `app.log.2.gz` or `app-2026-03-01.log` for `app.log`.
 *
 * @param mapping if given, files such as `app.log` and `app1.log` are one log too, unless the mapping can order or tell
 * apart the logs of several processes, which may have the same names
 * @throws InputError if the numbers have a gap, such as `app.log.2` without `app.log.1`
 */
export function groupRotatedLogs(files: readonly string[], mapping?: Mapping): readonly RotatedLog[] {
  const names = new Set(files);
  const byCurrent = new Map<string, LogPart[]>();
  const archives = files.map(logPartOf).filter((part) => isArchive(part) && names.has(part.log));
  for (const archive of archives) getOrCreate(byCurrent, archive.log, () => []).push(archive);
  if (archives.length === 0 && mapping?.header.order === 'total' && mapping.usesFileName !== true)
    return groupSeries(files, mapping.header.partition !== undefined);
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

/** @param mayBeShards whether files that cannot be put in order may still be validated side by side */
function groupSeries(files: readonly string[], mayBeShards: boolean): readonly RotatedLog[] {
  const byLog = new Map<string, LogPart[]>();
  for (const part of files.map(logPartOf)) getOrCreate(byLog, part.log, () => []).push(part);
  return [...byLog.values()].flatMap((parts) => {
    const log = orderSeries(parts.toSorted(byLabel));
    if (typeof log === 'object') return [log];
    // Beside another log, these may be a directory's unrelated files, which are skipped when they are read.
    if (log === undefined || mayBeShards || byLog.size > 1)
      return parts.map(({ file }) => ({ files: [file] }));
    throw new InputError('together', `${log}. ${orderAdvice}.`, { file: parts[0]?.file });
  });
}

/** Returns why the parts cannot be ordered, or undefined if they are not one log. */
function orderSeries(parts: readonly LogPart[]): RotatedLog | string | undefined {
  const [first, ...rest] = parts as [LogPart, ...LogPart[]];
  const last = rest.at(-1);
  // Without `node.log`, `node1.log` and `node2.log` are more likely the logs of two processes.
  if (last === undefined || first.style === 'appended' || last.style === 'suffix') return undefined;
  if (new Set(parts.map(({ label }) => label)).size < parts.length) return undefined;
  // Loggers that archive `app.log` as `app.1.log` disagree on whether `app.2.log` is older.
  if (first.style === 'plain' && last.style !== 'appended') return undefined;
  const afterGap = rest.find((part, index) => hasGap(parts[index] as LogPart, part));
  if (afterGap !== undefined)
    return `the rotated log is incomplete: the file before ${afterGap.file} is missing`;
  const isReversed = first.style === 'plain' && isCurrent(first.file, last.file);
  if (isReversed === undefined)
    return `cannot tell whether ${first.file} is older or newer than ${last.file}`;
  const files = (isReversed ? parts.toReversed() : parts).map(({ file }) => file);
  return { files, warning: `${files[0]} to ${files.at(-1)} were read as one rotated log. ${orderAdvice}` };
}

/**
 * winston writes to the highest number, or with `tailable` to the plain name. Copying changes the modification times, so
 * the sizes must agree with them: the current file is not full yet.
 */
function isCurrent(plain: string, highest: string): boolean | undefined {
  if (plain.endsWith('.gz') !== highest.endsWith('.gz')) return highest.endsWith('.gz');
  const [a, b] = [plain, highest].map((file) => statSync(file, { bigint: true, throwIfNoEntry: false }));
  // Reading a missing file reports the error.
  if (a === undefined || b === undefined) return false;
  if (a.mtimeNs <= b.mtimeNs && a.size >= b.size) return false;
  return a.mtimeNs >= b.mtimeNs && a.size <= b.size ? true : undefined;
}
