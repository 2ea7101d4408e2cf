// The names of the files of a rotated log, for directories, `--together` and `--follow` alike.

/** What the name of a file says about its place in a rotated log. */
export interface LogPart {
  readonly file: string;
  /** The name without the number and the date. */
  readonly log: string;
  /**
   * - `plain`: `app.log`.
   * - `suffix`: `app.log.1`, from logrotate or Python. A higher number is older.
   * - `dated`: `app.log-20260301`, `app-2026-03-01.log` or `app.2026-03-01.1.log`.
   * - `dotted`: `app.1.log`, from pino-roll, Logback or Log4j.
   * - `appended`: `app1.log`, from winston.
   *
   * With the last two, a higher number may be older or newer, or belong to another process. Only the mapping's
   * `rotation` can tell.
   */
  readonly style: 'plain' | 'suffix' | 'dated' | 'dotted' | 'appended';
  /** The date or the number, as written. */
  readonly label: string;
}

const styles = [
  ['dated', /^(.*?)[-._](20\d\d-?\d\d-?\d\d(?:[-T:_.]?\d)*)(\.[a-z]+)?$/],
  ['suffix', /^(.*)\.(\d{1,4})$/],
  // Unix time, or any other stamp after the extension.
  ['dated', /^(.*\.[a-z]+)[-._](\d[-\dT:_.]*)$/],
  ['dotted', /^(.*)\.(\d{1,6})(\.[a-z]+)$/],
  ['appended', /^(.*\D)([1-9]\d{0,5})(\.[a-z]+)$/],
] as const;

export function logPartOf(file: string): LogPart {
  const name = file.replace(/\.gz$/, '');
  for (const [style, pattern] of styles) {
    const [, stem, label = '', extension = ''] = pattern.exec(name) ?? [];
    if (stem !== undefined) return { file, log: stem + extension, style, label };
  }
  return { file, log: name, style: 'plain', label: '' };
}

/** Orders the parts of a log by ascending date or number. */
export function byLabel(a: LogPart, b: LogPart): number {
  return a.label.localeCompare(b.label, 'en', { numeric: true });
}

/** Whether a number is missing between two parts in ascending order. A missing date may be a day without lines. */
export function hasGap(a: LogPart, b: LogPart): boolean {
  if (b.style !== 'dated') return Number(b.label) > Number(a.label) + 1;
  const [, date, number] = /^([-\d]{8,10}\.)(\d{1,3})$/.exec(b.label) ?? [];
  return (
    date !== undefined && a.label.startsWith(date) && Number(number) > Number(a.label.slice(date.length)) + 1
  );
}

/** Whether the name alone shows that the file is older than the log's plain file. */
export function isArchive({ style }: Pick<LogPart, 'style'>): boolean {
  return style === 'suffix' || style === 'dated';
}

/** The files in which a writer that never renames would continue after this one, in order. */
export function laterParts(file: string, candidates: readonly string[]): readonly LogPart[] {
  const own = logPartOf(file);
  const style = own.style === 'plain' ? 'appended' : own.style;
  if (style === 'suffix') return [];
  return candidates
    .map(logPartOf)
    .filter((part) => part.log === own.log && part.style === style && byLabel(own, part) < 0)
    .toSorted(byLabel);
}
