import { spawnSync } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, it } from 'vitest';
import { type NewFile, writeNewDirectory } from '../../../src/checker/generate/output-directory.js';
import { root } from '../../synod.js';
import { slow } from '../validate/fixtures.js';
import { createGenerateFixture } from './fixtures.js';

const { dir, files } = createGenerateFixture();
const writer = pathToFileURL(join(root, 'tools/trace/dist/checker/generate/output-directory.js')).href;

describe('writing an output directory', () => {
  it.each([['new'], ['existing']])('leaves nothing behind after SIGINT (%s directory)', slow, (name) => {
    if (name === 'existing') mkdirSync(join(dir, name));
    const before = files('.');
    const script = `
      import { writeNewDirectory } from ${JSON.stringify(writer)};
      function* texts() {
        yield { name: 'a', text: 'a' };
        process.kill(process.pid, 'SIGINT');
        for (let i = 0; i < 1000; i++) yield { name: String(i), text: 'b' };
        console.log('all were made');
      }
      await writeNewDirectory(${JSON.stringify(name)}, texts());`;
    const result = spawnSync(process.execPath, ['--input-type=module', '-e', script], {
      cwd: dir,
      encoding: 'utf8',
    });
    expect({ signal: result.signal, stdout: result.stdout }).toEqual({ signal: 'SIGINT', stdout: '' });
    expect(files('.')).toEqual(before);
    expect(files('.').includes(name) ? files(name) : []).toEqual([]);
  });

  it('leaves nothing behind after an error', async () => {
    const before = files('.');
    function* failing(): Iterable<NewFile> {
      yield { name: 'a', text: 'a' };
      throw new Error('no more');
    }
    await expect(writeNewDirectory(join(dir, 'failed'), failing())).rejects.toThrow('no more');
    expect(files('.')).toEqual(before);
  });
});
