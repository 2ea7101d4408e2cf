// @module-tag tlc
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { temporaryDir } from '@synod/testing';
import { InputError } from '@synod/tla';
import { verifyManifest } from '@synod/tla/node';
import { describe, expect, it } from 'vitest';
import { consensusPlan, paxosPlan, specsFolder } from '../../test/plans.js';
import { findTlc, type Tlc } from '../find.js';
import { exportModel } from './model.js';
import type { ExportPlan } from './plan.js';

// These tests never download TLC. They are skipped if no jar is available.
const tlc = await findTlc({ offline: true }).catch((error: unknown) => {
  if (error instanceof InputError && (error.code === 'no-tlc' || error.code === 'no-java')) return undefined;
  throw error;
});
const options = { tlc: tlc as Tlc };

async function exportError(plan: ExportPlan, dir: string): Promise<InputError> {
  const error: unknown = await exportModel(plan, dir, options).catch((reason: unknown) => reason);
  if (!(error instanceof InputError)) throw new Error(`expected a rejection, got ${String(error)}`);
  return error;
}

/** Copies the specifications, and replaces a string in one file. */
function specsWith(file: string, before: string, after: string): string {
  const dir = join(temporaryDir(), 'specs');
  cpSync(specsFolder, dir, { recursive: true });
  const text = readFileSync(join(dir, file), 'utf8');
  expect(text).toContain(before);
  writeFileSync(
    join(dir, file),
    text.replace(before, () => after),
  );
  return dir;
}

describe.skipIf(tlc === undefined)('exportModel, with the real TLC', () => {
  it('writes states, transitions and a manifest, reproducibly', async () => {
    const dir = temporaryDir();
    const [first, second] = [join(dir, 'first'), join(dir, 'second')];
    const manifest = await exportModel(paxosPlan, first, options);
    await exportModel(paxosPlan, second, options);
    expect(readdirSync(dir)).toEqual(['first', 'second']);
    expect(readdirSync(first)).toEqual(['manifest.json', 'states.txt.gz', 'steps.dot.gz']);
    for (const name of readdirSync(first)) {
      expect(readFileSync(join(first, name)).equals(readFileSync(join(second, name)))).toBe(true);
    }
    expect(await verifyManifest(first, specsFolder)).toEqual(manifest);
    expect(manifest.checked).toEqual({
      invariants: ['TypeOK', 'Inv'],
      properties: ['ImplementsVoting', 'ImplementsConsensus'],
    });
    expect(Object.keys(manifest.sources)).toHaveLength(5);
    expect(readFileSync(join(first, 'manifest.json'), 'utf8')).not.toContain(dir);

    const states = gunzipSync(readFileSync(join(first, 'states.txt.gz')))
      .toString()
      .trimEnd()
      .split('\n');
    expect(states).toHaveLength(25);
    expect(states[0]).toBe(
      '<<"S", <<(a1 :> -1), (a1 :> -1), (a1 :> None), {}>>, (a1 :> {}), TRUE, TRUE, {<<0, v1>>}, {}>>',
    );
    const steps = gunzipSync(readFileSync(join(first, 'steps.dot.gz'))).toString();
    expect(steps.match(/ -> .*label="Phase2b_a1"/g)?.length).toBeGreaterThan(0);
  });

  it('exports a specification whose only action is Next, uncompressed and with several workers', async () => {
    const dir = join(temporaryDir(), 'out');
    const progress: string[] = [];
    const onProgress = (text: string): number => progress.push(text);
    const manifest = await exportModel(consensusPlan, dir, {
      ...options,
      raw: true,
      judge: false,
      onProgress,
    });
    expect(readdirSync(dir)).toEqual(['manifest.json', 'states.txt', 'steps.dot']);
    expect(readFileSync(join(dir, 'steps.dot'), 'utf8').match(/label="Next_"/g)).toHaveLength(3);
    expect(manifest.commands).toHaveLength(1);
    expect(manifest.checked).toEqual({ invariants: [], properties: [] });
    expect(progress.length).toBeGreaterThan(0);
    expect(await verifyManifest(dir, specsFolder)).toEqual(manifest);
  });

  it('rejects unexpected statistics, and keeps the previous export', async () => {
    const dir = join(temporaryDir(), 'out');
    mkdirSync(dir);
    writeFileSync(join(dir, 'old'), '');
    const error = await exportError(
      { ...consensusPlan, expected: { distinct: 4, generated: 4, depth: 3 } },
      dir,
    );
    expect(error.code).toBe('unexpected-figures');
    expect(error.message).toContain(
      'TLC reported 4 / 4 / 2 (distinct / generated / depth), expected 4 / 4 / 3',
    );
    expect(readdirSync(dir)).toEqual(['old']);
  });

  it('detects an action instance that the plan omits', async () => {
    const dir = join(temporaryDir(), 'out');
    const instances = paxosPlan.instances.filter(({ parameters }) => parameters[0] !== '1');
    expect(await exportError({ ...paxosPlan, instances }, dir)).toMatchObject({ code: 'unexpected-figures' });
    expect(existsSync(dir)).toBe(false);
  });

  it('detects an action that is not part of Next', async () => {
    const dir = join(temporaryDir(), 'out');
    const specs = specsWith('Consensus.tla', 'Spec ==', "Wrong == chosen = {} /\\ chosen' = Value\nSpec ==");
    const instances = [{ action: 'Wrong', parameters: [] }];
    const error = await exportError({ ...consensusPlan, specsFolder: specs, instances }, dir);
    expect(error.message).toContain('a step of the export is not a step of Next');
    expect(existsSync(dir)).toBe(false);
  });

  it('reports an invariant violation', async () => {
    const dir = join(temporaryDir(), 'out');
    const specs = specsWith('Consensus.tla', "chosen' = {v}", "chosen' = Value");
    const error = await exportError({ ...consensusPlan, specsFolder: specs }, dir);
    expect(error).toMatchObject({
      code: 'violation',
      message: 'TLC found an error in MCConsensus: Invariant Inv is violated',
      cause: { trace: [expect.stringContaining('chosen = {}'), expect.stringContaining('{v1, v2, v3}')] },
    });
    expect(existsSync(dir)).toBe(false);
  });

  it('reports a parse error', async () => {
    const dir = join(temporaryDir(), 'out');
    const specs = specsWith('Consensus.tla', 'Spec == Init', 'Spec == Inid');
    const error = await exportError({ ...consensusPlan, specsFolder: specs }, dir);
    expect(error.code).toBe('tlc-failed');
    expect(error.message).toMatch(
      /^TLC could not check MCConsensus \(the specification could not be parsed\): /,
    );
    expect(error.message).toContain("Unknown operator: `Inid'");
    expect(error.message).not.toContain('\n');
  });

  it('stops when the signal is aborted', async () => {
    const dir = temporaryDir();
    const signal = AbortSignal.abort();
    const stopped = exportModel(consensusPlan, join(dir, 'out'), { ...options, signal });
    await expect(stopped).rejects.toMatchObject({ code: 'interrupted' });
    expect(readdirSync(dir)).toEqual([]);
  });
});
