// Gives every run the same random values, for `crypto` only on request. The original is always called first, so that it validates the arguments.
import crypto from 'node:crypto';
import { captureStack } from './location.js';
import { type Callable, replace } from './replace.js';
import type { Sandbox } from './sandbox.js';

type Random = () => number;
type Seeder = (random: Random, real: unknown, args: readonly unknown[]) => unknown;

/** Libraries such as nanoid fill a pool that outlives a run. Refilling it with the same bytes would repeat their IDs. */
const minPoolBytes = 256;

const seeders: Readonly<Record<string, Seeder>> = {
  randomBytes: (random, real) => fill(random, real as Buffer),
  randomFillSync: seedBuffer,
  getRandomValues: seedBuffer,
  randomInt(random, _, [first, second]) {
    const [min, max] = second === undefined ? [0, Number(first)] : [Number(first), Number(second)];
    return min + Math.floor(random() * (max - min));
  },
  randomUUID: (random) =>
    'xxxxxxxx-xxxx-4xxx-yxxx-xxxxxxxxxxxx'.replaceAll(/[xy]/g, (digit) =>
      Math.floor(digit === 'x' ? random() * 16 : 8 + random() * 4).toString(16),
    ),
};

const originals = [crypto, crypto.webcrypto].flatMap((owner) =>
  Object.keys(seeders).map((name) => ({ owner, name, original: Reflect.get(owner, name) as unknown })),
);

export function replaceRandomness(): void {
  const isMocked = !String(Math.random).includes('[native code]');
  replace(Math, ['random'], (sandbox, _, callOriginal) => {
    sandbox.doubts.randomDraw ??= captureStack();
    return isMocked ? callOriginal() : sandbox.random();
  });
  for (const { owner, name, original } of originals) {
    const seed =
      Reflect.get(owner, name) === original && !('mock' in Object(original)) ? seeders[name] : undefined;
    replace(owner, [name], (sandbox, args, callOriginal) => {
      noteDraw(sandbox);
      if (seed === undefined) return callOriginal();
      const takesCallback =
        (name === 'randomBytes' || name === 'randomInt') && typeof args.at(-1) === 'function';
      const callback = takesCallback ? (args.pop() as Callable) : undefined;
      const { cryptoRandom } = sandbox;
      const value = cryptoRandom === undefined ? callOriginal() : seed(cryptoRandom, callOriginal(), args);
      if (callback === undefined) return value;
      return sandbox.pause(`crypto.${name}`, () => callback(null, value));
    });
  }
  scheduleWebCrypto();
}

/** These have no effect but their result, so only the turn in which it arrives is open. */
function scheduleWebCrypto(): void {
  const prototype: object = Object.getPrototypeOf(crypto.subtle);
  for (const name of Object.keys(prototype)) {
    // A mock on the instance stays in the sandbox.
    replace(prototype, [name], (sandbox, _, callOriginal) => {
      if (name === 'generateKey') noteDraw(sandbox);
      // It starts now, because it copies its arguments.
      const promise = sandbox.resources.untracked(() => {
        const started = callOriginal() as Promise<unknown>;
        started.catch(() => undefined);
        return started;
      });
      return sandbox.perform(`crypto.subtle.${name}`, () => promise);
    });
  }
}

function noteDraw({ doubts }: Sandbox): void {
  doubts.cryptoDraw ??= captureStack();
}

function seedBuffer(
  random: Random,
  real: unknown,
  [, offset = 0, size = Infinity]: readonly unknown[],
): unknown {
  const bytes = ArrayBuffer.isView(real)
    ? new Uint8Array(real.buffer, real.byteOffset, real.byteLength)
    : new Uint8Array(real as ArrayBuffer);
  const unit = (real as Partial<Uint8Array>).BYTES_PER_ELEMENT ?? 1;
  if (bytes.length < minPoolBytes)
    fill(random, bytes.subarray(Number(offset) * unit).subarray(0, Number(size) * unit));
  return real;
}

function fill(random: Random, bytes: Uint8Array): Uint8Array {
  for (let i = 0; i < bytes.length; i++) bytes[i] = random() * 256;
  return bytes;
}
