// Runs a restore, an import or a backup, and kills itself after a number of file operations.
// Only operations that change files count: a kill at a read or a sync leaves the same files as one just before it.
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';

const [command, source, target, count] = process.argv.slice(2);
let remaining = Number(count);

function countOperation(result) {
  remaining -= 1;
  if (remaining === 0) process.kill(process.pid, 'SIGKILL');
  return result;
}

function intercept(owner, name, isChange = () => true) {
  const original = owner[name];
  owner[name] = function (...args) {
    if (!isChange(...args)) return original.apply(this, args);
    const last = args.at(-1);
    if (typeof last === 'function')
      return original.apply(this, [...args.slice(0, -1), (...results) => last(...countOperation(results))]);
    const result = original.apply(this, args);
    return result instanceof Promise ? result.then(countOperation) : countOperation(result);
  };
}

const handle = await fs.promises.open(import.meta.filename);
await handle.close();
for (const name of ['write', 'truncate']) intercept(Object.getPrototypeOf(handle), name);
for (const name of ['mkdir', 'rename', 'rm', 'rmdir', 'unlink', 'writeFile']) intercept(fs.promises, name);
for (const name of ['mkdirSync', 'write']) intercept(fs, name);
intercept(fs.promises, 'open', (_, flags) => flags === 'w');
syncBuiltinESMExports();

// Imported only now, because the disk module keeps references to some of these functions.
const { backUp } = await import('../src/client/backup.js');
const { importEtcd } = await import('../src/import-etcd.js');
const { restoreBackup } = await import('../src/restore-backup.js');
const { store } = await import('../src/store/state-machine.js');
const member = { id: 'b1', data: target, address: '' };
if (command === 'restore') await restoreBackup(store, source, member);
else if (command === 'import-etcd') await importEtcd(source, member);
else await backUp([source], target);
