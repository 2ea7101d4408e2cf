import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { backUp, connectStore, replicate, restoreBackup, store } from '@synod/services';
import { freePorts } from '@synod/trace/faults/internal';

/**
 * Backs up a running store, restores the backup as a new cluster in `dir`, and reads keys from that cluster.
 *
 * @returns the value of each key, or undefined if it does not exist
 */
export async function readFromBackup(
  addresses: readonly string[],
  dir: string,
  keys: readonly string[],
): Promise<readonly (string | undefined)[]> {
  mkdirSync(dir, { recursive: true });
  const file = join(dir, 'backup');
  await backUp(addresses, file);
  const [port] = await freePorts(1);
  const address = `127.0.0.1:${port}`;
  const data = join(dir, 'b1');
  await restoreBackup(store, file, { id: 'b1', data, address, cluster: 'restored' });
  const member = await replicate(store, { id: 'b1', members: { b1: address }, cluster: 'restored', data });
  try {
    const client = await connectStore([address]);
    const entries = await Promise.all(keys.map((key) => client.get(key))).finally(() => client.close());
    return entries.map((entry) => entry?.value.toString());
  } finally {
    await member.stop();
  }
}
