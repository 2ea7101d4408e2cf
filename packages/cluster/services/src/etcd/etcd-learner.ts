import { getHeapStatistics } from 'node:v8';
import { connectService, type ServiceClient } from '../client/connect-service.js';
import { timeoutsOf } from '../server/election-timing.js';
import type { KeyValue, RangeReply } from '../store/commands.js';
import { type AskRange, wholeRange } from '../store/range-pages.js';
import { rangeOf, rangeResponse } from './etcd-kv.js';
import { version } from './etcd-maintenance.js';
import type { MemberParts } from './etcd-member.js';
import { addressIn, clusterIdOf, idOf, Notes, termOf } from './member-notes.js';
import type { Call } from './wire/call.js';
import { EtcdError, etcdError } from './wire/etcd-errors.js';
import type { Outgoing } from './wire/etcd-messages.js';
import type { Handlers } from './wire/etcd-methods.js';

export interface LearnerOptions extends Pick<MemberParts, 'url' | 'others'> {
  readonly id: string;
  readonly maxRangeBytes: number;
  readonly members: Readonly<Record<string, string>>;
}

/**
 * A server that waits to be added, where etcd's protocol has named it a learner. It has no state before it is promoted, so it asks
 * the members for the little that a learner answers.
 */
export class Learner {
  /** Undefined as long as no note names it. */
  handlers: Pick<Handlers, 'Range' | 'Status'> | undefined;
  readonly #options: LearnerOptions;
  #client: Promise<ServiceClient> | undefined;
  #heldBytes = 0;

  constructor(options: LearnerOptions) {
    this.#options = options;
  }

  /** Looks whether it is a learner, and tells the members that it has started. @throws if none answers */
  async look(): Promise<void> {
    const { id: name, members, url, others } = this.#options;
    const { [name]: own, ...rest } = members;
    this.#client ??= connectService(Object.values(rest), { ...others, timeout: timeoutsOf({}).requestMs });
    const client = await this.#client.catch((error: unknown) => {
      this.#client = undefined;
      throw error;
    });
    const notes = new Notes(await client.read({ type: 'notes' }));
    const { id } =
      notes.members.find((note) => note.isLearner === true && addressIn(note.peerURLs?.[0]) === own) ?? {};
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
              await call.roomToRespond();
              const reply = await wholeRange(this.#forwarder(client, call), rangeOf(request));
              return rangeResponse(reply, header(reply.revision));
            },
            async Status() {
              const leader = status.leader === undefined ? 0 : idOf(status.leader, status, notes);
              return {
                header: header(notes.revision),
                version,
                leader,
                raftTerm: termOf(status),
                isLearner: true,
              };
            },
          };
    const text = `${name} ${url}`;
    if (id !== undefined && notes.of('learner').get(String(id)) !== text)
      await client.execute({ type: 'note', name: `learner ${id}`, text });
  }

  /** A learner collects a forwarded range on its heap, so all ranges together are limited to a part of that. */
  #forwarder(client: ServiceClient, call: Call): AskRange<KeyValue> {
    const maxBytes = Math.min(this.#options.maxRangeBytes, getHeapStatistics().heap_size_limit / 8);
    let [held, questions] = [0, 0];
    call.whenOver(() => (this.#heldBytes -= held));
    return async (range) => {
      // The first question is for the whole range. Only a range that needs pages can be refused.
      if (questions++ > 0 && this.#heldBytes > maxBytes)
        throw new EtcdError(
          'exhausted',
          'synod: the range is too large for a learner. Set a limit and paginate.',
        );
      const reply = (await client.readStale(range)) as RangeReply;
      call.checkActive();
      const bytes = reply.kvs.reduce((sum, { key, value }) => sum + key.length + value.length + 200, 0);
      held += bytes;
      this.#heldBytes += bytes;
      return reply;
    };
  }

  async close(): Promise<void> {
    await (await this.#client?.catch(() => undefined))?.close();
  }
}
