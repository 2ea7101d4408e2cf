import { createHash } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { temporaryDir } from '@synod/testing';
import { describe, expect, it } from 'vitest';
import { manifest } from '../../../test/export.js';
import { matchesSourceHash, withLineEnding } from './line-endings.js';
import { readExportFile, verifySources } from './verify.js';

const sha256 = (content: string | Buffer): string => createHash('sha256').update(content).digest('hex');

describe.each([
  ['LF', 'CRLF', 'é\nb\n', 'é\r\nb\r\n'],
  ['CRLF', 'LF', 'é\r\nb\r\n', 'é\nb\n'],
])('an export with %s that is checked out with %s', (_from, _to, exported, checkedOut) => {
  const digest = { sha256: sha256(exported), bytes: Buffer.byteLength(exported) };
  const recorded = {
    ...manifest,
    sources: { 'M.tla': digest.sha256 },
    files: { ...manifest.files, 'steps.dot': digest },
  };
  function checkOut(content: string): string {
    const dir = temporaryDir();
    for (const name of ['M.tla', 'steps.dot']) writeFileSync(join(dir, name), content);
    return dir;
  }

  it('is valid, and is read as it was exported', async () => {
    const dir = checkOut(checkedOut);
    await verifySources(recorded, dir);
    expect(await text(readExportFile(dir, recorded, 'steps.dot'))).toBe(exported);
  });

  it.each(['c', 'b ', '\nb', '\rb'])('is rejected once b is changed to %j', async (edit) => {
    const dir = checkOut(checkedOut.replace('b', edit));
    await expect(verifySources(recorded, dir)).rejects.toMatchObject({ code: 'stale-export' });
    await expect(text(readExportFile(dir, recorded, 'steps.dot'))).rejects.toMatchObject({
      code: 'altered-file',
    });
  });
});

it('UTF-16 characters that contain the bytes of CRLF are not line endings', () => {
  const exported = Buffer.from('a\u0a0a', 'utf16le');
  expect(matchesSourceHash(exported, sha256(exported))).toBe(true);
  expect(matchesSourceHash(Buffer.from('a\u0a0d\u0a0d', 'utf16le'), sha256(exported))).toBe(false);
});

it.each(['\n', '\r\n'] as const)('a stream is converted to %j across chunks', async (ending) => {
  const chunks = Array.from(Buffer.from('é\r\nb\nc\r'), (byte) => Buffer.of(byte));
  expect(await text(withLineEnding(Readable.from(chunks), ending))).toBe(`é${ending}b${ending}c\r`);
});
