/** The fields of a line of a trace segment, before they are validated. */
export type Fields = Readonly<Record<string, unknown>>;

export type FieldCheck = (fields: Fields) => boolean;

export const isCount = (value: unknown): value is number =>
  Number.isSafeInteger(value) && (value as number) >= 0;

export const isNonEmptyString = (value: unknown): boolean => typeof value === 'string' && value !== '';

export const isObject = (value: unknown): value is Fields => typeof value === 'object' && value !== null;

export const isStringArray = (value: unknown): value is string[] =>
  Array.isArray(value) && value.every(isNonEmptyString);

/** A field that this version does not know could change the meaning of the others, so it makes a line invalid. */
export function hasOnly(fields: Fields, names: readonly string[]): boolean {
  for (const name in fields) if (!names.includes(name)) return false;
  return true;
}

/** Extends the validation of an action's fields: it may have no others than `names`, and those of every event. */
export function eventOf(names: readonly string[], isValid: FieldCheck = () => true): FieldCheck {
  const allowed = ['clock', 'action', ...names, 'wallTime'];
  return (fields) => hasOnly(fields, allowed) && isValid(fields);
}
