// TLC keeps only the low byte of each character, both in fingerprints and in the part of its queue that is on disk.
import { InputError } from '../error.js';

const maxStatesInMemory = 4_000_000;

/** What a run of TLC needs so that it corrupts no string. */
export interface NonAsciiGuard {
  readonly java: readonly string[];
  /** @throws InputError `non-ascii` if a run with this many distinct states may have written some to disk */
  readonly checkStateCount: (distinct: number) => void;
}

/**
 * @param code the modules and the cfg file, without comments
 * @throws InputError `non-ascii` if the fingerprints of two string literals collide
 */
export function nonAsciiGuard(code: readonly string[]): NonAsciiGuard {
  const literals = new Set(code.flatMap((text) => text.match(/"(?:[^"\\\n]|\\.)*"/g) ?? []));
  const nonAscii = [...literals].find((literal) => /\P{ASCII}/u.test(literal));
  if (nonAscii === undefined) return { java: [], checkStateCount: () => {} };
  const byLowBytes = new Map<string, string>();
  for (const literal of literals) {
    const lowBytes = literal.replaceAll(/[^]/g, (unit) => String.fromCharCode(unit.charCodeAt(0) % 256));
    const other = byLowBytes.get(lowBytes);
    if (other !== undefined)
      throw new InputError(
        'non-ascii',
        `TLC gives ${other} and ${literal} the same fingerprint, and would merge their states: use ASCII strings`,
      );
    byLowBytes.set(lowBytes, literal);
  }
  return {
    java: [`-Dtlc2.tool.queue.DiskStateQueue.BufSize=${maxStatesInMemory}`],
    checkStateCount(distinct) {
      if (distinct > maxStatesInMemory)
        throw new InputError(
          'non-ascii',
          `with more than ${maxStatesInMemory} states, TLC may corrupt ${nonAscii} on disk: use ASCII strings`,
        );
    },
  };
}
