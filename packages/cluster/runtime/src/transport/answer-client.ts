import type { ClientRequest, ClientResponse } from '../client/client.js';
import { RuntimeError } from '../runtime-error.js';
import type { AnswerRequest, Limits, Log } from './transport.js';
import { readResponse } from './wire/read-frame.js';

/** The node that answers, and its limits. */
export interface Answering {
  readonly limits: Limits;
  readonly log: Log;
  readonly answer: AnswerRequest;
}

/** Answers a request for a node. It never rejects. */
export async function answerClient(
  { limits, log, answer }: Answering,
  request: ClientRequest,
  gone: AbortSignal,
): Promise<ClientResponse> {
  // A frame between nodes must have room for the value and the fields around it.
  const longest = Math.floor(limits.frame / 2);
  if (request.type === 'propose' && Buffer.byteLength(request.value) > longest) {
    return failed('bad-request', `A value may have at most ${longest} bytes.`);
  }
  try {
    return readResponse(await answer(request, gone));
  } catch (error) {
    if (error instanceof RuntimeError) return failed(error.code, error.message);
    const fields = { request: request.type, detail: String(error) };
    log({ level: 'error', event: 'request-failed', fields });
    return failed('internal-error', 'The node could not answer; its log says why.');
  }
}

/** The message fits one line, whatever characters it has. */
export function failed(code: string, message: string): ClientResponse {
  return { type: 'failed', code, message: message.replaceAll(/[\p{Cc}\p{Cs}]+/gu, ' ') };
}

/** Answers clients before the node has set its own answers. */
export const notReady: AnswerRequest = () =>
  Promise.reject(new RuntimeError('not-ready', 'The node does not answer clients yet.'));
