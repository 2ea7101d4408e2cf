import { createHash } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { type Manifest, manifestText } from '../src/node/export/manifest.js';

export const steps = 'strict digraph DiskGraph {\n}\n'.repeat(100);
export const states = '<<"S", <<1>>>>\n';
const moduleText = '---- MODULE M ----\n====\n';

/** The manifest that {@link writeExport} writes. */
export const manifest: Manifest = {
  format: 1,
  model: 'M',
  module: 'S',
  tlc: { version: 'TLC2 Version 2.18 of 20 March 2023', jar: sha256('jar'), origin: 'tla2tools v1.7.4' },
  sources: { 'M.cfg': sha256('INIT Init'), 'M.tla': sha256(moduleText) },
  commands: ['java -cp tla2tools.jar tlc2.TLC M'],
  checked: { invariants: ['Inv'], properties: [] },
  counts: { distinct: 1, generated: 1, depth: 1 },
  variables: ['x'],
  operators: [{ name: 'V!SafeAt', formals: [{ name: 'b', constant: 'Ballot' }] }],
  labels: [{ label: 'Go_1', action: 'Go', parameters: ['1'] }],
  files: {
    'steps.dot': { sha256: sha256(steps), bytes: steps.length },
    'states.txt': { sha256: sha256(states), bytes: states.length },
  },
};

/** Writes an export and its specification into two subdirectories. */
export function writeExport(dir: string): { readonly dir: string; readonly specs: string } {
  const dirs = { dir: join(dir, 'export'), specs: join(dir, 'specs') };
  mkdirSync(dirs.dir);
  mkdirSync(dirs.specs);
  writeFileSync(join(dirs.dir, 'steps.dot.gz'), gzipSync(steps));
  writeFileSync(join(dirs.dir, 'states.txt.gz'), gzipSync(states));
  writeFileSync(join(dirs.dir, 'manifest.json'), manifestText(manifest));
  writeFileSync(join(dirs.specs, 'M.tla'), moduleText);
  writeFileSync(join(dirs.specs, 'M.cfg'), 'INIT Init');
  return dirs;
}

function sha256(text: string): string {
  return createHash('sha256').update(text).digest('hex');
}
