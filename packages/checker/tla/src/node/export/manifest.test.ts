import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryDir } from '@synod/testing';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { manifest, writeExport } from '../../../test/export.js';
import { InputError } from '../../index.js';
import { type Manifest, manifestText, parseManifest, readManifest } from './manifest.js';

/** Returns the manifest's text with the field at `path` replaced, or removed if no value is given. */
function altered(path: string, value?: unknown): string {
  const json: unknown = JSON.parse(manifestText(manifest));
  const keys = path.split('/');
  const last = keys.pop() as string;
  let parent = json as Record<string, unknown>;
  for (const key of keys) parent = parent[key] as Record<string, unknown>;
  parent[last] = value;
  return JSON.stringify(json);
}

/** Returns the parsed manifest or the InputError. */
function outcomeOf(text: string): Manifest | InputError {
  try {
    return parseManifest(text, 'manifest.json');
  } catch (error) {
    if (error instanceof InputError) return error;
    throw error;
  }
}

describe('a manifest', () => {
  it('round-trips through a file', async () => {
    const { dir } = writeExport(temporaryDir());
    expect(await readManifest(dir)).toEqual(manifest);
  });

  it('serializes identically regardless of property order', () => {
    const { model, sources, ...rest } = manifest;
    const reversed = Object.fromEntries(Object.entries(sources).toReversed());
    expect(manifestText({ sources: reversed, ...rest, model })).toBe(manifestText(manifest));
    expect(manifestText(manifest)).toMatch(/^\{\n {2}"format": 1,\n {2}"model": "M",\n/);
  });

  it('is reported if it is missing or empty', async () => {
    const dir = temporaryDir();
    const missing = { code: 'no-export', place: { file: join(dir, 'manifest.json') } };
    await expect(readManifest(dir)).rejects.toMatchObject(missing);
    writeFileSync(join(dir, 'manifest.json'), '');
    await expect(readManifest(dir)).rejects.toMatchObject({ code: 'wrong-manifest' });
    await expect(readManifest(join(dir, 'manifest.json'))).rejects.toMatchObject({ code: 'no-export' });
  });

  it.each([
    ['', 'invalid JSON'],
    ['{"format": 1', 'invalid JSON'],
    ['[]', 'the manifest must be an object'],
    [altered('format', 2), 'unsupported format 2 (expected 1)'],
    [altered('model'), 'model is missing'],
    [altered('model', '../M'), 'model must be an identifier'],
    [altered('tlc/jar', 'abc'), 'tlc.jar must be a SHA-256 hash'],
    [altered('tlc/origin', 'somewhere'), 'tlc.origin must be one of'],
    [altered('sources', {}), 'sources must not be empty'],
    [altered('sources/..~M.tla', 'abc'), 'sources must be keyed by .tla or .cfg file names'],
    [altered('sources/M.tla', 7), 'sources["M.tla"] must be a string'],
    [altered('commands', 'java'), 'commands must be an array'],
    [altered('checked/properties'), 'checked.properties is missing'],
    [altered('counts/depth', -1), 'counts.depth must be a non-negative integer'],
    [altered('counts/distinct', '1'), 'counts.distinct must be a non-negative integer'],
    [altered('variables', [1]), 'variables[0] must be a string'],
    [altered('operators/0/formals/0/constant', ''), 'operators[0].formals[0].constant must be a string'],
    [altered('labels/0/parameters'), 'labels[0].parameters is missing'],
    [altered('files/states.txt'), 'files["states.txt"] is missing'],
    [altered('files/steps.dot/bytes', 0.5), 'files["steps.dot"].bytes must be a non-negative integer'],
  ])('is rejected if it is invalid: %#', (text, message) => {
    const read = (): unknown => parseManifest(text, 'manifest.json');
    expect(read).toThrow(message);
    expect(read).toThrow(
      expect.objectContaining({ code: 'wrong-manifest', place: { file: 'manifest.json' } }),
    );
  });

  it('never causes an error other than InputError', async () => {
    const paths = [
      'model',
      'tlc',
      'sources/M.tla',
      'checked/invariants',
      'operators/0',
      'labels/0/label',
      'files',
    ];
    await fc.assert(
      fc.property(fc.constantFrom(...paths), fc.jsonValue(), (path, value) => {
        const outcome = outcomeOf(altered(path, value));
        expect('model' in outcome || outcome.code === 'wrong-manifest').toBe(true);
      }),
    );
  });
});
