import { InputError } from '@synod/tla';

/** The files of one log, oldest first. */
export interface RotatedLog {
  readonly files: readonly string[];
  readonly warning?: string;
}

/** An older log file, renamed by log rotation. */
interface Archive {
  readonly file: string;
  /** The name before the rotation. */
  readonly current: string;
  /** The numeric suffix, such as 2 in `app.log.2`. */
  readonly index?: number;
  readonly date?: string;
}

function asArchive(file: string): Archive | undefined {
  const name = file.replace(/\.gz$/, '');
  const [, stem, date, extension = ''] =
    /^(.*?)[-._](20\d\d-?\d\d-?\d\d(?:[-T_.]\d+)*)(\.[a-z]+)?$/.exec(name) ?? [];
  if (stem !== undefined && date !== undefined) return { file, current: stem + extension, date };
  const [, current, index] = /^(.*)\.(\d{1,4})$/.exec(name) ?? [];
  return current === undefined ? undefined : { file, current, index: Number(index) };
}

/**
 * Groups each file with its archives, such as `app.log.1`, `app.log.2.gz` or `app-2026-03-01.log` for `app.log`. Without
 * the current file, similar names could equally belong to different processes, so they stay separate.
 *
 * @throws InputError if the archive numbers have a gap, such as `app.log.2` without `app.log.1`
 */
export function groupRotatedLogs(files: readonly string[]): readonly RotatedLog[] {
  const names = new Set(files);
  const archives = files.flatMap((file) => asArchive(file) ?? []).filter(({ current }) => names.has(current));
  const byCurrent = new Map(archives.map(({ current }): [string, Archive[]] => [current, []]));
  for (const archive of archives) byCurrent.get(archive.current)?.push(archive);
  const archived = new Set(archives.filter(({ file }) => !byCurrent.has(file)).map(({ file }) => file));
  return files
    .filter((file) => !archived.has(file))
    .map((file) => {
      const older = (byCurrent.get(file) ?? []).filter((archive) => archived.has(archive.file));
      const isLast = older.every((archive) => files.indexOf(archive.file) < files.indexOf(file));
      return orderRotatedLog(file, older, isLast);
    });
}

/**
 * @param isExplicit whether the user chose the order. This is assumed if the current file is listed after its
 * archives, because a shell glob would list it before numbered archives.
 */
function orderRotatedLog(current: string, archives: readonly Archive[], isExplicit: boolean): RotatedLog {
  const indices = new Set(archives.flatMap(({ index }) => index ?? []));
  const afterGap = [...indices].find((index) => index > 1 && !indices.has(index - 1));
  if (afterGap !== undefined) {
    const message = `the rotated log is incomplete: ${current}.${afterGap - 1} is missing.`;
    throw new InputError('together', message, { file: current });
  }
  const sorted = archives.toSorted(
    (a, b) => (b.index ?? 0) - (a.index ?? 0) || (a.date ?? '').localeCompare(b.date ?? '', 'en'),
  );
  const files = [...(isExplicit ? archives : sorted).map(({ file }) => file), current];
  if (sorted.every(({ file }, position) => file === files[position])) return { files };
  const warning = `${current}: its archives were read in the order given, although ${sorted[0]?.file} is usually the oldest`;
  return { files, warning };
}
