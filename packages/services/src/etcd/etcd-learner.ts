import { connectService, type ServiceClient } from '../client/connect-service.js';
import type { RangeReply } from '../store/commands.js';
import { wholeRange } from '../store/range-pages.js';
import { rangeOf, rangeResponse } from './etcd-kv.js';
import { version } from './etcd-maintenance.js';
import { type MemberParts, requestTime } from './etcd-member.js';
import { addressIn, clusterIdOf, idOf, Notes, termOf } from './member-notes.js';
import { etcdError } from './wire/etcd-errors.js';
import type { Outgoing } from './wire/etcd-messages.js';
import type { Handlers } from './wire/etcd-methods.js';

export interface LearnerOptions extends Pick<MemberParts, 'url' | 'others'> {
  readonly id: string;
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

  constructor(options: LearnerOptions) {
    this.#options = options;
  }

  /** Looks whether it is a learner, and tells the members that it has started. @throws if none answers */
  async look(): Promise<void> {
    const { id: name, members, url, others } = this.#options;
    const { [name]: own, ...rest } = members;
    this.#client ??= connectService(Object.values(rest), { ...others, timeout: requestTime });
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
            async Range(request) {
              if (!request.serializable) throw etcdError('learner');
              const reply = await wholeRange(
                (range) => client.readStale(range) as Promise<RangeReply>,
                rangeOf(request),
              );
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

  async close(): Promise<void> {
    await (await this.#client?.catch(() => undefined))?.close();
  }
}
