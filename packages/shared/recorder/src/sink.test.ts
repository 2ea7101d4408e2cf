import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { createSink, type FileOperations, fileSink } from './sink.js';

let dir: string;
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'recorder-'));
});
afterEach(() => rmSync(dir, { recursive: true }));

/** A disk whose successive writes accept these numbers of bytes. */
function disk(...writeSizes: readonly number[]): FileOperations & { text: string; readonly calls: string[] } {
  const rest = [...writeSizes];
  return {
    text: '',
    calls: [],
    open() {
      this.calls.push('open');
      return 3;
    },
    write(_, bytes) {
      this.calls.push('write');
      const accepted = Buffer.from(bytes).subarray(0, rest.shift() ?? 0);
      this.text += accepted.toString();
      return accepted.length;
    },
    sync() {
      this.calls.push('sync');
    },
    close() {
      this.calls.push('close');
    },
  };
}

it('appends, and creates the file at the first write', () => {
  const path = join(dir, 't.ndjson');
  const sink = fileSink(path, { sync: true });
  expect(() => readFileSync(path)).toThrow(/ENOENT/u);
  sink.write('one\n');
  expect(readFileSync(path, 'utf8')).toBe('one\n');
  sink.close();
  const other = fileSink(path);
  other.write('two ü\n');
  other.close();
  other.close();
  expect(readFileSync(path, 'utf8')).toBe('one\ntwo ü\n');
});

it('continues after short writes, and syncs at the end', () => {
  const files = disk(2, 1, 9);
  createSink(files, 't', { sync: true }).write('abcdef\n');
  expect(files.text).toBe('abcdef\n');
  expect(files.calls).toEqual(['open', 'write', 'write', 'write', 'sync']);
});

it('reports a full or failing disk', () => {
  const message = (reason: string): string =>
    `cannot write the trace t (${reason}). The process must stop, because its further steps would not be recorded.`;
  expect(() => createSink(disk(2), 't').write('abc\n')).toThrow(message('no bytes were written'));
  const full: FileOperations = {
    ...disk(),
    write() {
      throw new Error('ENOSPC: no space left on device, write');
    },
  };
  expect(() => createSink(full, 't').write('abc\n')).toThrow(
    message('ENOSPC: no space left on device, write'),
  );
  const path = join(dir, 'nowhere', 't.ndjson');
  expect(() => fileSink(path).write('abc\n')).toThrow(/cannot write the trace .*ENOENT/u);
});
