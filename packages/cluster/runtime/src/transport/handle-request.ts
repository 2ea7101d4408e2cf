import type { ClientRequest, ClientResponse } from '../client/client.js';
import { RuntimeError } from '../error.js';
import type { Limits } from './limits.js';
import type { Log } from './logging.js';
import type { ClientRequestHandler } from './transport.js';
import { readResponse } from './wire/validate-frame.js';

/** The node's request handler and its limits. */
export interface RequestContext {
  readonly limits: Limits;
  readonly log: Log;
  readonly onRequest: ClientRequestHandler;
}

/** Handles a client's request. Never rejects. */
export async function handleRequest(
  { limits, log, onRequest }: RequestContext,
  request: ClientRequest,
  signal: AbortSignal,
): Promise<ClientResponse> {
  // The value and the other fields of a message must fit in one frame between nodes.
  const maxValueBytes = Math.floor(limits.frame / 2);
  if (request.type === 'propose' && Buffer.byteLength(request.value) > maxValueBytes) {
    return failureResponse('bad-request', `The value exceeds the limit of ${maxValueBytes} bytes.`);
  }
  try {
    return readResponse(await onRequest(request, signal));
  } catch (error) {
    if (error instanceof RuntimeError) return failureResponse(error.code, error.message);
    const fields = { request: request.type, detail: String(error) };
    log({ level: 'error', event: 'request-failed', fields });
    return failureResponse(
      'internal-error',
      'The node failed to handle the request; see its log output for the cause.',
    );
  }
}

/** A failure response, with its message sanitized to one line. */
export function failureResponse(code: string, message: string): ClientResponse {
  return { type: 'failed', code, message: message.replaceAll(/[\p{Cc}\p{Cs}]+/gu, ' ') };
}

/** The handler used until the node sets its own. */
export const notReady: ClientRequestHandler = () =>
  Promise.reject(new RuntimeError('not-ready', 'The node is not ready to serve clients yet.'));
