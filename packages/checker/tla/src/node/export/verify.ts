import { createHash } from 'node:crypto';
import { createReadStream, readFileSync } from 'node:fs';
import { access, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { InputError } from '../../error.js';
import { bundledFile, specFile } from '../find-modules.js';
import { fileError } from '../read-file.js';
import { type LineEnding, matchesSourceHash, withLineEnding } from './line-endings.js';
import { type ExportFile, exportFiles, type FileDigest, type Manifest, readManifest } from './manifest.js';

/**
 * Checks that an exported state graph is up to date with its specification, apart from line endings. This only hashes a
 * few small files.
 *
 * @param specsDir the directory of the model's modules and cfg file
 * @param exportCommand the command that regenerates the export, for the error message
 * @throws InputError `stale-export`, naming a file that has changed since the export
 */
export async function verifySources(
  manifest: Manifest,
  specsDir: string,
  exportCommand: string = `synod export ${manifest.model}`,
): Promise<void> {
  for (const [name, expected] of Object.entries(manifest.sources)) {
    const file = specFile(specsDir, name);
    const bytes = readIfExists(file);
    const isDependency = name.endsWith('.tla') && name !== `${manifest.model}.tla`;
    const used = bytes ?? (isDependency ? readIfExists(bundledFile(name) ?? file) : undefined);
    if (used !== undefined && matchesSourceHash(used, expected)) continue;
    const problem = bytes === undefined ? 'has been removed' : 'has changed';
    const message = `${problem} since ${manifest.model} was exported: run "${exportCommand}", or undo the change`;
    throw new InputError('stale-export', message, { file });
  }
}

/**
 * Streams the uncompressed content of an export file, and verifies it against the manifest. A mismatch may not be
 * detected until the end of the stream.
 *
 * @throws InputError `missing-file`, `not-a-file`, `no-access`, `truncated-gzip`, `broken-gzip`, `altered-file`
 */
export async function* readExportFile(
  dir: string,
  manifest: Manifest,
  name: ExportFile,
): AsyncGenerator<Uint8Array, void, undefined> {
  const compressed = join(dir, `${name}.gz`);
  const file = (await exists(compressed)) ? compressed : join(dir, name);
  if (file !== compressed && !(await exists(file))) {
    const message = `missing from the export of ${manifest.model}: restore the file, or export again`;
    throw new InputError('missing-file', message, { file: compressed });
  }
  const expected = manifest.files[name];
  // The read below reports any error.
  const ending =
    file === compressed ? undefined : await lineEndingToRestore(file, expected).catch(() => undefined);
  const source = createReadStream(file, { highWaterMark: 1 << 18 });
  // Pipeline errors surface on the last stream, which is consumed below.
  const content =
    file === compressed ? pipeline(source, createGunzip({ chunkSize: 1 << 18 }), () => {}) : source;
  try {
    yield* verifyChunks(ending === undefined ? content : withLineEnding(content, ending), expected, file);
  } catch (error) {
    throw toInputError(error, file);
  } finally {
    source.destroy();
  }
}

/** The line ending with which an uncompressed file was exported, if that and nothing else has changed since. */
async function lineEndingToRestore(file: string, expected: FileDigest): Promise<LineEnding | undefined> {
  const stats = await stat(file);
  if (!stats.isFile() || stats.size === expected.bytes || stats.size > 2 * expected.bytes) return undefined;
  const ending = stats.size > expected.bytes ? '\n' : '\r\n';
  const hash = createHash('sha256');
  for await (const chunk of withLineEnding(createReadStream(file), ending)) hash.update(chunk);
  return hash.digest('hex') === expected.sha256 ? ending : undefined;
}

/**
 * Hashes chunks as they pass through. Nothing is verified if the consumer stops early.
 *
 * @param file the file name, for error messages
 * @throws InputError `altered-file`
 */
async function* verifyChunks(
  chunks: AsyncIterable<Uint8Array>,
  expected: FileDigest,
  file: string,
): AsyncGenerator<Uint8Array, void, undefined> {
  const hash = createHash('sha256');
  let bytes = 0;
  const alteredFileError = (problem: string): InputError =>
    new InputError(
      'altered-file',
      `${problem}: the file was modified after TLC wrote it; restore it, or export again`,
      {
        file,
      },
    );
  for await (const chunk of chunks) {
    hash.update(chunk);
    bytes += chunk.length;
    if (bytes > expected.bytes)
      throw alteredFileError(`the content exceeds the ${expected.bytes} bytes listed in the manifest`);
    yield chunk;
  }
  if (bytes < expected.bytes)
    throw alteredFileError(`the content is ${bytes} bytes, but the manifest lists ${expected.bytes}`);
  const actual = hash.digest('hex');
  if (actual !== expected.sha256)
    throw alteredFileError(`the content has SHA-256 ${actual}, but the manifest lists ${expected.sha256}`);
}

/** Verifies every file of an export. Throws the errors of {@link readExportFile}. */
async function verifyFiles(dir: string, manifest: Manifest): Promise<void> {
  for (const name of exportFiles) {
    for await (const _ of readExportFile(dir, manifest, name)) {
      // Reading to the end verifies the file.
    }
  }
}

/**
 * Checks an export against both the current specification and its own manifest.
 *
 * @returns the manifest
 * @throws InputError if the export is missing, stale or corrupt
 */
export async function verifyManifest(dir: string, specsDir: string): Promise<Manifest> {
  const manifest = await readManifest(dir);
  await verifySources(manifest, specsDir);
  await verifyFiles(dir, manifest);
  return manifest;
}

function toInputError(error: unknown, file: string): unknown {
  const code = (error as NodeJS.ErrnoException).code;
  if (code === 'Z_BUF_ERROR') {
    return new InputError('truncated-gzip', 'truncated gzip file: restore it, or export again', { file });
  }
  if (code?.startsWith('Z_') === true) {
    return new InputError('broken-gzip', 'corrupt or not a gzip file: restore it, or export again', {
      file,
    });
  }
  return fileError(error, file);
}

function readIfExists(file: string): Buffer | undefined {
  try {
    return readFileSync(file);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  }
}

async function exists(file: string): Promise<boolean> {
  try {
    await access(file);
    return true;
  } catch {
    return false;
  }
}
