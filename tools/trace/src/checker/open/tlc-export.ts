import { existsSync } from 'node:fs';
import { join } from 'node:path';
import {
  certifyExport,
  type GraphCertificate,
  openExportDirectory,
  readTlcExport,
  type TlcExport,
  type TlcExportSource,
} from '@synod/conformance/internal';
import { type ModelEntry, type Project, verifyFreshness } from '@synod/models/internal';
import { InputError } from '@synod/tla';
import { type Manifest, readExportFile } from '@synod/tla/node';
import { readManifest } from '@synod/tla/node/internal';
import { type ExportPlan, exportModel, findTlc } from '@synod/tlc';
import { withScratch } from '@synod/tlc/internal';
import { planExport } from '../export/plan.js';
import { staleExportHook } from './specification.js';

/**
 * Reads a model's state graph from the committed TLC export in `traces/tlc`.
 *
 * @throws InputError if the export is missing, corrupt or stale
 */
export async function committedExport(
  project: Project,
  { entry }: { readonly entry: ModelEntry },
): Promise<TlcExport> {
  return readTlcExport(await committedSource(project, entry));
}

/**
 * Locates the committed export in `traces/tlc` without reading its graph.
 *
 * @throws InputError if the export is missing or stale
 */
export async function committedSource(
  project: Project,
  entry: ModelEntry,
): Promise<TlcExportSource & Pick<TlcExport, 'verifiedProperties'>> {
  const { name, committed } = entry;
  const dir = join(project.traces, name);
  if (!committed && !existsSync(join(dir, 'manifest.json'))) {
    const message = `the export of ${name} is too large to commit; use "synod conform ${name} --tlc", which runs TLC`;
    throw new InputError('no-export', message);
  }
  const manifest = await readManifest(dir);
  await verifyFreshness(manifest, project, staleExportHook);
  return {
    ...(await openExportSource(dir, manifest, entry)),
    verifiedProperties: manifest.checked.properties,
  };
}

/** Runs TLC on a model, reads the export and deletes its files. */
export async function exportWithTlc(
  project: Project,
  entry: ModelEntry,
  onProgress: (text: string) => void,
): Promise<TlcExport & Pick<TlcExportSource, 'counts'>> {
  // Drop the expected state counts: a specification with different counts should be compared, not rejected.
  const { expected: _, ...plan } = await planExport(project, entry);
  return withTemporaryExport(plan, onProgress, async (dir, manifest) => {
    const source = await openExportSource(dir, manifest, entry);
    return { ...(await readTlcExport(source)), counts: source.counts };
  });
}

/** Runs TLC on a model and returns the certificate (digest) of its state graph. */
export async function certifyWithTlc(
  project: Project,
  { entry }: { readonly entry: ModelEntry },
  onProgress: (text: string) => void,
): Promise<GraphCertificate> {
  const plan = { ...(await planExport(project, entry)), operators: [] };
  return withTemporaryExport(plan, onProgress, async (dir, manifest) => {
    const source = await openExportSource(dir, manifest, entry);
    const open = (): AsyncIterable<Uint8Array> => readExportFile(dir, manifest, 'steps.dot');
    return certifyExport({ ...source, steps: { open, file: source.steps.file } });
  });
}

async function withTemporaryExport<T>(
  plan: ExportPlan,
  onProgress: (text: string) => void,
  read: (dir: string, manifest: Manifest) => Promise<T>,
): Promise<T> {
  const tlc = await findTlc({ log: onProgress });
  return withScratch(async (dir, signal) => {
    const out = join(dir, plan.model);
    // `judge: false` skips the separate TLC run that checks invariants and properties.
    const options = { tlc, raw: true, judge: false, workers: 'auto', onProgress, signal } as const;
    const manifest = await exportModel(plan, out, options);
    onProgress('reading the TLC export');
    return read(out, manifest);
  });
}

/**
 * Checks TLC's state counts against specs/models.json. The depth is not checked: it is inexact with several workers.
 */
export function assertStateCounts(
  entry: ModelEntry,
  { distinct, generated }: TlcExportSource['counts'],
): void {
  if (distinct === entry.distinct && generated === entry.generated) return;
  const counts = `${distinct} distinct and ${generated} generated states`;
  const message = `TLC found ${counts} for ${entry.name}, but specs/models.json expects ${entry.distinct} and ${entry.generated}; correct that file or the specification`;
  throw new InputError('unexpected-figures', message);
}

/** Reads an export after checking that its manifest belongs to this model. */
export async function readExport(dir: string, manifest: Manifest, entry: ModelEntry): Promise<TlcExport> {
  return readTlcExport(await openExportSource(dir, manifest, entry));
}

/** @throws InputError if the export belongs to another model */
async function openExportSource(
  dir: string,
  manifest: Manifest,
  entry: ModelEntry,
): Promise<TlcExportSource> {
  if (manifest.model === entry.name && manifest.module === entry.module) return openExportDirectory(dir);
  const message = `expected the export of ${entry.name}, but found the export of ${manifest.model} (a model of ${manifest.module}); replace it, or run "synod export ${entry.name}"`;
  throw new InputError('other-model', message, { file: join(dir, 'manifest.json') });
}
