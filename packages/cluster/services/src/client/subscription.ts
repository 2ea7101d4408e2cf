import { encodeRequest } from '../protocol/data.js';
import { isNewCluster, ServiceError } from '../protocol/errors.js';
import type { ServiceResponse } from '../protocol/messages.js';
import { decodeResult } from '../protocol/results.js';
import { backoffWithJitter, unlessAborted } from '../util/async.js';
import type { ClusterConnection } from './cluster-connection.js';
import type { ResponseStream } from './member-connection.js';

/**
 * Iterates over the events of a subscription. It resubscribes when the connection is lost, or when the member cancels the
 * subscription because the client is too slow. Events that were already received are delivered first.
 *
 * @param query returns the query that resumes after the last delivered event
 * @throws ServiceError if the application rejects the subscription
 */
export async function* subscribe(
  cluster: Pick<ClusterConnection, 'connection'>,
  query: () => unknown,
  signal: AbortSignal,
): AsyncGenerator<unknown, void, undefined> {
  // JavaScript callers may pass the query itself.
  if (typeof query !== 'function')
    throw new ServiceError('bad-request', 'subscribe expects a function that returns the query.');
  for (let attempt = 0; !signal.aborted; attempt += 1) {
    const body = encodeRequest(query());
    const connection = await unlessAborted(signal, Promise.resolve(cluster.connection())).catch(
      (error: unknown) => {
        // The subscription's resume position is meaningless in a new cluster.
        if (isNewCluster(error)) throw error;
      },
    );
    if (connection !== undefined && !isAborted(signal)) {
      for await (const event of streamResponses(
        (onResponse) => connection.stream(body, onResponse),
        signal,
      )) {
        attempt = 0;
        yield event;
      }
    }
    await unlessAborted(signal, backoffWithJitter(attempt)).catch(() => undefined);
  }
}

/** Flow control: the client acknowledges after consuming this many bytes. The member's window is somewhat larger. */
const ackIntervalBytes = 65_536;

/**
 * Iterates over the responses to a streaming request, until the member ends the stream or the connection is lost.
 *
 * @param start sends the request
 * @throws ServiceError if the member rejects the request
 */
export async function* streamResponses(
  start: (onResponse: (response: ServiceResponse | undefined) => void) => ResponseStream,
  signal: AbortSignal,
): AsyncGenerator<unknown, void, undefined> {
  const received: (ServiceResponse | undefined)[] = [];
  let wake = noop;
  const stop = (): void => wake();
  signal.addEventListener('abort', stop);
  const stream = start((response) => {
    received.push(response);
    wake();
  });
  let unackedBytes = 0;
  try {
    for (;;) {
      if (isAborted(signal)) return;
      if (received.length === 0) {
        await new Promise<void>((resolve) => {
          wake = resolve;
        });
        continue;
      }
      const response = received.shift();
      if (response?.type !== 'result') return;
      yield decodeResult(response.body);
      unackedBytes += response.body.length;
      if (unackedBytes < ackIntervalBytes) continue;
      stream.acknowledge(unackedBytes);
      unackedBytes = 0;
    }
  } finally {
    signal.removeEventListener('abort', stop);
    stream.end();
  }
}

/** A function, because the compiler would assume that `aborted` cannot change across an `await`. */
function isAborted({ aborted }: AbortSignal): boolean {
  return aborted;
}

function noop(): void {}
