// The baseline of the benchmarks that have no peer.
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import type { BenchContext } from './row.js';

export const release = { name: '1.6.0', commit: '77aba5dd4' };

export const noSlower = { type: 'cpu', max: 1.1 } as const;

/** A built clone of the release. */
export function releaseClone({ root, releaseDir }: BenchContext): string {
  const script = join(root, 'tools/dev/setup/earlier.mjs');
  return releaseDir ?? execFileSync(process.execPath, [script, release.commit], { encoding: 'utf8' }).trim();
}
