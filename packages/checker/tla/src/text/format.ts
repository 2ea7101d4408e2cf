/** Formats a number with thousands separators, `1,361,380`, regardless of the locale. */
export function thousands(value: number): string {
  if (!Number.isSafeInteger(value)) return value.toLocaleString('en-US');
  // Loading the locale data for toLocaleString takes longer than checking a small model.
  return String(value).replaceAll(/\B(?=(?:\d{3})+$)/g, ',');
}

/**
 * Formats a count with its noun: `1 step`, `2,000 steps`.
 *
 * @param noun a singular noun whose plural adds an s
 */
export function counted(count: number, noun: string): string {
  return `${thousands(count)} ${noun}${count === 1 ? '' : 's'}`;
}
