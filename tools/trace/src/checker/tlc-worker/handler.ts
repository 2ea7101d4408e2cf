import { availableParallelism } from 'node:os';
import { InputError } from '@synod/tla';
import { findTlc } from '@synod/tlc';
import { parseAddress, runWorker } from '@synod/tlc/internal';

export interface WorkerFlags {
  readonly bind: string;
  readonly workers?: number;
  /** In seconds. */
  readonly wait?: number;
}

/** `synod tlc-worker SERVER --bind ADDRESS` */
export async function tlcWorkerCommand(address: string, flags: WorkerFlags): Promise<number> {
  const { bind, workers, wait } = flags;
  const [server, { host }] = [parseAddress(address), parseAddress(bind)];
  if (host !== bind)
    throw new InputError('address', `--bind takes an IP address without a port, such as ${host}`);
  const tlc = await findTlc({ log: (text) => console.error(`synod: ${text}`) });
  console.error(
    `synod: starting a worker on ${host}, without authentication: anyone who can connect can run code as you`,
  );
  console.error(`synod: waiting${wait === undefined ? '' : ` up to ${wait} s`} for the server at ${address}`);
  const exitCode = await runWorker(tlc, { server, host, threads: workers ?? availableParallelism() }, wait);
  if (exitCode !== 0) throw new InputError('tlc', `the worker failed with exit code ${exitCode}`);
  return 0;
}
