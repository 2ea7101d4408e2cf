import type { FullCommand, FullQuestion, GrantReply } from '../../store/full-commands.js';
import { randomLeaseId } from '../../store/request-fields.js';
import type { ServiceClient } from '../connect-service.js';
import { checkFields } from './keys.js';

/** Leases that belong to nobody: any client renews or revokes them, and they outlive all clients. Times are in milliseconds. */
export interface GrantClient {
  /**
   * Opens a lease, which ends with its keys when nobody has renewed it for `ttl`.
   *
   * @returns its id: a whole number of 64 bits as a text, drawn by chance if none is given
   */
  grant(ttl: number, options?: { readonly id?: string | undefined }): Promise<string>;
  /** Begins its time anew. It fails with `lease-not-found` if it has ended, as the next two do. */
  renew(id: string): Promise<void>;
  revoke(id: string): Promise<void>;
  timeToLive(
    id: string,
  ): Promise<{ readonly ttl: number; readonly left: number; readonly keys: readonly Buffer[] }>;
  /** The ids of all of them, the first to end first. */
  grants(): Promise<readonly string[]>;
}

export function grantsOver(service: ServiceClient<FullCommand, unknown, FullQuestion, object>): GrantClient {
  return {
    async grant(ttl, options = {}) {
      checkFields(options, { id: 'text' }, 'grant');
      const { id = randomLeaseId() } = options;
      await service.execute({ type: 'grant', id, ttl });
      return id;
    },
    renew: async (id) => void (await service.execute({ type: 'renew', id })),
    revoke: async (id) => void (await service.execute({ type: 'revoke', id })),
    async timeToLive(id) {
      const { ttl, left, keys } = (await service.read({ type: 'grant', id, keys: true })) as GrantReply;
      return { ttl, left, keys: keys as readonly Buffer[] };
    },
    async grants() {
      return ((await service.read({ type: 'grants' })) as { readonly grants: readonly string[] }).grants;
    },
  };
}
