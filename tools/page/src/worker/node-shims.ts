// Takes the place of the Node modules that the Paxos kit and model-based testing import. `build.mjs` substitutes it.
import { str } from 'crc-32';

export { Buffer } from 'buffer';

export const crc32 = (text: string): number => str(text) >>> 0;

function fail(message: string): never {
  throw new Error(message);
}

/** The kit uses files only for a run that does not fit in memory. */
const noFile = (): never => fail('a browser has none, so use "synod page FILE"');

export {
  noFile as closeSync,
  noFile as openSync,
  noFile as readSync,
  noFile as unlinkSync,
  noFile as writeSync,
  noFile as randomUUID,
};
export const tmpdir = (): string => 'a temporary directory';
export const join = (...parts: readonly string[]): string => parts.join('/');
export const inspect = (value: unknown): string => JSON.stringify(value);
/** A worker has one realm, so `instanceof` is exact. */
export const types: { readonly [test: string]: (value: unknown) => boolean } = {
  isSet: (value) => value instanceof Set,
  isMap: (value) => value instanceof Map,
  isDate: (value) => value instanceof Date,
  isNativeError: (value) => value instanceof Error,
  isTypedArray: (value) => ArrayBuffer.isView(value),
};
const assert: { readonly fail: typeof fail } = { fail };
export default assert;
