import type { EtcdImport, EtcdImportOptions } from '@synod/services';
import { InputError } from '@synod/tla';
import { counted, thousands } from '@synod/tla/internal';
import { printResult } from '../../terminal/json-result.js';
import { startInstructions } from '../member/force.js';
import { readMemberConfig, withUserErrors } from '../user-errors.js';
import { importProgress } from './progress.js';

export interface ImportEtcdOptions {
  readonly config: string;
  readonly id?: string;
  readonly tlsCa?: string;
  readonly tlsCert?: string;
  readonly tlsKey?: string;
  readonly user?: string;
  readonly timeout?: number;
  readonly json?: boolean;
}

/**
 * Runs `synod import-etcd`.
 *
 * @returns the exit code
 * @throws InputError if nothing was imported
 */
export function importEtcdCommand(endpoint: string, options: ImportEtcdOptions): Promise<0> {
  return withUserErrors<0>(async () => {
    const { config, json } = options;
    const { importEtcd } = await import('@synod/services');
    const { id, members, data, cluster, quotaBytes, maxRequestBytes } = await readMemberConfig(
      config,
      options.id,
    );
    const member = { id, data, address: members[id] ?? '', cluster, quotaBytes };
    const { onProgress, done } = importProgress();
    const imported = await importEtcd(endpoint, {
      ...member,
      ...connectionOptions(options),
      onProgress,
    }).finally(done);
    const { keys, leases, sourceRevision, revision } = imported;
    const warnings = warningsFor(imported, options, maxRequestBytes);
    for (const warning of warnings) console.error(`synod: warning: ${warning}`);
    const text = [
      `Imported ${counted(keys, 'key')} and ${counted(leases, 'lease')} at revision ${thousands(sourceRevision)} into ${data}.`,
      `The new cluster starts at revision ${thousands(revision)}. Start its first member:`,
      ...startInstructions(config, id, members),
    ].join('\n');
    return printResult(json, 0, { endpoint, id, data, cluster, ...imported, warnings }, text);
  });
}

function connectionOptions(options: ImportEtcdOptions): Pick<EtcdImportOptions, 'tls' | 'user' | 'timeout'> {
  const { tlsCa: ca, tlsCert: cert, tlsKey: key, user: name, timeout } = options;
  return {
    tls: {
      ...(ca !== undefined && { ca }),
      ...(cert !== undefined && { cert }),
      ...(key !== undefined && { key }),
    },
    user: name === undefined ? undefined : { name, password: readPassword() },
    timeout: timeout === undefined ? undefined : 1000 * timeout,
  };
}

/** The password is not a command-line option, because other users can see a process's arguments. */
function readPassword(): string {
  const password = process.env['ETCDCTL_PASSWORD'];
  if (password !== undefined) return password;
  throw new InputError(
    'options',
    '--user requires the password in the environment variable ETCDCTL_PASSWORD.',
  );
}

function warningsFor(
  { missedRevisions, endedLeases, maxKeyValueBytes }: EtcdImport,
  { user }: ImportEtcdOptions,
  maxRequestBytes = 1_572_864,
): readonly string[] {
  return [
    missedRevisions > 0 &&
      `etcd advanced by ${counted(missedRevisions, 'revision')} during the import, and the new cluster lacks those changes. ` +
        "To include them, stop etcd's clients and import again into an empty directory.",
    endedLeases > 0 &&
      `${counted(endedLeases, 'lease')} expired or ${endedLeases === 1 ? 'was' : 'were'} revoked during the import. The attached keys expire shortly after the new cluster starts.`,
    maxKeyValueBytes > maxRequestBytes &&
      `the largest key and value take ${thousands(maxKeyValueBytes)} bytes. Raise "maxRequestBytes", or clients will be unable to write a value of that size.`,
    user !== undefined &&
      'users and roles are not imported. Restrict access to the new cluster with client certificates.',
  ].filter((warning) => warning !== false);
}
