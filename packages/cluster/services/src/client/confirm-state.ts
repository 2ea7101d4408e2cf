import type { ChannelOptions } from '@synod/runtime/internal';
import { encodeData } from '../protocol/data.js';
import { ServiceError } from '../protocol/errors.js';
import { rejectionIn } from '../protocol/results.js';
import { withTimeout } from '../util/async.js';
import { createDialer, createMemberConnection } from './member-connection.js';

/**
 * Calls `confirmState` on the member at an address.
 *
 * @returns the reason if the member refuses
 * @throws ServiceError `outcome-unknown`, or RuntimeError if the member is unreachable
 */
export async function confirmMemberState(
  address: string,
  { timeout, ...options }: ChannelOptions & { readonly timeout: number },
): Promise<string | undefined> {
  const connection = createMemberConnection(await createDialer({ ...options, admin: true })(address));
  const noAnswer = (): ServiceError =>
    new ServiceError(
      'outcome-unknown',
      `the member at ${address} did not answer. If it runs Synod 1.2.0 or earlier, upgrade it.`,
    );
  try {
    const response = await withTimeout(
      timeout,
      connection.request('confirm-state', encodeData(null)),
      noAnswer,
    );
    if (response?.type !== 'result') throw noAnswer();
    return rejectionIn(response.body)?.message;
  } finally {
    await connection.close();
  }
}
