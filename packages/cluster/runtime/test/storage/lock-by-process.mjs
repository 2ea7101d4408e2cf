// The lock of an older release: a file whose name identifies the process. It does not work across containers. This is
// plain JavaScript, because the test runs it in a child process without a build step.
import { readdir, readFile, unlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';

export async function lockByProcess(dir) {
  const own = `lock.${process.pid}.${await startTimeOf(process.pid)}.1`;
  await writeFile(join(dir, own), '', { flag: 'wx' });
  for (const name of await readdir(dir)) {
    const [, pid, started] = /^lock\.([1-9]\d*)\.([\w-]+)\.\d+$/.exec(name) ?? [];
    if (name === own || pid === undefined) continue;
    if ((await startTimeOf(pid)) === started) {
      await unlink(join(dir, own));
      throw new Error(`in use by process ${pid}`);
    }
    await unlink(join(dir, name));
  }
  return () => unlink(join(dir, own));
}

/** The start time of a process and the boot ID, or undefined if the process does not exist. */
async function startTimeOf(pid) {
  try {
    const boot = await readFile('/proc/sys/kernel/random/boot_id', 'utf8');
    const stat = await readFile(`/proc/${pid}/stat`, 'utf8');
    return `${stat.slice(stat.lastIndexOf(')') + 2).split(' ')[19]}-${boot.slice(0, 8)}`;
  } catch {
    return undefined;
  }
}
