/**
 * Converts a local time, parsed as if it were UTC, to milliseconds since the epoch. Around a daylight saving change
 * there may be zero or two results.
 */
export type TimeZone = (local: number) => readonly number[];

const [minuteMs, dayMs] = [60_000, 86_400_000];

/** Reads `Z`, an offset such as `+02:00`, or an IANA name such as `UTC`. Returns undefined for anything else. */
export function readTimeZone(name: string): TimeZone | undefined {
  const fixed = name === 'Z' || name === 'UTC' ? 0 : offsetMs(name);
  if (fixed !== undefined) return (local) => [local - fixed];
  let format: Intl.DateTimeFormat;
  try {
    format = new Intl.DateTimeFormat('en-US', { timeZone: name, timeZoneName: 'longOffset' });
  } catch {
    return undefined;
  }
  const offsetAt = (instant: number): number => offsetMs(format.format(instant).split('GMT')[1] ?? '') ?? 0;
  // The offsets a day earlier and a day later include both sides of any daylight saving change.
  return (local) =>
    [...new Set([offsetAt(local - dayMs), offsetAt(local + dayMs)])]
      .map((offset) => local - offset)
      .filter((instant) => instant + offsetAt(instant) === local);
}

function offsetMs(text: string): number | undefined {
  const [, sign, hours, minutes = 0] = /^([+-])([01]\d|2[0-3])(?::?([0-5]\d))?$/.exec(text) ?? [];
  if (sign === undefined) return undefined;
  return (sign === '-' ? -1 : 1) * (Number(hours) * 60 + Number(minutes)) * minuteMs;
}

const timestampPattern =
  /^(\d{4}[-/]\d\d[-/]\d\d)[T ](\d\d:\d\d:\d\d)(?:[.,](\d{1,12}))?(?: ?(Z|UTC|[+-]\d\d(?::?\d\d)?))?$/;

/**
 * Converts a timestamp to Unix time in units of 10^-`digits` seconds. Further fractional digits are
 * truncated, which never reverses the order of two times.
 *
 * @param defaultZone applies if the timestamp has no zone
 * @returns the time, or an error message that the caller completes with a subject, such as `is not a timestamp`
 */
export function parseTimestamp(text: string, digits: number, defaultZone?: TimeZone): bigint | string {
  const invalid = 'is not a timestamp like "2024-05-01T12:00:00.123456Z"';
  const [, date, clock = '', fraction = '', zoneName] = timestampPattern.exec(text) ?? [];
  if (date === undefined) return invalid;
  const local = Date.parse(`${date.replaceAll('/', '-')}T${clock}Z`);
  if (Number.isNaN(local)) return invalid;
  const zone = zoneName === undefined ? defaultZone : readTimeZone(zoneName);
  if (zone === undefined)
    return zoneName === undefined
      ? 'has no time zone (set "timeZone" in the mapping, such as "UTC")'
      : invalid;
  const [instant, ...alternatives] = zone(local);
  if (instant === undefined || alternatives.length > 0)
    return `${instant === undefined ? 'does not exist' : 'occurs twice'} in "timeZone" because of daylight saving time (use an offset such as "+02:00")`;
  return (
    BigInt(instant / 1000) * 10n ** BigInt(digits) + BigInt(fraction.padEnd(digits, '0').slice(0, digits))
  );
}
