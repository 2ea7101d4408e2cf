// @module-tag unshare
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { root } from './synod.js';

// In a container the command is PID 1, to which Linux delivers only the signals that it handles.
const unshareFlags = ['--pid', '--fork', '--kill-child'];
const mayUnshare = spawnSync('unshare', [...unshareFlags, 'true']).status === 0;
const reason = mayUnshare ? '' : ' (skipped: unshare is not permitted here)';

test.skipIf(!mayUnshare)(`a waiting command exits on SIGTERM as PID 1 of a container${reason}`, async () => {
  const dir = mkdtempSync(join(tmpdir(), 'synod-pid-1-'));
  // A server that accepts connections and never responds.
  const silent = createServer().listen(0, '127.0.0.1');
  onTestFinished(() => {
    silent.close();
    rmSync(dir, { recursive: true });
  });
  await once(silent, 'listening');
  const { port } = silent.address() as AddressInfo;
  const config = join(dir, 'cluster.json');
  const nodes = [{ id: 'a1', address: `127.0.0.1:${port}` }];
  writeFileSync(config, JSON.stringify({ cluster: 'silent', nodes }));
  const command = [join(root, 'tools/trace/dist/bundle/main.js'), 'propose', 'A', '--config', config];
  const unshare = spawn('unshare', [...unshareFlags, process.execPath, ...command, '--timeout', '300']);
  const exited = once(unshare, 'exit');
  const [connection] = (await once(silent, 'connection')) as [{ destroy: () => void }];
  const { pid } = unshare;
  process.kill(Number(readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8')), 'SIGTERM');
  expect(await exited).toEqual([143, null]);
  connection.destroy();
});
