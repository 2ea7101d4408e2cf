/** The fields of a line of a trace segment, before they are validated. */
export type Fields = Readonly<Record<string, unknown>>;

export const isCount = (value: unknown): value is number =>
  Number.isSafeInteger(value) && (value as number) >= 0;

export const isNonEmptyString = (value: unknown): boolean => typeof value === 'string' && value !== '';

export const isObject = (value: unknown): value is Fields => typeof value === 'object' && value !== null;

export const isStringArray = (value: unknown): value is string[] =>
  Array.isArray(value) && value.every(isNonEmptyString);
