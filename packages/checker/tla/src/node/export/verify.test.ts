import { mkdirSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { temporaryDir } from '@synod/testing';
import { describe, expect, it } from 'vitest';
import { manifest, states, steps, writeExport } from '../../../test/export.js';
import { readExportFile, verifyManifest, verifySources } from './verify.js';

async function textOf(chunks: AsyncIterable<Uint8Array>): Promise<string> {
  const all: Uint8Array[] = [];
  for await (const chunk of chunks) all.push(chunk);
  return Buffer.concat(all).toString();
}

it('verifyManifest accepts an unmodified export', async () => {
  const { dir, specs } = writeExport(temporaryDir());
  expect(await verifyManifest(dir, specs)).toEqual(manifest);
});

describe('verifySources', () => {
  it('names the file that has changed', async () => {
    const { specs } = writeExport(temporaryDir());
    writeFileSync(join(specs, 'M.tla'), 'something else');
    await expect(verifySources(manifest, specs)).rejects.toMatchObject({
      code: 'stale-export',
      message: 'has changed since M was exported: run "synod export M", or undo the change',
      place: { file: join(specs, 'M.tla') },
    });
  });

  it('names the file that is missing', async () => {
    const { specs } = writeExport(temporaryDir());
    rmSync(join(specs, 'M.cfg'));
    await expect(verifySources(manifest, specs)).rejects.toMatchObject({
      code: 'stale-export',
      message: expect.stringMatching(/^has been removed since M was exported/),
      place: { file: join(specs, 'M.cfg') },
    });
  });
});

describe('readExportFile', () => {
  it('reads compressed and uncompressed files', async () => {
    const { dir } = writeExport(temporaryDir());
    expect(await textOf(readExportFile(dir, manifest, 'steps.dot'))).toBe(steps);
    rmSync(join(dir, 'states.txt.gz'));
    writeFileSync(join(dir, 'states.txt'), states);
    expect(await textOf(readExportFile(dir, manifest, 'states.txt'))).toBe(states);
  });

  it.each<[string, string, (file: string) => void]>([
    ['is missing', 'missing-file', (file) => rmSync(file)],
    [
      'is a directory',
      'not-a-file',
      (file) => {
        rmSync(file);
        mkdirSync(file);
      },
    ],
    ['is truncated', 'truncated-gzip', (file) => truncateSync(file, readFileSync(file).length - 12)],
    ['is empty', 'truncated-gzip', (file) => truncateSync(file)],
    ['is not gzip', 'broken-gzip', (file) => writeFileSync(file, steps)],
    ['is too long', 'altered-file', (file) => writeFileSync(file, gzipSync(`${steps}x`))],
    ['is too short', 'altered-file', (file) => writeFileSync(file, gzipSync(steps.slice(1)))],
    [
      'has different content',
      'altered-file',
      (file) => writeFileSync(file, gzipSync(steps.replace('{', '}'))),
    ],
    [
      'is corrupt',
      'broken-gzip',
      (file) => {
        const bytes = readFileSync(file);
        bytes[bytes.length - 6] = (bytes.at(-6) ?? 0) ^ 1;
        writeFileSync(file, bytes);
      },
    ],
  ])('rejects a file that %s', async (_, code, corrupt) => {
    const { dir } = writeExport(temporaryDir());
    const file = join(dir, 'steps.dot.gz');
    corrupt(file);
    const reading = textOf(readExportFile(dir, manifest, 'steps.dot'));
    await expect(reading).rejects.toMatchObject({ name: 'InputError', code, place: { file } });
  });

  it.each([
    [`${steps}x`, `the content exceeds the ${steps.length} bytes listed in the manifest`],
    [steps.slice(1), `the content is ${steps.length - 1} bytes, but the manifest lists ${steps.length}`],
    [steps.replace('{', '}'), 'the content has SHA-256'],
  ])('reports how the content differs from the manifest', async (content, message) => {
    const { dir } = writeExport(temporaryDir());
    writeFileSync(join(dir, 'steps.dot.gz'), gzipSync(content));
    await expect(textOf(readExportFile(dir, manifest, 'steps.dot'))).rejects.toThrow(message);
  });

  it('lets the consumer stop early', async () => {
    const { dir } = writeExport(temporaryDir());
    for await (const chunk of readExportFile(dir, manifest, 'steps.dot')) {
      expect(chunk.length).toBeGreaterThan(0);
      break;
    }
  });
});
