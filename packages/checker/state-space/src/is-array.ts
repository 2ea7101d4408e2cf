import type { Json } from '@synod/tla';

/** Like `Array.isArray`, but also narrows readonly arrays. */
export function isArray(json: Json): json is readonly Json[] {
  return Array.isArray(json);
}
