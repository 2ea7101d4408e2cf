/** `JSON.stringify`, with each Set and Map written in the trace format instead of as `{}`. */
export function traceJson(value: object): string {
  const text = JSON.stringify(value);
  // A replacer slows down serialization, and most events do not need one.
  return text.includes('{}') ? JSON.stringify(value, replaceCollection) : text;
}

function replaceCollection(_: string, value: unknown): unknown {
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
