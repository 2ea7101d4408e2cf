import { type ClientFlowControl, RuntimeError } from '@synod/runtime';
import type { MemberChange } from '../configuration/configuration.js';
import type { ReconfigurableLog } from '../configuration/reconfigurable-log.js';
import { LogError, lengthError } from '../errors.js';
import { type ChangeResult, type ClientResponse, decodeRequest, encodeResponse } from './wire.js';

/** A membership change is a few names and addresses. Parsing megabytes of JSON could use gigabytes of memory. */
const maxChangeLength = 65_536;

/** Handles a client's request over TCP. A member that is stopping accepts no new work. */
export function handleClientRequest(
  replicatedLog: ReconfigurableLog,
  bytes: Uint8Array,
  respond: (bytes: Uint8Array) => void,
  flow: ClientFlowControl | undefined,
  isStopping: boolean,
): void {
  const request = decodeRequest(bytes);
  if (request === undefined) return;
  const { id, type } = request;
  const isRejected = isStopping || (type === 'propose' && lengthError(request.command) !== undefined);
  if (type === 'status')
    return respond(encodeResponse({ id, type, status: JSON.stringify(replicatedLog.status) }));
  const { length } = bytes;
  if (isRejected || flow?.reserve(length) === false)
    return respond(encodeResponse({ id, type: 'not-executed' }));
  const finish = (result: ClientResponse): void => {
    flow?.release(length);
    respond(encodeResponse(result));
  };
  if (type === 'members')
    void handleMemberChange(replicatedLog, request.change).then((result) =>
      finish({ id, type, result: JSON.stringify(result) }),
    );
  else
    replicatedLog.submit(type === 'propose' ? request.command : undefined, (outcome) =>
      finish({ id, ...outcome }),
    );
}

/** Runs a client's membership change. */
async function handleMemberChange(replicatedLog: ReconfigurableLog, change: string): Promise<ChangeResult> {
  if (change.length > maxChangeLength)
    return {
      refused: {
        code: 'members',
        message: `the membership change exceeds the limit of ${maxChangeLength} characters.`,
      },
    };
  try {
    return { configuration: await replicatedLog.changeMembers(JSON.parse(change) as MemberChange) };
  } catch (error) {
    const code = error instanceof RuntimeError || error instanceof LogError ? error.code : 'members';
    return { refused: { code, message: error instanceof Error ? error.message : String(error) } };
  }
}
