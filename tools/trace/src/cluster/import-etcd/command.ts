import { type CommandDefinition, defineCommand } from '../../terminal/define-command.js';
import type { ImportEtcdOptions } from './handler.js';

export const addImportEtcd: CommandDefinition = defineCommand(
  `
Copy the data of a running etcd cluster into the data directory of the first member of a new cluster. Add the other members once it is running. All keys are read at one revision, and keep their revisions, versions and leases. Later writes are not copied, so stop etcd's clients first. A lost connection, an expired token or a compaction is retried. Progress is printed to standard error. Exit codes: 0 success, 2 error (nothing was written).
<endpoint>           an etcd client URL, such as https://10.0.0.1:2379
--config <file>      the new cluster's configuration, as for "synod serve" (required)
--id <name>          the first member (default: the member with a local address)
--tls-ca <file>      CA certificates that etcd's certificate is verified against
--tls-cert <file>    client certificate for etcd
--tls-key <file>     private key of the client certificate
--user <name>        etcd user, whose password is read from ETCDCTL_PASSWORD
--timeout <seconds>  timeout of each request to etcd (default: 30)
--json               print the result as JSON
synod import-etcd http://127.0.0.1:2379 --config synod.json --id a1`,
  async (_, endpoint: string, options: ImportEtcdOptions) =>
    (await import('./handler.js')).importEtcdCommand(endpoint, options),
);
