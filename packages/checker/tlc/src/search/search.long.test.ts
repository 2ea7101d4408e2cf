import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import type { Tlc } from '../find.js';
import { searchWithTlc } from './search.js';

const frame = (code: number, text: string, severity = 0): string =>
  `@!@!@STARTMSG ${code}:${severity} @!@!@\n${text}\n@!@!@ENDMSG ${code} @!@!@\n`;
const checkpoint = frame(2196, 'Checkpointing completed');
const error = frame(1000, 'failed', 1);
const success = [
  frame(2193, 'Model checking completed. No error has been found.'),
  frame(2199, '9 states generated, 5 distinct states found, 0 states left on queue.'),
  frame(2186, 'Finished'),
].join('');
const saved = `printf %s '${checkpoint}'; until grep -q '"queue"' saved/checkpoint.json; do sleep 0.05; done`;

// A script replaces Java, because the real TLC cannot be made to write a checkpoint at a chosen point.
it.each([
  ['a pass', false, `${saved}; printf %s '${success}'`],
  ['a violation', false, `${saved}; printf %s '${error}'; exit 12`],
  ['a failure of TLC', true, `${saved}; printf %s '${error}'; exit 150`],
  [
    'an error that arrives with it',
    false,
    `printf %s '${checkpoint}${error}' > out; cat out; sleep 0.5; exit 153`,
  ],
])('after %s, the checkpoint remains: %s', async (_, remains, script) => {
  const dir = mkdtempSync(join(tmpdir(), 'synod-search-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  // The header of an empty queue.
  writeFileSync(join(dir, 'queue.chkpt'), '0000000000000001000000000000000000002000', 'hex');
  const java = join(dir, 'java');
  const setup = `cd '${dir}'; mkdir -p saved/tlc-states/run; cp queue.chkpt saved/tlc-states/run`;
  writeFileSync(java, `#!/bin/sh\n${setup}\n${script}\n`, { mode: 0o755 });
  await searchWithTlc({
    tlc: { java, jar: 'tlc.jar', sha256: '' } as Tlc,
    root: 'M',
    modules: new Map(),
    bundled: new Map(),
    libraries: [],
    cfg: '',
    invariants: [],
    properties: [],
    omittedProperties: [],
    checkDeadlock: true,
    threads: 1,
    checkpoint: { dir: join(dir, 'saved'), intervalMs: 1, recover: false },
    server: undefined,
    signal: new AbortController().signal,
    onProgress: () => {},
    onStatus: () => {},
    onPrint: undefined,
  });
  expect(existsSync(join(dir, 'saved/checkpoint.json'))).toBe(remains);
});
