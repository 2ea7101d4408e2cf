import type { Call } from './call.js';
import { EtcdError } from './errors.js';
import type { PortLimits } from './limits.js';

/** Requests up to this size bypass the budget, so a flood of large requests cannot block them. `maxCalls` bounds their memory. */
const maxExemptBytes = 1024;

/** The memory held by all unfinished requests on the etcd client port. */
export interface RequestBudget {
  readonly limits: PortLimits;
  bytes: number;
  /** The requests that can be rejected without leaving their outcome unknown, oldest first. */
  readonly evictable: Set<RequestCharge>;
}

/** The part of the request budget that one connection uses. */
export interface RequestShare {
  readonly budget: RequestBudget;
  bytes: number;
}

/** The memory that one call holds for its requests. */
export class RequestCharge {
  readonly #share: RequestShare;
  readonly #call: Call;
  #bytes = 0;

  constructor(share: RequestShare, call: Call) {
    this.#share = share;
    this.#call = call;
  }

  /**
   * Updates the call's memory usage. If the budget is exhausted, the oldest requests are evicted, so stalled
   * clients cannot lock others out.
   *
   * @throws EtcdError if the charge grows and does not fit
   */
  set(heldBytes: number, isEvictable: boolean): void {
    const { budget } = this.#share;
    const bytes = heldBytes > maxExemptBytes ? heldBytes : 0;
    if (bytes === 0 && this.#bytes === 0) return;
    const growth = bytes - this.#bytes;
    if (growth > 0) this.#evictFor(growth);
    this.#bytes = bytes;
    this.#share.bytes += growth;
    budget.bytes += growth;
    if (bytes > 0 && isEvictable) budget.evictable.add(this);
    else budget.evictable.delete(this);
  }

  #evictFor(growth: number): void {
    const { budget } = this.#share;
    const { maxUnfinishedBytes, maxUnfinishedBytesPerConnection } = budget.limits;
    if (this.#share.bytes + growth > maxUnfinishedBytesPerConnection)
      throw overLimitError('connection', maxUnfinishedBytesPerConnection);
    for (const oldest of budget.evictable) {
      if (budget.bytes + growth <= maxUnfinishedBytes || oldest === this) break;
      oldest.#call.abort(overLimitError('member', maxUnfinishedBytes));
    }
    if (budget.bytes + growth > maxUnfinishedBytes) throw overLimitError('member', maxUnfinishedBytes);
  }
}

function overLimitError(scope: string, limit: number): EtcdError {
  return new EtcdError(
    'exhausted',
    `synod: unfinished requests on this ${scope} exceed the limit of ${limit} bytes. Send fewer large requests concurrently.`,
  );
}
