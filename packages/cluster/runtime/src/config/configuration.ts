import { type Cluster, type NodeId, validateCluster } from '@synod/roles';
import { defaultTiming } from '@synod/roles/internal';
import * as z from 'zod';
import { type Address, formatAddress, parseAddress } from '../transport/address.js';
import { resolveTlsPaths, type TlsFiles } from '../transport/tls/credentials.js';
import { parseJson, readJsonText, rejectConfiguration } from './json-file.js';

/**
 * Reads a configuration file.
 *
 * @throws RuntimeError `configuration`, with the file name and the problem
 */
export function readConfiguration(file: string): Configuration {
  return parseConfiguration(readJsonText(file), file);
}

/**
 * Parses the text of a configuration file.
 *
 * @param file the file name, for error messages
 * @throws RuntimeError `configuration`
 */
export function parseConfiguration(text: string, file: string): Configuration {
  const data = parseJson(text, configurationSchema, file);
  const cluster = toCluster(data);
  const [problem] = [...validateNodes(data), ...validateCluster(cluster)];
  if (problem !== undefined) rejectConfiguration(file, problem);
  const addresses = data.nodes.map(({ id, address }) => [id, parseNodeAddress(address, id, file)] as const);
  const duplicate = addresses.find(([, { host, port }], i) =>
    addresses.slice(0, i).some(([, other]) => other.host === host && other.port === port),
  );
  if (duplicate !== undefined)
    rejectConfiguration(file, `two nodes have the same address, ${formatAddress(duplicate[1])}.`);
  const listen = data.nodes.flatMap(({ id, listen: listenText }) =>
    listenText === undefined
      ? []
      : [
          [
            id,
            parseAddress(listenText) ??
              rejectConfiguration(
                file,
                `invalid listen address ${JSON.stringify(listenText)} for ${id}: expected HOST:PORT.`,
              ),
          ],
        ],
  );
  return {
    cluster,
    addresses: Object.fromEntries(addresses),
    listen: Object.fromEntries(listen),
    ...(data.tls && { tls: resolveTlsPaths(file, data.tls) }),
  };
}

function validateNodes({ nodes }: ConfigurationFile): readonly string[] {
  const duplicate = nodes.find(({ id }, i) => nodes.findIndex((other) => other.id === id) !== i);
  return duplicate === undefined ? [] : [`duplicate node ID ${duplicate.id}: each node needs a unique ID.`];
}

function parseNodeAddress(text: string, id: string, file: string): Address {
  const address = parseAddress(text);
  return (
    address ??
    rejectConfiguration(file, `invalid address ${JSON.stringify(text)} for ${id}: expected HOST:PORT.`)
  );
}

function toCluster({ cluster: name, nodes, quorums, learning, timing = {} }: ConfigurationFile): Cluster {
  const withRole = (role: 'acceptor' | 'proposer' | 'learner'): readonly string[] =>
    nodes.filter(({ roles }) => roles === undefined || roles.includes(role)).map(({ id }) => id);
  return {
    name,
    acceptors: withRole('acceptor'),
    proposers: withRole('proposer'),
    learners: withRole('learner'),
    quorums: quorums ?? { type: 'majority' },
    learning: learning ?? { type: 'all' },
    timing: {
      retry: timing.retry ?? defaultTiming.retry,
      tries: timing.tries ?? defaultTiming.tries,
      backoff: timing.backoff ?? defaultTiming.backoff,
    },
  };
}

/** The content of a configuration file: the members of a cluster and their addresses. */
export interface Configuration {
  readonly cluster: Cluster;
  readonly addresses: Readonly<Record<NodeId, Address>>;
  /** The addresses that nodes listen on, if they differ from the advertised ones. */
  readonly listen?: Readonly<Record<NodeId, Address>>;
  /** The certificates, if any. `{id}` in a path is replaced with the node's ID, or with `client` on a client. */
  readonly tls?: TlsFiles;
}

/** Node IDs are used as file names and as process names in traces. */
const nodeId = z
  .string()
  .regex(
    /^[A-Za-z][A-Za-z0-9_-]{0,31}$/,
    'must be a letter followed by up to 31 letters, digits, dashes or underscores',
  );

const roles = z.enum(['acceptor', 'proposer', 'learner']);

const milliseconds = z.int().min(1).max(3_600_000);

const node = z.strictObject({
  id: nodeId,
  address: z.string(),
  listen: z.string().optional(),
  roles: z.array(roles).min(1).optional(),
});

const quorums = z.discriminatedUnion('type', [
  z.strictObject({ type: z.literal('majority') }),
  z.strictObject({ type: z.literal('weighted'), weights: z.record(nodeId, z.number()) }),
  z.strictObject({ type: z.literal('grid'), rows: z.array(z.array(nodeId)).max(100) }),
  z.strictObject({ type: z.literal('explicit'), quorums: z.array(z.array(nodeId)).max(1000) }),
]);

const learning = z.discriminatedUnion('type', [
  z.strictObject({ type: z.literal('all') }),
  z.strictObject({ type: z.literal('distinguished'), learner: nodeId }),
  z.strictObject({ type: z.literal('set'), learners: z.array(nodeId) }),
]);

/** Earlier cluster files have `least` and `most` for `min` and `max`. */
const backoff = z
  .partialRecord(z.enum(['min', 'max', 'least', 'most']), milliseconds)
  .transform((fields, context) => {
    const { min = fields.least, max = fields.most } = fields;
    if (min !== undefined && max !== undefined && Object.keys(fields).length === 2 && min <= max)
      return { least: min, most: max };
    context.addIssue('expected "min" and "max", where "min" does not exceed "max"');
    return z.NEVER;
  });

const timing = z.strictObject({
  retry: milliseconds.optional(),
  tries: z.int().min(1).max(1000).optional(),
  backoff: backoff.optional(),
});

const path = z.string().min(1, 'must not be empty');

export const tlsSchema: z.ZodType<TlsFiles> = z.strictObject({ ca: path, cert: path, key: path });

/** The schema of a configuration file. Constraints across fields are checked afterwards. */
const configurationSchema = z.strictObject({
  cluster: z.string().min(1).max(64),
  nodes: z.array(node).min(1).max(64),
  quorums: quorums.optional(),
  learning: learning.optional(),
  timing: timing.optional(),
  tls: tlsSchema.optional(),
});

type ConfigurationFile = z.infer<typeof configurationSchema>;
