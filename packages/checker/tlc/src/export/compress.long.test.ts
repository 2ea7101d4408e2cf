import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { temporaryDir } from '@synod/testing';
import { describe, expect, it } from 'vitest';
import { sha256 } from '../model-sources.js';
import { compressFile } from './compress.js';
import { dotCounter, stateCounter } from './count-lines.js';

function fail(): never {
  throw new Error('no good');
}

describe('compressFile', () => {
  it.each([
    ['with a final newline', '\n'],
    ['without a final newline', ''],
  ])('reports every line across chunk boundaries: %s', async (_, end) => {
    const dir = temporaryDir();
    const file = join(dir, 'in');
    // More than two read chunks.
    const lines = Array.from(
      { length: 60_000 },
      (_value, index) => `line ${index} ${'é'.repeat(index % 40)}`,
    );
    const text = lines.join('\n') + end;
    writeFileSync(file, text);
    const seen: string[] = [];
    const digest = await compressFile(file, join(dir, 'a.gz'), (line) => seen.push(line.toString()));
    expect(seen).toEqual(lines);
    expect(digest).toEqual({ sha256: sha256(text), bytes: Buffer.byteLength(text) });
    expect(gunzipSync(readFileSync(join(dir, 'a.gz'))).toString()).toBe(text);
    expect(await compressFile(file, undefined, () => {})).toEqual(digest);
  });

  it('is reproducible', async () => {
    const dir = temporaryDir();
    const file = join(dir, 'in');
    writeFileSync(file, 'some text\n'.repeat(1000));
    for (const name of ['a.gz', 'b.gz']) await compressFile(file, join(dir, name), () => {});
    const compressed = readFileSync(join(dir, 'a.gz'));
    expect(compressed.equals(readFileSync(join(dir, 'b.gz')))).toBe(true);
    expect(compressed.readUInt32LE(4)).toBe(0);
  });

  it('propagates an error from the line callback', async () => {
    const dir = temporaryDir();
    const file = join(dir, 'in');
    writeFileSync(file, 'a\nb\n');
    await expect(compressFile(file, join(dir, 'a.gz'), fail)).rejects.toThrow('no good');
    await expect(compressFile(file, undefined, fail)).rejects.toThrow('no good');
  });
});

describe('dotCounter', () => {
  const lines = [
    'strict digraph DiskGraph {',
    'nodesep=0.35;',
    '-1 [label="x = \\"-2 -> 3 [label=\\"",style = filled]',
    '-1 -> 2 [label="Go_1",color="black",fontcolor="black"];',
    '2 [label="x = 0"];',
    '2 -> 2 [label="Go_1",color="black",fontcolor="black"];',
    '{rank = same; -1;2;}',
    '}',
  ];

  it('counts nodes and edges', () => {
    const counts = { nodes: 0, edges: 0 };
    const count = dotCounter(['Go_1'], counts);
    for (const line of lines) count(Buffer.from(line));
    expect(counts).toEqual({ nodes: 2, edges: 2 });
  });

  it.each([['1 -> 2 [label="Go",color="black"];'], ['1 -> 2;'], ['1 -> 2 [style="dashed"];']])(
    'rejects %s',
    (line) => {
      const count = dotCounter(['Go_1'], { nodes: 0, edges: 0 });
      expect(() => count(Buffer.from(line))).toThrow(expect.objectContaining({ code: 'unknown-label' }));
    },
  );
});

describe('stateCounter', () => {
  it('counts states, and rejects any other output', () => {
    const counts = { states: 0 };
    const count = stateCounter(counts);
    count(Buffer.from('<<"S", <<1>>>>'));
    count(Buffer.from('<<"S", <<2>>>>'));
    expect(counts.states).toBe(2);
    expect(() => count(Buffer.from('hello'))).toThrow(
      expect.objectContaining({ code: 'foreign-output', message: expect.stringContaining('"hello"') }),
    );
  });
});
