import { getHeapStatistics } from 'node:v8';
import { connectService, type ServiceClient } from '../client/connect.js';
import { deriveTimeouts } from '../server/election-timing.js';
import { ClusterMetadata } from '../store/cluster-metadata.js';
import type { KeyValue, RangeReply } from '../store/commands.js';
import { type ReadRange, readWholeRange } from '../store/pagination.js';
import { clusterIdOf, memberIdOf, termOf, urlToAddress } from './ids.js';
import { rangeResponse, toRange } from './kv.js';
import { version } from './maintenance.js';
import type { MemberContext } from './member.js';
import type { Call } from './wire/call.js';
import { EtcdError, etcdError } from './wire/errors.js';
import type { Handlers } from './wire/methods.js';
import type { Outgoing } from './wire/schema.js';

export interface LearnerOptions extends Pick<MemberContext, 'url' | 'peerOptions'> {
  readonly id: string;
  readonly maxRangeBytes: number;
  readonly members: Readonly<Record<string, string>>;
}

/**
 * A node that is waiting to join the cluster and was registered as a learner through the etcd API. It has no state until
 * it is promoted, so it relies on the voting members to answer the few requests that a learner supports.
 */
export class Learner {
  /** Undefined until the cluster metadata registers this node as a learner. */
  handlers: Pick<Handlers, 'Range' | 'Status'> | undefined;
  readonly #options: LearnerOptions;
  #client: Promise<ServiceClient> | undefined;
  #bufferedBytes = 0;

  constructor(options: LearnerOptions) {
    this.#options = options;
  }

  /** Checks whether this node is a learner, and records that it has started. @throws if no member is reachable */
  async refresh(): Promise<void> {
    const { id: name, members, url, peerOptions } = this.#options;
    const { [name]: localAddress, ...rest } = members;
    this.#client ??= connectService(Object.values(rest), {
      ...peerOptions,
      timeout: deriveTimeouts({}).requestMs,
    });
    const client = await this.#client.catch((error: unknown) => {
      this.#client = undefined;
      throw error;
    });
    const metadata = new ClusterMetadata(await client.read({ type: 'notes' }));
    const { id } =
      metadata.members.find(
        (member) => member.isLearner === true && urlToAddress(member.peerURLs?.[0]) === localAddress,
      ) ?? {};
    const status = await client.status();
    const header = (revision: number): Outgoing<'Header'> => ({
      cluster_id: clusterIdOf(status),
      member_id: id,
      revision,
      raft_term: termOf(status),
    });
    this.handlers =
      id === undefined
        ? undefined
        : {
            Range: async (request, call) => {
              if (!request.serializable) throw etcdError('learner');
              await call.waitToRespond();
              const reply = await readWholeRange(this.#forwarder(client, call), toRange(request));
              return rangeResponse(reply, header(reply.revision));
            },
            async Status() {
              const leader = status.leader === undefined ? 0 : memberIdOf(status.leader, status, metadata);
              return {
                header: header(metadata.revision),
                version,
                leader,
                raftTerm: termOf(status),
                isLearner: true,
              };
            },
          };
    // A note is an entry of the replicated cluster metadata.
    const text = `${name} ${url}`;
    if (id !== undefined && metadata.ofKind('learner').get(String(id)) !== text)
      await client.execute({ type: 'note', name: `learner ${id}`, text });
  }

  /** A learner buffers a forwarded range on its heap, so all ranges together are limited to a fraction of the heap. */
  #forwarder(client: ServiceClient, call: Call): ReadRange<KeyValue> {
    const maxBytes = Math.min(this.#options.maxRangeBytes, getHeapStatistics().heap_size_limit / 8);
    let [callBytes, queryCount] = [0, 0];
    call.onEnd(() => (this.#bufferedBytes -= callBytes));
    return async (range) => {
      // The first query is for the whole range. Only a range that needs pagination can be rejected.
      if (queryCount++ > 0 && this.#bufferedBytes > maxBytes)
        throw new EtcdError(
          'exhausted',
          'synod: the range is too large for a learner. Set a limit and paginate.',
        );
      const reply = (await client.readStale(range)) as RangeReply;
      call.checkActive();
      const bytes = reply.kvs.reduce((sum, { key, value }) => sum + key.length + value.length + 200, 0);
      callBytes += bytes;
      this.#bufferedBytes += bytes;
      return reply;
    };
  }

  async close(): Promise<void> {
    await (await this.#client?.catch(() => undefined))?.close();
  }
}
