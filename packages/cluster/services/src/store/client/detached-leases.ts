import type { ServiceClient } from '../../client/connect.js';
import type { CommandV2, DetachedLeaseReply, QueryV2 } from '../commands-v2.js';
import { randomLeaseId } from '../parse-fields.js';
import { checkFields } from './arguments.js';

/**
 * Detached leases, as in etcd: any client can renew or revoke one, and it outlives the client that granted it.
 * Durations are in milliseconds.
 */
export interface DetachedLeaseClient {
  /**
   * Grants a lease. It expires, and its keys are deleted, if it is not renewed within `ttl`.
   *
   * @returns the lease id: a 64-bit integer as a decimal string, random unless `id` is given
   */
  grant(ttl: number, options?: { readonly id?: string | undefined }): Promise<string>;
  /**
   * Restarts the lease's TTL. Like `revoke` and `timeToLive`, it fails with `lease-not-found` if the lease has expired
   * or been revoked.
   */
  renew(id: string): Promise<void>;
  revoke(id: string): Promise<void>;
  /** Returns the granted TTL, the remaining time (`left`) and the attached keys. */
  timeToLive(
    id: string,
  ): Promise<{ readonly ttl: number; readonly left: number; readonly keys: readonly Buffer[] }>;
  /** The ids of all detached leases, sorted by expiry time, earliest first. */
  grants(): Promise<readonly string[]>;
}

export function createDetachedLeaseClient(
  service: ServiceClient<CommandV2, unknown, QueryV2, object>,
): DetachedLeaseClient {
  return {
    async grant(ttl, options = {}) {
      checkFields(options, { id: 'string' }, 'grant');
      const { id = randomLeaseId() } = options;
      await service.execute({ type: 'grant', id, ttl });
      return id;
    },
    renew: async (id) => void (await service.execute({ type: 'renew', id })),
    revoke: async (id) => void (await service.execute({ type: 'revoke', id })),
    async timeToLive(id) {
      const { ttl, left, keys } = (await service.read({
        type: 'grant',
        id,
        keys: true,
      })) as DetachedLeaseReply;
      return { ttl, left, keys: keys as readonly Buffer[] };
    },
    async grants() {
      return ((await service.read({ type: 'grants' })) as { readonly grants: readonly string[] }).grants;
    },
  };
}
