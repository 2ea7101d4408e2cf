/** `JSON.stringify`, with each Set, Map and bigint written in the trace format. */
export function traceJson(value: object): string {
  // A replacer slows down serialization, and most events do not need one.
  try {
    const text = JSON.stringify(value);
    if (!text.includes('{}')) return text;
  } catch {
    // The value has a bigint. Any other error is thrown again below.
  }
  return JSON.stringify(value, encodeNative);
}

function encodeNative(_: string, value: unknown): unknown {
  if (typeof value === 'bigint')
    return Number.isSafeInteger(Number(value)) ? Number(value) : { '#bigint': String(value) };
  // Unlike instanceof, the tag also identifies collections from another realm, such as a test runner's sandbox.
  const tag = Object.prototype.toString.call(value);
  if (tag === '[object Set]') return { '#set': [...(value as Set<unknown>)] };
  if (tag !== '[object Map]') return value;
  const entries = [...(value as Map<unknown, unknown>)];
  // A function without entries would match every function, whereas `[]` matches only the empty one.
  if (entries.length === 0) return [];
  const isRecord = entries.every(([key]) => typeof key === 'string' && !key.startsWith('#'));
  return isRecord ? Object.fromEntries(entries) : { '#map': entries };
}
