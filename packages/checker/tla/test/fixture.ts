import { readFileSync } from 'node:fs';

/** Reads a fixture that TLC wrote. */
export function fixture(name: string): string {
  return readFileSync(new URL(`../fixtures/${name}`, import.meta.url), 'utf8');
}

/** Splits a fixture into chunks of `size` bytes. */
export function fixtureChunks(name: string, size: number): Uint8Array[] {
  const bytes = new TextEncoder().encode(fixture(name));
  return Array.from({ length: Math.ceil(bytes.length / size) }, (_, i) =>
    bytes.slice(i * size, (i + 1) * size),
  );
}

/** Returns the error that `run` throws, or undefined. */
export async function failure(run: () => unknown): Promise<unknown> {
  try {
    await run();
    return undefined;
  } catch (error) {
    return error;
  }
}
